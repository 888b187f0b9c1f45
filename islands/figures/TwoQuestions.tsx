import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "Which answer can still change?",
  inWords:
    "Five shopping carts report to a shop what they contain. The shop answers two questions from the reports that it has. At first, no cart has a lamp. The reader puts a lamp into a cart, and with its next report, the answer to “Are all carts free of lamps?” changes from yes to no. The answer to “Does any cart have a lamp?” is yes from then on. Whatever the reader adds to the carts, it stays yes.",
};

const SHOP_ID = "Shop";
const CART_IDS = ["A", "B", "C", "D", "E"];

const REPORT_INTERVAL_MS = 130;

/** A shopping cart that regularly reports whether it contains a lamp. Lamps are never removed. */
class CartNode implements Node {
  hasLamp = false;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("report", 4 + 26 * CART_IDS.indexOf(this.context.id));
  }

  onCommand(): void {
    this.hasLamp = true;
  }

  onTimer(): void {
    this.context.send(SHOP_ID, this.hasLamp);
    this.context.setTimer("report", REPORT_INTERVAL_MS);
  }
}

/** A shop that knows only what the carts have reported. */
class ShopNode implements Node {
  reports: Readonly<Record<NodeId, boolean>> = {};

  onMessage(cart: NodeId, hasLamp: boolean): void {
    this.reports = { ...this.reports, [cart]: hasLamp };
  }

  /** Number of carts that have reported a lamp. */
  get reportedLampCount(): number {
    return Object.values(this.reports).filter((hasLamp) => hasLamp).length;
  }
}

const findShop = (world: World) => findProgram<ShopNode>(world, SHOP_ID)!;
const findCart = (world: World, id: NodeId) => findProgram<CartNode>(world, id)!;

/**
 * Number of carts that must have a lamp before the figure tells the reader that the yes is final.
 */
const CARTS_TO_TRY = 3;

const SCENE_SETUP: SceneSetup = {
  nodes: [SHOP_ID, ...CART_IDS],
  spawn: (context) => context.id === SHOP_ID ? new ShopNode() : new CartNode(context),
  seed: 1,
  faults: { delayMs: [22, 22] },
  commandBody: () => "add a lamp",
  startMs: 150,
  places: [{ x: 180, y: 44 }, ...CART_IDS.map((_, index) => ({ x: 40 + 70 * index, y: 168 }))],
  goals: [
    {
      text: "The shop says that no cart has a lamp. Prove it wrong.",
      isReached: ({ world }) => findShop(world).reportedLampCount > 0,
    },
    {
      text: "Now turn the other yes into a no. You can add more lamps.",
      isReached: ({ world }) => findShop(world).reportedLampCount >= CARTS_TO_TRY,
    },
    { text: "You cannot: a new report can only add lamps, so this yes is final." },
  ],
  describe: ({ world }) => describeScene(world),
};

function describeScene(world: World): string {
  const { reportedLampCount } = findShop(world);
  const addedLampCount = CART_IDS.filter((id) => findCart(world, id).hasLamp).length;
  if (reportedLampCount < addedLampCount) {
    return "There is a new lamp, and the shop has not heard of it yet.";
  }
  if (reportedLampCount === 0) return "Every cart has reported, and none of them had a lamp.";
  return `${
    reportedLampCount === 1 ? "One cart has" : `${reportedLampCount} carts have`
  } reported a lamp.`;
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  return payload ? { name: "lamp", tone: "warn" } : { tone: "muted" };
}

/**
 * Figure: new information can turn the yes to "Are all carts free of lamps?" into a no, but never
 * the yes to "Does any cart have a lamp?" (CALM theorem).
 */
export default function TwoQuestions() {
  const scene = useScene(SCENE_SETUP);
  const { simulation: { world }, act } = scene;
  const isAnyLampReported = findShop(world).reportedLampCount > 0;
  return (
    <SceneFrame id="figure-two-questions" about={about} scene={scene} height={204}>
      <Links scene={scene} pairs={CART_IDS.map((_, index) => [0, index + 1])} />
      {CART_IDS.map((id, index) => {
        const isLampInCart = findCart(world, id).hasLamp;
        return (
          <NodeDisk
            key={id}
            scene={scene}
            node={index + 1}
            state={isLampInCart ? "has a lamp" : "has no lamp"}
            note={isLampInCart ? "lamp" : "Add"}
            tone={isLampInCart ? "warn" : "ink"}
            isFilled={isLampInCart}
            isSquare
            action={isLampInCart ? null : {
              verb: "Add",
              label: "Add a lamp",
              onPress: () => act({ kind: "command", node: index + 1 }),
            }}
          />
        );
      })}
      <Messages scene={scene} look={styleMessage} />
      <g class="scene-list">
        <rect class="card" x={44} y={8} width={272} height={72} rx={12} />
        <ShopAnswer y={34} question="Are all carts free of lamps?" isYes={!isAnyLampReported} />
        <ShopAnswer y={64} question="Does any cart have a lamp?" isYes={isAnyLampReported} />
      </g>
    </SceneFrame>
  );
}

function ShopAnswer({ y, question, isYes }: { y: number; question: string; isYes: boolean }) {
  return (
    <g role="img" aria-label={`${question} ${isYes ? "Yes" : "No"}`}>
      <text x={150} y={y} class="text-[13px]">{question}</text>
      <text x={282} y={y + 1} class={`text-[16px] tone-${isYes ? "good" : "bad"} scene-toned`}>
        {isYes ? "yes" : "no"}
      </text>
    </g>
  );
}
