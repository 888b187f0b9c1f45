import type { Context } from "@/engine/types.ts";
import { RaftNode } from "@/lib/raft_lab/raft_node.ts";

/** Maximum of the random part of an election timeout. */
const RANDOM_PART_MS_MAX = 15;
/** Shortest election timeout of each server, in the order of their turns. */
const TIMEOUTS_MS = [150, 200, 250];

/**
 * A Raft server whose election timeout always differs from those of the two others by more than a
 * message takes. The first server to time out therefore wins, and there are no ties to explain. The
 * servers take turns at being first, so that each term has another leader.
 */
export class TurnTakingNode extends RaftNode {
  private readonly serverIndex: number;

  constructor(context: Context) {
    super(context);
    this.serverIndex = [context.id, ...context.peers].sort().indexOf(context.id);
  }

  protected override electionTimeoutMs(): number {
    const turn = (this.serverIndex + this.term) % TIMEOUTS_MS.length;
    return TIMEOUTS_MS[turn] + this.context.random() * RANDOM_PART_MS_MAX;
  }
}
