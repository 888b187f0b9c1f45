import type { World } from "@/engine/world/world.ts";
import { findLeaders, readLogEntries } from "@/lib/raft_lab/raft_cluster.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { CUSTOMERS, listReceiptHolders, readSaleAnswer } from "./kit/lamp_sale/customer_node.ts";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";
import { Shops } from "./split_brain/Shops.tsx";
import { createSpawnWithShops } from "./split_brain/shop.ts";

export const about: FigureDescription = {
  title: "Two shops that both lead",
  inWords:
    "Berlin leads, and only the leader may sell the last lamp. Madrid copies its list, and takes over when it hears nothing from Berlin for a while. The reader cuts the link between them. Madrid takes over, but Berlin is still there and still believes that it leads. Now Ana buys the lamp in Berlin, and Ben buys it in Madrid. When the link is mended, the newer leader's list replaces the older one. Ana still has her receipt, but her sale is on no list.",
};

const SCENE_SETUP: SceneSetup = {
  nodes: ["Berlin", "Madrid", ...CUSTOMERS],
  spawn: createSpawnWithShops({ needsMajority: false }),
  seed: 3,
  faults: { delayMs: [18, 22] },
  commandBody: () => "buy",
  startMs: 240,
  places: [{ x: 92, y: 62 }, { x: 268, y: 62 }, { x: 92, y: 185 }, { x: 268, y: 185 }],
  isAboutTiming: true,
  goals: [
    {
      text: "Only the leader may sell the lamp. Sell it twice.",
      isReached: ({ world }) => listReceiptHolders(world).length === 2,
      isStuck: ({ world }) => isSoldOnce(world),
    },
    {
      text: "Two leaders, and two receipts. Now mend the link.",
      isReached: ({ world }) => findForgottenSale(world) !== undefined,
    },
    { text: "One sale is gone, and nobody was told." },
  ],
  describe: ({ world }) => describeScene(world),
};

/** True if both lists begin with the same sale, so that nobody else can buy the lamp. */
function isSoldOnce(world: World): boolean {
  const [one, other] = world.nodes.map((id) => readLogEntries(world, id)[0]?.text);
  return one !== undefined && one === other;
}

/** Returns the customer who has a receipt for a sale that is on no list. */
function findForgottenSale(world: World): string | undefined {
  const listedSales = world.nodes.flatMap((id) =>
    readLogEntries(world, id).map(({ text }) => text)
  );
  return listReceiptHolders(world).find((name) => !listedSales.includes(name));
}

function describeScene(world: World): string {
  const forgottenSale = findForgottenSale(world);
  if (forgottenSale !== undefined) {
    return `${forgottenSale} has a receipt for the lamp, and is on neither list.`;
  }
  if (listReceiptHolders(world).length === 2) {
    return "Each leader looked at its own list, and sold the lamp.";
  }
  const lateCustomer = CUSTOMERS.find((name) => readSaleAnswer(world, name) === "sold out");
  if (lateCustomer !== undefined) {
    return `${lateCustomer} is too late: the leader has sold the lamp. Start again.`;
  }
  if (isSoldOnce(world)) {
    return "Both shops have the sale on their lists. Start again, and cut the link before you sell.";
  }
  const leaders = findLeaders(world).map((node) => world.nodes[node]);
  if (leaders.length === 2) return "Berlin and Madrid both believe that they lead.";
  if (world.isCut(0, 1)) {
    return "Madrid hears nothing from Berlin. When its timer runs out, it will lead.";
  }
  const [leader, other] = leaders[0] === "Madrid" ? ["Madrid", "Berlin"] : ["Berlin", "Madrid"];
  return `${leader} leads. ${other} copies its list, and takes over if ${leader} falls silent.`;
}

/** Figure: two servers that both lead, because neither needs a majority. */
export default function SplitBrain() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-split-brain" about={about} scene={scene} height={232}>
      <Shops scene={scene} lampAt={{ x: 180, y: 180 }} />
    </SceneFrame>
  );
}
