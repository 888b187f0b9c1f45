import type { Node } from "@/engine/types.ts";
import {
  createRaftClusterSetup,
  describeMissingMajority,
  findLeader,
  styleRaftMessage,
} from "@/lib/raft_lab/raft_cluster.ts";
import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import { placeInCircle } from "@/lib/scene/places.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { TurnTakingNode } from "./calm_election.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { RaftServer } from "./kit/scene/RaftServer.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "Three servers elect a leader",
  inWords:
    "Three servers each run a timer. The first one whose timer runs out becomes a candidate: it starts a new term and asks the others for their votes. With two of the three votes, it becomes the leader, and its heartbeats keep resetting the other servers' timers. When the reader crashes the leader, the heartbeats stop. Soon the timer of another server runs out, and this server is elected in the next term.",
};

const SCENE_SETUP: SceneSetup = {
  ...createRaftClusterSetup(3),
  spawn: (context) => new TurnTakingNode(context) as Node,
  seed: 7,
  startMs: 80,
  places: placeInCircle(3, { x: 180, y: 170 }, 112),
  goals: [
    {
      text: "Watch the timers run down. Which server will be the leader?",
      isReached: ({ world }) => findLeader(world) !== undefined,
    },
    {
      text: "Crash the leader, and see who takes over.",
      isReached: ({ world }) => findLeader(world) === undefined,
      nodeToClick: findLeader,
    },
    {
      text: "The leader has crashed. Whose timer will run out first?",
      isReached: ({ world }) => findLeader(world) !== undefined,
    },
    { text: "A new leader, elected without any help from an operator." },
  ],
  describe: describeScene,
};

function describeScene({ world, goalIndex }: Simulation): string {
  const stateOf = (node: number) => readRaftState(world, world.nodes[node]);
  const nodes = world.nodes.map((_, node) => node);
  const leader = findLeader(world);
  const crashedServers = world.nodes.filter((_, node) => !world.isRunning(node));
  const missingMajorityText = describeMissingMajority(world);
  if (missingMajorityText !== undefined) return missingMajorityText;
  if (leader !== undefined && crashedServers.length > 0 && goalIndex === 1) {
    return `${crashedServers[0]} is down, but it was not the leader. ${
      world.nodes[leader]
    } has the crown.`;
  }
  if (leader !== undefined) {
    return `${world.nodes[leader]} is the leader in term ${stateOf(leader)!.term}. ` +
      "Its heartbeats keep resetting the other servers' timers.";
  }
  const candidate = nodes.find((node) => stateOf(node)?.role === "candidate");
  if (candidate !== undefined) {
    return `${world.nodes[candidate]} has received no heartbeat. ` +
      `It asks the others for their votes in term ${stateOf(candidate)!.term}.`;
  }
  return crashedServers.length === 0
    ? "There is no leader yet. The first server whose timer runs out will ask for votes."
    : `${
      crashedServers[0]
    } is down, so its heartbeats have stopped. The other servers are still waiting for them.`;
}

/** Figure: an introduction to Raft, with an election, a crash and another election. */
export default function CalmElection() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-calm-election" about={about} scene={scene} height={270}>
      <Links scene={scene} />
      {SCENE_SETUP.nodes.map((id, node) => <RaftServer key={id} scene={scene} node={node} />)}
      <Messages scene={scene} look={styleRaftMessage} />
    </SceneFrame>
  );
}
