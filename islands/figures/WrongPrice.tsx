import type { Context, Node } from "@/engine/types.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { formatTimeOfDay, NodeClock } from "./kit/scene/NodeClock.tsx";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "The correction that loses",
  inWords:
    "Two shops keep the same price list, and of two prices the one with the later timestamp wins. Berlin enters 8 euros for a lamp by mistake. Madrid sees that, and corrects it to 80 euros. While both clocks are right, the correction has the later timestamp and wins. When the reader sets Madrid's clock back, or Berlin's forward, the correction gets an earlier timestamp than the mistake. Both shops drop it, and the lamp costs 8 euros.",
};

/** A price, with the time on the clock of the shop that wrote it. */
interface Price {
  readonly euros: number;
  readonly atMs: number;
}

const WRONG_PRICE = 8;
const RIGHT_PRICE = 80;

/** Interval at which Berlin enters a wrong price. */
const WRONG_PRICE_INTERVAL_MS = 230;
/** Time that Madrid needs to correct a price after receiving it. */
const CORRECTION_MS = 25;

/** A shop that keeps the price with the latest timestamp (last writer wins). */
class ShopNode implements Node {
  price: Price = { euros: RIGHT_PRICE, atMs: -1_000 };
  /** The shop's last correction, even if it was discarded. */
  correction: Price | undefined;

  constructor(private readonly context: Context) {}

  onStart(): void {
    if (this.context.id === "Berlin") this.context.setTimer("enter", WRONG_PRICE_INTERVAL_MS);
  }

  onTimer(name: string): void {
    const isWrongPrice = name === "enter";
    const price = { euros: isWrongPrice ? WRONG_PRICE : RIGHT_PRICE, atMs: this.context.now() };
    if (isWrongPrice) this.context.setTimer("enter", WRONG_PRICE_INTERVAL_MS);
    else this.correction = price;
    this.keepNewerPrice(price);
    for (const peer of this.context.peers) this.context.send(peer, price);
  }

  onMessage(_from: string, price: Price): void {
    this.keepNewerPrice(price);
    if (price.euros === WRONG_PRICE) this.context.setTimer("correct", CORRECTION_MS);
  }

  private keepNewerPrice(price: Price): void {
    if (price.atMs > this.price.atMs) this.price = price;
  }
}

function findShop(world: World, name: string): ShopNode {
  return findProgram<ShopNode>(world, name)!;
}

/** Time that a price takes from one shop to the other. */
const DELAY_MS = 20;

const SCENE_SETUP: SceneSetup = {
  nodes: ["Berlin", "Madrid"],
  spawn: (context) => new ShopNode(context),
  seed: 1,
  faults: { delayMs: [DELAY_MS, DELAY_MS] },
  startMs: 205,
  pace: 36,
  places: [{ x: 75, y: 125 }, { x: 285, y: 125 }],
  goals: [
    {
      text: "Drag a clock until both shops keep the wrong price, €8.",
      isReached: ({ world }) => isCorrectionLost(world),
    },
    { text: "The correction lost. Its timestamp was earlier than the mistake's." },
  ],
  describe: describeScene,
};

/** Returns true if Madrid has corrected the latest price, and both shops keep the wrong one. */
function isCorrectionLost(world: World): boolean {
  const [berlin, madrid] = SCENE_SETUP.nodes.map((name) => findShop(world, name));
  const { price, correction } = madrid;
  return correction !== undefined && price.euros === WRONG_PRICE && correction.atMs <= price.atMs &&
    !world.states[1].timers.has("correct") && berlin.price.atMs === price.atMs;
}

function describeScene({ world, isDone }: Simulation): string {
  const [berlin, madrid] = SCENE_SETUP.nodes.map((name) => findShop(world, name));
  if (isCorrectionLost(world)) {
    const [mistake, correction] = [madrid.price, madrid.correction!]
      .map(({ atMs }) => formatTimeOfDay(atMs));
    return `The mistake says ${mistake}, and the correction ${correction}. The later time wins.`;
  }
  if ([berlin, madrid].some(({ price }) => price.euros === WRONG_PRICE)) {
    return "Berlin has entered €8 by mistake. Madrid corrects it as soon as it sees it.";
  }
  const berlinClockLeadMs = world.states[0].clockOffsetMs - world.states[1].clockOffsetMs;
  const willCorrectionWin = berlinClockLeadMs < DELAY_MS + CORRECTION_MS;
  if (berlinClockLeadMs !== 0 && willCorrectionWin && madrid.correction !== undefined && !isDone) {
    return "The correction won, because its timestamp is later. " +
      `Turn Madrid's clock ${berlinClockLeadMs < 0 ? "back" : "further back"}.`;
  }
  return "Both shops have the right price. The later timestamp wins.";
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const { euros, atMs } = payload as Price;
  return {
    name: `€${euros} at ${formatTimeOfDay(atMs)}`,
    tone: euros === WRONG_PRICE ? "bad" : "good",
  };
}

/** Figure: if the last writer wins, a wrong clock can make a later write lose. */
export default function WrongPrice() {
  const scene = useScene(SCENE_SETUP);
  const { world } = scene.simulation;
  return (
    <SceneFrame id="figure-wrong-price" about={about} scene={scene} height={185}>
      <Links scene={scene} />
      {SCENE_SETUP.nodes.map((name, node) => {
        const { euros, atMs } = findShop(world, name).price;
        const { x, y } = SCENE_SETUP.places[node];
        return (
          <g key={name}>
            <NodeDisk
              scene={scene}
              node={node}
              state={`the lamp costs ${euros} euros`}
              note={`€${euros}`}
              tone={euros === WRONG_PRICE ? "bad" : "ink"}
              action={null}
            />
            <NodeClock scene={scene} node={node} at={{ x, y: 45 }} />
            <text x={x} y={y + 44} class="text-[11px] scene-aside" aria-hidden="true">
              {atMs < 0 ? "" : `written at ${formatTimeOfDay(atMs)}`}
            </text>
          </g>
        );
      })}
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}
