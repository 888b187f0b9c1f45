import type { World } from "@/engine/world/world.ts";
import {
  createRaftClusterSetup,
  findLeaders,
  isAnyLinkCut,
  isCutOff,
  listReachableServers,
  styleRaftMessage,
} from "@/lib/raft_lab/raft_cluster.ts";
import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import { placeInCircle } from "@/lib/scene/places.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { RaftServer } from "./kit/scene/RaftServer.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "Two leaders at the same time",
  inWords:
    "One of three servers leads term 1. The reader cuts both of its links. The old leader does not notice: it still believes that it leads. The other two hear no heartbeat any more and elect a new leader for a later term, so now there are two leaders, each in its own term. When the reader mends a link, the old leader sees a message of the later term. The higher term wins: the old leader becomes a follower.",
};

const SCENE_SETUP: SceneSetup = {
  ...createRaftClusterSetup(3),
  seed: 7,
  startMs: 240,
  places: placeInCircle(3, { x: 180, y: 170 }, 112),
  goals: [
    {
      text: "Get a second leader elected, and keep both. You can cut the links.",
      isReached: ({ world }) =>
        findLeaders(world).length === 2 && isCutOff(world, findLeaders(world)[0]),
    },
    {
      text: "Two leaders! Mend a link, and see which one gives up.",
      isReached: ({ world }) => haveSameLeader(world),
    },
    { text: "The higher term wins. That is what terms are for." },
  ],
  describe: describeScene,
};

/** True if all servers follow one leader, in the same term. */
function haveSameLeader(world: World): boolean {
  const states = world.nodes.map((id) => readRaftState(world, id));
  return findLeaders(world).length === 1 &&
    new Set(states.map((state) => state?.term)).size === 1 &&
    states.every((state) => state?.role !== "candidate");
}

function describeScene({ world, goalIndex }: Simulation): string {
  const termOf = (node: number) => readRaftState(world, world.nodes[node])!.term;
  const leaders = findLeaders(world);
  const [first, second] = leaders.map((node) => `${world.nodes[node]} leads term ${termOf(node)}`);
  if (second !== undefined) {
    const oldLeaderText = isCutOff(world, leaders[0])
      ? "no server hears it"
      : `will soon hear of term ${termOf(leaders[1])}`;
    return `${first}, but ${oldLeaderText}. ${second}, with two votes of three.`;
  }
  if (first === undefined) {
    return "Nobody leads. A server needs two votes of three, its own included.";
  }
  const reachedServers = listReachableServers(world, leaders[0]);
  if (reachedServers.length === 0) {
    const [one, other] = world.nodes.map((_, node) => node).filter((node) => node !== leaders[0]);
    if (world.isCut(one, other)) {
      return `${world.nodes[one]} and ${
        world.nodes[other]
      } cannot vote for each other. Mend their link.`;
    }
    return `${first}, as far as it knows. The others will soon elect a new leader.`;
  }
  if (goalIndex > 0 || !isAnyLinkCut(world)) return `${first}.`;
  return reachedServers.length === 1
    ? `${first}. ${reachedServers[0]} would tell it about a new leader: cut that link too.`
    : `${first}, and both others hear it. Cut the links of the leader.`;
}

/** Figure: why two servers can be leader at the same time without causing harm. */
export default function TwoLeaders() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-two-leaders" about={about} scene={scene} height={270}>
      <Links scene={scene} canCut />
      {SCENE_SETUP.nodes.map((id, node) => (
        <RaftServer key={id} scene={scene} node={node} action={null} />
      ))}
      <Messages scene={scene} look={styleRaftMessage} />
    </SceneFrame>
  );
}
