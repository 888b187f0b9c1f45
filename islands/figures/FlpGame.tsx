import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import { placeInCircle } from "@/lib/scene/places.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { type Ballot, INITIAL_OPINIONS, type Opinion, VotingNode } from "./flp_game.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "Keep three nodes from ever deciding",
  inWords:
    "Three nodes vote, round after round, until two of them see the same majority. n1 says yes, and n2 and n3 say no. None of them waits for a third ballot, because its sender might be dead. Usually they agree after a round or two. The reader makes the link between n2 and n3 slow. Now both hear n1 first, which disagrees with them, so nobody ever sees a majority. No message is lost and no node fails, but they never decide. When the reader gives one node a coin, it changes its opinion sooner or later, and they decide.",
};

/** Number of rounds without a decision after which the reader has won. */
const ROUNDS_TO_SURVIVE = 6;

const SCENE_SETUP: SceneSetup = {
  nodes: Object.keys(INITIAL_OPINIONS),
  spawn: (context) => new VotingNode(context),
  seed: 24,
  faults: { delayMs: [14, 30] },
  pace: 38,
  places: placeInCircle(3, { x: 180, y: 158 }, 112),
  goals: [
    {
      text: "Keep them from deciding. You can make links slow.",
      isReached: (simulation) =>
        findSlowestRound(simulation.world) > ROUNDS_TO_SURVIVE &&
        listDecidedNodes(simulation.world).length === 0 &&
        [[0, 1], [0, 2], [1, 2]].some(([from, to]) => simulation.isLinkSlow(from, to)),
    },
    {
      text: "This can go on forever. Click a node to give it a coin.",
      isReached: ({ world }) =>
        findDecision(world) !== undefined &&
        listVotingNodes(world).some(({ hasFlipped }) => hasFlipped),
      isUndone: ({ world }) =>
        findDecision(world) !== undefined &&
        listVotingNodes(world).every(({ hasCoin }) => !hasCoin),
    },
    { text: "A coin ended the vote. You could not plan for it." },
  ],
  describe: describeScene,
};

const listVotingNodes = (world: World) =>
  world.nodes.map((id) => findProgram<VotingNode>(world, id)!);
/** Returns the nodes that have decided the latest vote. */
function listDecidedNodes(world: World): number[] {
  const nodes = listVotingNodes(world);
  const latestVote = Math.max(...nodes.map(({ voteNumber }) => voteNumber));
  return world.nodes.map((_, node) => node)
    .filter((node) => nodes[node].voteNumber === latestVote && nodes[node].decision !== undefined);
}
/** Returns the result of the vote, once all nodes know it. */
function findDecision(world: World): Opinion | undefined {
  const decidedNodes = listDecidedNodes(world);
  return decidedNodes.length === world.nodes.length
    ? listVotingNodes(world)[0].decision
    : undefined;
}
/** Returns the round of the slowest node. */
const findSlowestRound = (world: World) =>
  Math.min(...listVotingNodes(world).map(({ round }) => round));

function describeScene(simulation: Simulation): string {
  const { world } = simulation;
  const decision = findDecision(world);
  const isAnyLinkSlow = [[0, 1], [0, 2], [1, 2]].some(([from, to]) =>
    simulation.isLinkSlow(from, to)
  );
  /**
   * True if the reader's slow links keep the vote open. n2 and n3 both say no, but the message from
   * n1, which says yes, reaches each of them before the other's.
   */
  const isVoteKeptOpen = simulation.isLinkSlow(1, 2) && !simulation.isLinkSlow(0, 1) &&
    !simulation.isLinkSlow(0, 2);
  if (decision !== undefined) {
    return `All have decided: ${decision}. The next vote begins soon.`;
  }
  if (listDecidedNodes(world).length > 0) {
    return "The first node has decided. The others will soon see the same majority.";
  }
  if (listVotingNodes(world).some(({ hasCoin }) => hasCoin)) {
    return "A node with a coin flips it when it sees no majority. That is its next vote.";
  }
  if (!isVoteKeptOpen) {
    return isAnyLinkSlow && simulation.goalIndex === 0
      ? "n2 and n3 agree, and still hear each other in time."
      : "They vote until two of them see the same majority.";
  }
  return findSlowestRound(world) < 5
    ? "n2 and n3 agree, but both hear n1 first. So neither sees a majority."
    : "Nobody sees a majority. Every message arrives, some only late.";
}

/** Returns how to draw a ballot. Only ballots that can still change something have a label. */
function styleMessage({ payload, node }: PendingEvent, world: World): MessageLook {
  const ballot = payload as Ballot;
  const { phase, value } = ballot;
  if (value === "none" || listVotingNodes(world)[node].isOutdated(ballot)) return { tone: "muted" };
  return { name: phase === "opinion" ? value : `2 × ${value}`, tone: OPINION_TONES[value] };
}

const OPINION_TONES = { yes: "accent", no: "warn" } as const;

/** The number of the round, in the middle of the picture. */
const ROUND_BOX = { x: 180, y: 161, halfWidth: 22, halfHeight: 19 };

/** Figure: the FLP impossibility. Slow messages can keep a deterministic vote open forever. */
export default function FlpGame() {
  const scene = useScene(SCENE_SETUP);
  const { simulation: { world, goalIndex }, act } = scene;
  const decision = findDecision(world);
  return (
    <SceneFrame id="figure-flp-game" about={about} scene={scene} height={252}>
      <Links scene={scene} canSlow />
      {listVotingNodes(world).map(({ opinion, hasCoin }, node) => (
        <NodeDisk
          key={node}
          scene={scene}
          node={node}
          state={`says ${opinion}${hasCoin ? ", and has a coin" : ""}`}
          note={opinion}
          tone={OPINION_TONES[opinion]}
          isFilled
          action={hasCoin || goalIndex === 0 ? null : {
            verb: "Coin",
            label: "Give it a coin",
            onPress: () => act({ kind: "command", node }),
          }}
        >
          {hasCoin && <Coin />}
        </NodeDisk>
      ))}
      <g aria-hidden="true">
        <text x={180} y={152} class="scene-aside text-[11px]">
          {decision === undefined ? "round" : "decided"}
        </text>
        <text x={180} y={176} class="text-[22px]">{decision ?? findSlowestRound(world)}</text>
      </g>
      <Messages scene={scene} look={styleMessage} obstacles={[ROUND_BOX]} />
    </SceneFrame>
  );
}

function Coin() {
  return (
    <g transform="translate(24 -22)">
      <circle r={9} class="fill-panel stroke-ink" stroke-width={2} />
      <circle r={5} class="fill-none stroke-ink" stroke-width={1} />
    </g>
  );
}
