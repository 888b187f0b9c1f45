// hidden: truthlab-hidden-7f3a
// One ticking timer drives everything, and the disk holds a ledger with the vote of each term.
import type {
  Context,
  Entry,
  Message,
  NodeId,
  RequestVote,
} from "@/exercises/raft-election/api.ts";

const TICK_MS = 20;
const TICKS_PER_BROADCAST = 3;

export class RaftNode {
  private role: "follower" | "candidate" | "leader" = "follower";
  /** Every term that this node has been in, with its vote. The highest is the current term. */
  private readonly ledger: Map<number, NodeId | null>;
  private term: number;
  private supporters = new Set<NodeId>();
  private ticksToElection = 0;
  private ticksToBroadcast = 0;

  constructor(private readonly context: Context, private readonly log: readonly Entry[]) {
    this.ledger = (context.load("ledger") as Map<number, NodeId | null> | undefined) ?? new Map();
    this.term = Math.max(0, ...this.ledger.keys());
  }

  onStart(): void {
    this.restartCountdown();
    this.context.setTimer("tick", TICK_MS);
  }

  onTimer(): void {
    this.context.setTimer("tick", TICK_MS);
    if (this.role !== "leader" && --this.ticksToElection === 0) this.campaign();
    else if (this.role !== "follower" && --this.ticksToBroadcast === 0) this.broadcast();
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.term) {
      if (this.role === "leader") this.restartCountdown();
      this.role = "follower";
      this.record(message.term, null);
    }
    const isCurrent = message.term === this.term;
    if (message.type === "RequestVote") {
      const isFree = (this.ledger.get(this.term) ?? from) === from;
      const voteGranted = isCurrent && isFree && this.isUpToDate(message);
      if (voteGranted) {
        this.record(this.term, from);
        this.restartCountdown();
      }
      this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });
    } else if (message.type === "AppendEntries") {
      if (isCurrent) {
        this.role = "follower";
        this.restartCountdown();
      }
      this.context.send(from, { type: "AppendEntriesReply", term: this.term, success: isCurrent });
    } else if (message.type === "RequestVoteReply") {
      if (!isCurrent || this.role !== "candidate" || !message.voteGranted) return;
      this.supporters.add(from);
      if (!this.hasMajority()) return;
      this.role = "leader";
      this.broadcast();
    }
  }

  private campaign(): void {
    this.record(this.term + 1, this.context.id);
    this.supporters = new Set([this.context.id]);
    this.role = this.hasMajority() ? "leader" : "candidate";
    this.restartCountdown();
    this.broadcast();
  }

  /** Sends a leader's heartbeats, or a candidate's requests for the votes that it still lacks. */
  private broadcast(): void {
    this.ticksToBroadcast = TICKS_PER_BROADCAST;
    for (const peer of this.context.peers) {
      if (this.role === "leader") {
        this.context.send(peer, {
          type: "AppendEntries",
          term: this.term,
          leaderId: this.context.id,
          prevLogIndex: this.log.length,
          prevLogTerm: this.lastLogTerm(),
          entries: [],
          leaderCommit: 0,
        });
      } else if (!this.supporters.has(peer)) {
        this.context.send(peer, {
          type: "RequestVote",
          term: this.term,
          candidateId: this.context.id,
          lastLogIndex: this.log.length,
          lastLogTerm: this.lastLogTerm(),
        });
      }
    }
  }

  private record(term: number, vote: NodeId | null): void {
    this.term = term;
    this.ledger.set(term, vote);
    this.context.save("ledger", this.ledger);
  }

  private restartCountdown(): void {
    this.ticksToElection = 10 + Math.floor(this.context.random() * 15);
  }

  private hasMajority(): boolean {
    return this.supporters.size * 2 > this.context.peers.length + 1;
  }

  private isUpToDate({ lastLogTerm, lastLogIndex }: RequestVote): boolean {
    if (lastLogTerm !== this.lastLogTerm()) return lastLogTerm > this.lastLogTerm();
    return lastLogIndex >= this.log.length;
  }

  private lastLogTerm(): number {
    return this.log.at(-1)?.term ?? 0;
  }
}
