import type { NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { RaftNode } from "@/lib/raft_lab/raft_node.ts";
import type { RaftState } from "@/lib/raft_lab/raft_state.ts";
import { findProgram } from "@/lib/scene/moves.ts";

/**
 * The consistency check of an AppendEntries message: does the follower have an entry of this term
 * at this index?
 */
export interface ConsistencyCheck {
  readonly index: number;
  readonly term: number;
  /** Term of the follower's entry; undefined if its log is shorter. */
  readonly followerTerm: number | undefined;
}

export function hasMatchingEntry({ term, followerTerm }: ConsistencyCheck): boolean {
  return term === followerTerm;
}

type Message = Parameters<RaftNode["onMessage"]>[1];

/** A Raft server that records the leader's consistency checks, up to the first that succeeds. */
export class CheckedFollowerNode extends RaftNode {
  checks: readonly ConsistencyCheck[] = [];

  override onMessage(from: NodeId, message: Message): void {
    if (message.type === "AppendEntries" && !this.checks.some(hasMatchingEntry)) {
      const { log } = this as unknown as RaftState;
      const { prevLogIndex: index, prevLogTerm: term } = message;
      this.checks = [...this.checks, { index, term, followerTerm: log[index - 1]?.term }];
    }
    super.onMessage(from, message);
  }
}

/** Returns the consistency checks that a server has received since its last start. */
export function listConsistencyChecks(world: World, id: NodeId): readonly ConsistencyCheck[] {
  return findProgram<CheckedFollowerNode>(world, id)?.checks ?? [];
}
