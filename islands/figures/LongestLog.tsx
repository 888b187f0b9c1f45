import {
  createRaftClusterSetup,
  findLeader,
  readLogEntries,
  styleRaftMessage,
} from "@/lib/raft_lab/raft_cluster.ts";
import { RaftNode } from "@/lib/raft_lab/raft_node.ts";
import { type RaftState, readRaftState } from "@/lib/raft_lab/raft_state.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Log } from "./kit/scene/Log.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { RaftServer } from "./kit/scene/RaftServer.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { createSavedLog, createSpawnWithDisks } from "./kit/scene/create_spawn_with_disks.ts";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "The longest log loses",
  inWords:
    "The last entry of n1 and of n2 is of term 3. n3's log is longer, but its last entry is of term 2. The reader lets n3 ask for votes, and the others refuse. When the reader lets n1 or n2 ask, all others vote for it, and it leads. Its log then replaces the end of n3's.",
};

/** A Raft server without an election timer. A command makes it ask for votes. */
class ManualCandidateNode extends RaftNode {
  override onCommand(): void {
    if ((this as unknown as RaftState).role !== "leader") this.onTimer("election");
  }

  protected override resetElectionTimer(): void {}
}

/**
 * Contents of the servers' disks at the beginning. n3 led term 2, and could not copy its last
 * three entries. It has heard of term 3.
 */
const INITIAL_DISKS = {
  n1: createSavedLog(1, 1, 3),
  n2: createSavedLog(1, 1, 3),
  n3: { ...createSavedLog(1, 1, 2, 2, 2), term: 3 },
};

const NODE_WITH_LONGEST_LOG = "n3";

const SCENE_SETUP: SceneSetup = {
  ...createRaftClusterSetup(3),
  spawn: createSpawnWithDisks(ManualCandidateNode, INITIAL_DISKS),
  seed: 7,
  pace: 38,
  places: [{ x: 116, y: 62 }, { x: 275, y: 212 }, { x: 85, y: 212 }],
  goals: [
    {
      text: "n3 has the longest log. Will it win? Tap it to let it ask for votes.",
      isReached: isLongestLogRefused,
      nodeToClick: ({ nodes }) => nodes.indexOf(NODE_WITH_LONGEST_LOG),
    },
    {
      text: "Nobody votes for n3. Who can win? Tap a server to let it ask.",
      isReached: ({ world }) => findLeader(world) !== undefined,
    },
    { text: "The later last term wins. The length counts only in a tie." },
  ],
  describe: describeScene,
};

/**
 * Returns whether n3, which has the longest log, got all answers to its vote requests, but no
 * majority.
 */
function isLongestLogRefused(simulation: Simulation): boolean {
  return readRaftState(simulation.world, NODE_WITH_LONGEST_LOG)!.role === "candidate" &&
    simulation.messages().length === 0;
}

function describeScene(simulation: Simulation): string {
  const { world } = simulation;
  const leader = findLeader(world);
  if (leader !== undefined) {
    return `${world.nodes[leader]} leads, and n3's log becomes like its own.`;
  }
  const candidates = world.nodes.filter((id) => readRaftState(world, id)!.role === "candidate");
  if (candidates.length === 0) {
    return "Nobody leads. n3 has five entries, and the others have three.";
  }
  const otherCandidate = candidates.find((id) => id !== NODE_WITH_LONGEST_LOG);
  if (otherCandidate !== undefined) {
    return `${otherCandidate}'s last entry is of term 3. No other log ends in a later term.`;
  }
  return isLongestLogRefused(simulation)
    ? "n3's last entry is of term 2. The others have one of term 3, and refuse."
    : "n3 asks the others for their votes.";
}

/**
 * Figure: why Raft's voters compare the last terms of two logs first, and their lengths only in a
 * tie.
 */
export default function LongestLog() {
  const scene = useScene(SCENE_SETUP);
  const { simulation: { world, goalIndex }, places, act } = scene;
  return (
    <SceneFrame id="figure-longest-log" about={about} scene={scene} height={293}>
      <Links scene={scene} />
      {world.nodes.map((id, node) => {
        const { x, y } = places[node];
        return (
          <g key={id}>
            <RaftServer
              scene={scene}
              node={node}
              action={findLeader(world) === undefined &&
                  (goalIndex > 0 || id === NODE_WITH_LONGEST_LOG)
                ? {
                  verb: "Ask",
                  label: "Let it ask for votes",
                  onPress: () => act({ kind: "command", node, body: null }),
                }
                : null}
            />
            <Log
              scene={scene}
              name={id}
              entries={readLogEntries(world, id)}
              at={node === 0 ? { x: x + 120, y } : { x, y: y + 60 }}
              size={5}
              hasIndices
            />
          </g>
        );
      })}
      <g aria-hidden="true">
        {["in each cell: the entry's term", "solid: committed"].map((text, line) => (
          <text key={text} class="scene-aside text-[11px]" x={243} y={92 + 15 * line}>{text}</text>
        ))}
      </g>
      <Messages scene={scene} look={styleRaftMessage} />
    </SceneFrame>
  );
}
