import type { NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "../scene/moves.ts";

/** State of a node that runs `raft_node.ts`, for figures. */
export interface RaftState {
  readonly role: "follower" | "candidate" | "leader";
  readonly term: number;
  readonly votedFor: NodeId | null;
  /** Log entries. Index 1 comes first. */
  readonly log: readonly { readonly term: number; readonly command: unknown }[];
  readonly votes: readonly NodeId[];
  readonly commitIndex: number;
  /** For a leader: the number of its entries that each other node is known to have. */
  readonly matchIndex: Readonly<Record<NodeId, number>>;
}

/** Returns the node's own fields; undefined while it is down. Its saved state is on its disk. */
export function readRaftState(world: World, id: NodeId): RaftState | undefined {
  return findProgram<RaftState>(world, id);
}
