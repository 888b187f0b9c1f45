import { RaftNode } from "./raft_node.ts";

/**
 * A Raft server that breaks the commit rule: as a leader, it commits every entry that a majority
 * has stored, even if the entry is of an earlier term.
 */
export class UnsafeCommitNode extends RaftNode {
  protected override mayCountCopies(): boolean {
    return true;
  }
}
