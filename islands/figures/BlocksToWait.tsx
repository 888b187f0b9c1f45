import type { Command, Context, Node } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { formatCount } from "@/lib/format_count.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "How many blocks should you wait for?",
  inWords:
    "A shop hands over a lamp after a number of blocks, which the reader chooses. A hundred customers try to undo their payments, each with a tenth of the computing power. If the shop waits for one block, about twenty of them succeed. After three blocks, hardly anyone does. Against attackers with 30 percent of the power, the shop has to wait much longer. Against half of the power, no number of blocks is enough.",
};

const SHOP_ID = "Shop";
const SIMULATED_ATTACK_COUNT = 100;
/** Numbers of blocks for which the shop can wait before it hands over the goods. */
const CONFIRMATION_CHOICES = [1, 2, 3, 6, 12, 24];
/** The attacker's share of the computing power in each task, in percent. */
const ATTACKER_SHARES = [10, 30, 50];

/**
 * Number of blocks by which an attacker can fall behind before giving up, so that every attack
 * ends.
 */
const BLOCKS_BEHIND_MAX = 100;
const ATTACK_INTERVAL_MS = 1;

/** Conditions of the simulated attacks on a shop. */
interface AttackConditions {
  /** Number of blocks that the shop waits for. */
  readonly blocks: number;
  /** The attacker's share of the computing power, in percent. */
  readonly share: number;
}

/** A shop that hands over its goods after some blocks, and is attacked again and again. */
class ShopNode implements Node {
  conditions: AttackConditions = { blocks: CONFIRMATION_CHOICES[0], share: ATTACKER_SHARES[0] };
  /** For each attack so far: whether the payment was undone. */
  results: readonly boolean[] = [];

  constructor(private readonly context: Context) {}

  get undoneCount(): number {
    return this.results.filter((isUndone) => isUndone).length;
  }

  get isDone(): boolean {
    return this.results.length === SIMULATED_ATTACK_COUNT;
  }

  onStart(): void {
    this.context.setTimer("attack", ATTACK_INTERVAL_MS);
  }

  onCommand({ body }: Command): void {
    this.conditions = body as unknown as AttackConditions;
    this.results = [];
    this.context.setTimer("attack", ATTACK_INTERVAL_MS);
  }

  onTimer(): void {
    this.results = [...this.results, this.simulateAttack()];
    if (!this.isDone) this.context.setTimer("attack", ATTACK_INTERVAL_MS);
  }

  /**
   * Simulates an attack block by block. Returns true if the attacker's secret chain catches up with
   * the public one after the shop has handed over the goods, and false if it falls too far behind.
   */
  private simulateAttack(): boolean {
    const { blocks, share } = this.conditions;
    const doesAttackerFindBlock = () => this.context.random() < share / 100;
    let blocksBehind = 0;
    for (let confirmed = 0; confirmed < blocks;) {
      if (doesAttackerFindBlock()) blocksBehind--;
      else {
        blocksBehind++;
        confirmed++;
      }
    }
    while (blocksBehind > 0 && blocksBehind < BLOCKS_BEHIND_MAX) {
      blocksBehind += doesAttackerFindBlock() ? -1 : 1;
    }
    return blocksBehind <= 0;
  }
}

const findShop = (world: World) => findProgram<ShopNode>(world, SHOP_ID)!;

/** Minimum number of undone payments that shows that the shop waits for too few blocks. */
const TOO_MANY_UNDONE_PAYMENTS = 5;

