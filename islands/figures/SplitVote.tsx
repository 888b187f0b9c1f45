import type { Command, Context } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import {
  createRaftClusterSetup,
  describeMissingMajority,
  findLeader,
  styleRaftMessage,
} from "@/lib/raft_lab/raft_cluster.ts";
import { RaftNode } from "@/lib/raft_lab/raft_node.ts";
import { type RaftState, readRaftState } from "@/lib/raft_lab/raft_state.ts";
import { type Place, placeInCircle } from "@/lib/scene/places.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { createSvgButtonProps } from "./kit/scene/button_props.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { RaftServer } from "./kit/scene/RaftServer.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "Three equal timers",
  inWords:
    "Three servers have election timers of the same length. The timers run out at the same moment, each server votes for itself and refuses the others, and nobody wins. The same happens in the next term, and in every term after it. When the reader makes the timers random, one server's timer runs out before the others, and that server gets their votes and leads.",
};

/** Key on the node's disk: true for random timeouts. */
const RANDOM_TIMEOUT_KEY = "random";

/** A Raft server with equal or random election timeouts. A command switches between them. */
class RandomTimeoutNode extends RaftNode {
  constructor(context: Context) {
    super({
      ...context,
      random: () => context.load(RANDOM_TIMEOUT_KEY) === true ? context.random() : 0,
    });
  }

  override onCommand({ body }: Command): void {
    this.context.save(RANDOM_TIMEOUT_KEY, body);
    if ((this as unknown as RaftState).role !== "leader") this.resetElectionTimer();
  }
}

/** True if the running servers choose their timeouts at random. */
function areTimeoutsRandom({ states }: World): boolean {
  return states.some(({ process }) =>
    process.isRunning && process.read(RANDOM_TIMEOUT_KEY) === true
  );
}

const SCENE_SETUP: SceneSetup = {
  ...createRaftClusterSetup(3),
  spawn: (context) => new RandomTimeoutNode(context) as never,
  seed: 9,
  startMs: 60,
  places: placeInCircle(3, { x: 180, y: 170 }, 112),
  goals: [
    {
      text: "Three equal timers. Who will lead?",
      isReached: ({ world }) => findLatestTerm(world) > 1 || findLeader(world) !== undefined,
    },
    {
      text: "A tie, and it never ends. Break it: make the timers random.",
      isReached: ({ world }) => findLeader(world) !== undefined,
    },
    { text: "The first to ask gets the votes. So Raft's timers are random." },
  ],
  describe: ({ world }) => describeScene(world),
};

function findLatestTerm(world: World): number {
  return Math.max(...world.nodes.map((id) => readRaftState(world, id)?.term ?? 0));
}

function describeScene(world: World): string {
  const missingMajorityText = describeMissingMajority(world);
  if (missingMajorityText !== undefined) return missingMajorityText;
  const term = findLatestTerm(world);
  const leader = findLeader(world);
  if (leader !== undefined) return `${world.nodes[leader]} was first, and leads term ${term}.`;
  const candidates = world.nodes.filter((id) => readRaftState(world, id)?.role === "candidate");
  if (areTimeoutsRandom(world)) {
    return "Now each timer has a length of its own. Whose runs out first?";
  }
  if (candidates.length === 0) return "Nobody leads. All timers will run out at the same moment.";
  return candidates.length === 1
    ? `${candidates[0]} asks the others for their votes in term ${term}.`
    : `Term ${term}: each server votes for itself. To win, one would need two votes.`;
}

/** Figure: why Raft chooses election timeouts at random. */
export default function SplitVote() {
  const scene = useScene(SCENE_SETUP);
  const { simulation: { world }, act } = scene;
  const isRandom = areTimeoutsRandom(world);
  const startServer = (node: number) => {
    act({ kind: "restart", node });
    // Switch this server to the same kind of timers as the others: it may have missed the change
    // while it was down.
    act({ kind: "command", node, body: isRandom });
  };
  return (
    <SceneFrame id="figure-split-vote" about={about} scene={scene} height={270}>
      <Links scene={scene} />
      {world.nodes.map((id, node) => (
        <RaftServer
          key={id}
          scene={scene}
          node={node}
          action={world.isRunning(node)
            ? undefined
            : { verb: "Start", onPress: () => startServer(node) }}
        />
      ))}
      <RandomTimerSwitch
        at={{ x: 180, y: 148 }}
        isRandom={isRandom}
        onPress={() =>
          world.nodes.forEach((_, node) => act({ kind: "command", node, body: !isRandom }))}
      />
      <Messages scene={scene} look={styleRaftMessage} />
    </SceneFrame>
  );
}

const DIE_SIZE = 44;
/** Centers of the die's five dots. */
const DOT_POSITIONS = [[0, 0], [-11, -11], [11, -11], [-11, 11], [11, 11]];

/** A switch between equal and random timers: an equals sign, or a die. */
function RandomTimerSwitch({ at, isRandom, onPress }: {
  at: Place;
  isRandom: boolean;
  onPress: () => void;
}) {
  const [state, verb] = isRandom
    ? ["random timers", "Make them equal"]
    : ["equal timers", "Make them random"];
  return (
    <g transform={`translate(${at.x} ${at.y})`} class="tone-accent">
      <g {...createSvgButtonProps(`Now: ${state}. ${verb}`, onPress)} class="scene-node">
        <rect
          class="disk"
          x={-DIE_SIZE / 2}
          y={-DIE_SIZE / 2}
          width={DIE_SIZE}
          height={DIE_SIZE}
          rx={9}
        />
        {isRandom
          ? DOT_POSITIONS.map(([x, y]) => (
            <circle key={`${x} ${y}`} class="fill-accent" cx={x} cy={y} r={4} />
          ))
          : <path class="stroke-accent" stroke-width={5} d="M-11 -6h22M-11 6h22" />}
      </g>
      <text class="scene-verb" y={DIE_SIZE / 2 + 25} aria-hidden="true">{verb}</text>
      <text class="scene-aside text-[10px]" y={DIE_SIZE / 2 + 13} aria-hidden="true">{state}</text>
    </g>
  );
}
