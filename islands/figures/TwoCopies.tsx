import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Customer } from "./kit/lamp_sale/Customer.tsx";
import {
  CustomerNode,
  CUSTOMERS,
  listReceiptHolders,
  readSaleAnswer,
  type SaleMessage,
} from "./kit/lamp_sale/customer_node.ts";
import { Lamp } from "./kit/lamp_sale/Lamp.tsx";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "One lamp, two lists",
  inWords:
    "A shop in Berlin and a shop in Madrid each have a copy of the stock list, and both lists say that there is one lamp. While the cable between the shops is whole, a sale in one is soon known in the other: when Ana buys the lamp in Berlin, Ben is told in Madrid that it is sold out. When the reader cuts the cable first, neither shop hears of the other's sale. Both sell the lamp, and both customers have a receipt. When the cable is mended, both lists show two sales of one lamp. Neither shop made a mistake.",
};

const SHOPS = ["Berlin", "Madrid"];

type ShopMessage =
  | SaleMessage
  /** Message with a shop's list of customers who have bought the lamp. */
  | { readonly type: "list"; readonly buyers: readonly NodeId[] };

const SYNC_INTERVAL_MS = 70;

/**
 * A shop that sells the lamp if its own list has no buyer yet. It sends its list to the other shop
 * regularly.
 */
class ShopNode implements Node {
  buyers: readonly NodeId[] = [];

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.sync();
  }

  onTimer(): void {
    this.sync();
  }

  onMessage(from: NodeId, message: ShopMessage): void {
    if (message.type === "list") {
      const newBuyers = message.buyers.filter((buyer) => !this.buyers.includes(buyer));
      this.buyers = [...this.buyers, ...newBuyers];
    } else if (this.buyers.length > 0) this.context.send(from, { type: "sold out" });
    else {
      this.buyers = [from];
      this.context.send(from, { type: "sold" });
      this.sync();
    }
  }

  private sync(): void {
    const otherShop = SHOPS.find((shop) => shop !== this.context.id)!;
    this.context.send(otherShop, { type: "list", buyers: this.buyers });
    this.context.setTimer("sync", SYNC_INTERVAL_MS);
  }
}

function spawn(context: Context): Node {
  return SHOPS.includes(context.id)
    ? new ShopNode(context)
    : new CustomerNode(context, SHOPS[CUSTOMERS.indexOf(context.id)]);
}

/** Returns the customers on a shop's list. */
function listBuyers(world: World, shop: NodeId): readonly NodeId[] {
  return findProgram<ShopNode>(world, shop)?.buyers ?? [];
}

/** Returns all customers to whom a shop has sold the lamp, with or without a receipt. */
const listAllBuyers = (world: World) => [
  ...new Set(SHOPS.flatMap((shop) => listBuyers(world, shop))),
];
const listShopsWithSales = (world: World, count: number) =>
  SHOPS.filter((shop) => listBuyers(world, shop).length >= count);

const SCENE_SETUP: SceneSetup = {
  nodes: [...SHOPS, ...CUSTOMERS],
  spawn,
  seed: 3,
  faults: { delayMs: [18, 22] },
  commandBody: () => "buy",
  pace: 40,
  places: [{ x: 70, y: 45 }, { x: 290, y: 45 }, { x: 70, y: 170 }, { x: 290, y: 170 }],
  isAboutTiming: true,
  goals: [
    {
      text: "Sell the last lamp twice.",
      isReached: ({ world }) => listReceiptHolders(world).length === 2,
      isStuck: ({ world }) =>
        listAllBuyers(world).length === 1 && listShopsWithSales(world, 1).length === 2,
    },
    {
      text: "Sold twice! Now let the two lists meet again.",
      isReached: ({ world }) => listShopsWithSales(world, 2).length === 2,
    },
    { text: "Both sales were right, and there is one lamp. Who gets it?" },
  ],
  describe: ({ world }) => describeScene(world),
};

function describeScene(world: World): string {
  const isCut = world.isCut(0, 1);
  const allBuyers = listAllBuyers(world);
  if (allBuyers.length === 2) {
    const informedShops = listShopsWithSales(world, 2);
    if (informedShops.length === 0) {
      return "Each shop has sold the lamp, and knows only its own sale.";
    }
    return informedShops.length === 1
      ? `${informedShops[0]}'s list now shows both sales of the lamp.`
      : "Now both lists show two sales of one lamp. Neither shop made a mistake.";
  }
  if (listShopsWithSales(world, 1).length === 2) {
    const lateCustomer = CUSTOMERS.find((name) => readSaleAnswer(world, name) === "sold out");
    return lateCustomer === undefined
      ? "Both shops know that the lamp is sold. Start again, and cut the cable first."
      : `${lateCustomer} could not buy the lamp: it was sold out. Start again, and cut the cable first.`;
  }
  if (allBuyers.length === 1) {
    return `${allBuyers[0]} has bought the lamp. The other shop ${
      isCut ? "cannot hear of it" : "will soon hear of it"
    }, and still has one on its list.`;
  }
  return isCut
    ? "The cable is cut. Each shop has only its own list, and both lists say: one lamp."
    : "Two shops, one lamp. They keep telling each other what is on their lists.";
}

function styleMessage({ payload, node }: PendingEvent, world: World): MessageLook {
  const message = payload as ShopMessage;
  if (message.type !== "list") {
    const tone = message.type === "buy" ? "ink" : message.type === "sold" ? "good" : "bad";
    return { name: message.type, tone };
  }
  const knownBuyers = listBuyers(world, world.nodes[node]);
  const newBuyers = message.buyers.filter((buyer) => !knownBuyers.includes(buyer));
  return newBuyers.length === 0
    ? { tone: "accent" }
    : { name: `sold to ${newBuyers[0]}`, tone: "accent" };
}

/**
 * Figure: an introduction to the whole chapter. Two shops with copies of the same data lose their
 * connection.
 */
export default function TwoCopies() {
  const scene = useScene(SCENE_SETUP);
  const { world } = scene.simulation;
  return (
    <SceneFrame id="figure-two-copies" about={about} scene={scene} height={220}>
      <Links scene={scene} pairs={[[0, 2], [1, 3]]} />
      <Links scene={scene} pairs={[[0, 1]]} canCut />
      {SHOPS.map((shop, node) => {
        const lampCount = 1 - listBuyers(world, shop).length;
        const stockText = `${lampCount} ${lampCount === 1 ? "lamp" : "lamps"}`.replace("-", "−");
        return (
          <NodeDisk
            key={shop}
            scene={scene}
            node={node}
            state={`its list says ${stockText}`}
            note={stockText}
            tone={lampCount < 0 ? "bad" : "ink"}
            action={null}
          />
        );
      })}
      {CUSTOMERS.map((name, index) => (
        <Customer key={name} scene={scene} node={index + SHOPS.length} />
      ))}
      <Lamp at={{ x: 180, y: 170 }} owners={listReceiptHolders(world)} />
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}