const SCENE_SETUP: SceneSetup = {
  nodes: [SHOP_ID],
  spawn: (context) => new ShopNode(context),
  seed: 1,
  places: [],
  goals: [
    {
      text: "Too many payments are undone. Get below 5 of 100.",
      isReached: ({ world }) => isSafeFromAttacker(world, ATTACKER_SHARES[0]),
    },
    {
      text: "Now each attacker has 30% of the computing power. Get below 5.",
      isReached: ({ world }) => isSafeFromAttacker(world, ATTACKER_SHARES[1]),
    },
    {
      text: "Now each has half of the power. Which wait is long enough?",
      isReached: ({ world }) => {
        const { isDone, conditions: { blocks, share } } = findShop(world);
        return isDone && share === ATTACKER_SHARES[2] && blocks === CONFIRMATION_CHOICES.at(-1);
      },
    },
    { text: "None. With half of the power, an attacker catches up in the end." },
  ],
  describe: ({ world }) => describeScene(world),
};

function isSafeFromAttacker(world: World, share: number): boolean {
  const { isDone, undoneCount, conditions } = findShop(world);
  return isDone && conditions.share === share && undoneCount < TOO_MANY_UNDONE_PAYMENTS;
}

function describeScene(world: World): string {
  const { isDone, undoneCount, conditions: { blocks, share } } = findShop(world);
  const waitText = formatCount(blocks, "block");
  return isDone
    ? `After a wait of ${waitText}, ${undoneCount} of ${SIMULATED_ATTACK_COUNT} payments ${
      undoneCount === 1 ? "was" : "were"
    } undone.`
    : `${SIMULATED_ATTACK_COUNT} attackers with ${share}% of the power each try to undo their payment.`;
}

const PAYMENTS_PER_ROW = 20;
const SQUARE_SIZE = 16;

/**
 * Figure: how many blocks a shop should wait for before it hands over the goods. The stronger the
 * attacker, the more blocks.
 */
export default function BlocksToWait() {
  const scene = useScene(SCENE_SETUP);
  const { simulation: { world, goalIndex }, act } = scene;
  const { conditions, results, undoneCount } = findShop(world);
  const share = ATTACKER_SHARES[Math.min(goalIndex, ATTACKER_SHARES.length - 1)];
  return (
    <SceneFrame id="figure-blocks-to-wait" about={about} scene={scene} height={196}>
      <text x={180} y={18} class="text-[12px]">The shop hands over the lamp after</text>
      <g>
        {CONFIRMATION_CHOICES.map((blocks, index) => (
          <Pill
            key={blocks}
            at={{ x: 50 + 52 * index, y: 44 }}
            text={index === 0 ? "1 block" : `${blocks}`}
            label={`Wait for ${formatCount(blocks, "block")}`}
            width={46}
            tone="accent"
            isFilled={blocks === conditions.blocks}
            onPress={() => act({ kind: "command", node: 0, body: { blocks, share } })}
          />
        ))}
      </g>
      <g
        role="img"
        aria-label={`${undoneCount} of ${results.length} payments were undone`}
      >
        {Array.from({ length: SIMULATED_ATTACK_COUNT }, (_, index) => (
          <PaymentSquare
            key={index}
            x={20 + SQUARE_SIZE * (index % PAYMENTS_PER_ROW)}
            y={80 + SQUARE_SIZE * Math.floor(index / PAYMENTS_PER_ROW)}
            isUndone={results[index]}
          />
        ))}
      </g>
      <text
        x={180}
        y={184}
        class={`text-[13px] ${undoneCount < TOO_MANY_UNDONE_PAYMENTS ? "" : "scene-bad"}`}
      >
        {undoneCount} undone
      </text>
    </SceneFrame>
  );
}

/** One attacked payment: a square, with a cross if the payment was undone. */
function PaymentSquare(
  { x, y, isUndone }: { x: number; y: number; isUndone: boolean | undefined },
) {
  return (
    <g transform={`translate(${x} ${y})`}>
      <rect
        width={SQUARE_SIZE - 3}
        height={SQUARE_SIZE - 3}
        rx={3}
        class={isUndone === undefined ? "fill-sunken" : isUndone ? "fill-bad" : "fill-good"}
      />
      {isUndone && <path d="M3.5 3.5l6 6m0 -6l-6 6" class="stroke-panel" stroke-width={2} />}
    </g>
  );
}
