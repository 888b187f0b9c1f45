import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import { NODE_RADIUS, NodeDisk, type NodeDiskProps } from "./NodeDisk.tsx";
import { TimerArc } from "./TimerArc.tsx";
import type { Scene } from "./use_scene.ts";

/** Maximum election timeout: twice the minimum in `raft_node.ts`. */
const ELECTION_MS_MAX = 300;

/** A server of a Raft cluster. Color and shape show its role, and an arc its election timer. */
export function RaftServer(
  { scene, node, note, secondNote, showsVote, size = scene.places.length, action }: {
    scene: Scene;
    node: number;
    /** Default: the server's term. */
    note?: string;
    secondNote?: string;
    /** True to show whom the server has voted for, unless there is a second note. */
    showsVote?: boolean;
    /** Number of servers in the cluster. Default: all nodes are servers. */
    size?: number;
    /** Default: crash or restart the server. */
    action?: NodeDiskProps["action"];
  },
) {
  const { world } = scene.simulation;
  const state = readRaftState(world, world.nodes[node]);
  const role = state?.role;
  const vote = showsVote && typeof state?.votedFor === "string"
    ? `for ${state.votedFor}`
    : undefined;
  return (
    <NodeDisk
      scene={scene}
      node={node}
      state={`${role} in term ${state?.term}${vote === undefined ? "" : `, voted ${vote}`}`}
      note={note ?? `term ${state?.term}`}
      secondNote={secondNote ?? vote}
      tone={role === "leader" ? "accent" : role === "candidate" ? "warn" : "ink"}
      isFilled={role === "leader"}
      action={action}
    >
      {role !== "leader" && (
        <TimerArc scene={scene} node={node} name="election" maxMs={ELECTION_MS_MAX} />
      )}
      {role === "leader" && <Crown />}
      {role === "candidate" && (
        <VoteCount count={state!.votes.length} needed={Math.floor(size / 2) + 1} />
      )}
    </NodeDisk>
  );
}

function Crown() {
  return (
    <path
      class="scene-crown"
      d={`M-11 ${-NODE_RADIUS - 5}l-3 -12 7.5 5 6.5 -9 6.5 9 7.5 -5 -3 12z`}
    />
  );
}

/** A candidate's votes, and those missing for a majority. */
function VoteCount({ count, needed }: { count: number; needed: number }) {
  return (
    <g class="scene-votes">
      {Array.from({ length: needed }, (_, index) => (
        <circle
          key={index}
          class={index < count ? "given" : ""}
          cx={(index - (needed - 1) / 2) * 13}
          cy={-NODE_RADIUS - 17}
          r={4.5}
        />
      ))}
    </g>
  );
}
