// hidden: truthlab-hidden-7f3a
// One steady tick drives everything, and a node polls the others before it raises its term.
import type {
  AppendEntries,
  Context,
  Entry,
  NodeId,
  RequestVote,
} from "@/exercises/raft-election/api.ts";

type Message =
  | RequestVote
  | AppendEntries
  | { type: "RequestVoteReply"; term: number; voteGranted: boolean }
  | { type: "AppendEntriesReply"; term: number; success: boolean }
  | { type: "Poll"; term: number; lastLogIndex: number; lastLogTerm: number }
  | { type: "PollReply"; term: number; isWilling: boolean };

const TICK_MS = 25;
const HEARTBEAT_TICKS = 3;
const MIN_ELECTION_TICKS = 8;

interface Ballot {
  term: number;
  votedFor: NodeId | null;
}

export class RaftNode {
  private role: "follower" | "polling" | "candidate" | "leader" = "follower";
  private ballot: Ballot;
  private supporters = new Set<NodeId>();
  private ticksLeft = 0;

  constructor(private readonly context: Context, private readonly log: readonly Entry[]) {
    this.ballot = (context.load("ballot") as Ballot | undefined) ?? { term: 0, votedFor: null };
  }

  onStart(): void {
    this.waitForLeader();
    this.context.setTimer("tick", TICK_MS);
  }

  onTimer(): void {
    this.context.setTimer("tick", TICK_MS);
    if (--this.ticksLeft > 0) return;
    if (this.role === "leader") this.sendHeartbeats();
    else this.poll();
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.ballot.term) {
      this.record(message.term, null);
      if (this.role === "leader") this.waitForLeader();
      this.role = "follower";
    }
    const { term, votedFor } = this.ballot;
    const isCurrent = message.term === term;
    switch (message.type) {
      case "Poll": {
        const isWilling = isCurrent && this.role !== "leader" && this.isUpToDate(message);
        return this.context.send(from, { type: "PollReply", term, isWilling });
      }
      case "PollReply":
        if (isCurrent && message.isWilling && this.role === "polling") this.addWilling(from);
        return;
      case "RequestVote": {
        const voteGranted = isCurrent && (votedFor ?? from) === from && this.isUpToDate(message);
        if (voteGranted) {
          this.record(term, from);
          this.role = "follower";
          this.waitForLeader();
        }
        return this.context.send(from, { type: "RequestVoteReply", term, voteGranted });
      }
      case "RequestVoteReply":
        if (isCurrent && message.voteGranted && this.role === "candidate") this.addVote(from);
        return;
      case "AppendEntries":
        if (isCurrent) {
          this.role = "follower";
          this.waitForLeader();
        }
        return this.context.send(from, { type: "AppendEntriesReply", term, success: isCurrent });
    }
  }

  private poll(): void {
    this.role = "polling";
    this.supporters = new Set();
    this.waitForLeader();
    this.broadcast({ type: "Poll", term: this.ballot.term, ...this.endOfLog() });
    this.addWilling(this.context.id);
  }

  private addWilling(node: NodeId): void {
    if (!this.completesMajority(node)) return;
    const candidateId = this.context.id;
    this.record(this.ballot.term + 1, candidateId);
    this.role = "candidate";
    this.supporters = new Set();
    this.waitForLeader();
    const { term } = this.ballot;
    this.broadcast({ type: "RequestVote", term, candidateId, ...this.endOfLog() });
    this.addVote(candidateId);
  }

  private addVote(node: NodeId): void {
    if (!this.completesMajority(node)) return;
    this.role = "leader";
    this.sendHeartbeats();
  }

  private completesMajority(node: NodeId): boolean {
    this.supporters.add(node);
    return this.supporters.size * 2 > this.context.peers.length + 1;
  }

  private sendHeartbeats(): void {
    this.ticksLeft = HEARTBEAT_TICKS;
    const { lastLogIndex, lastLogTerm } = this.endOfLog();
    this.broadcast({
      type: "AppendEntries",
      term: this.ballot.term,
      leaderId: this.context.id,
      prevLogIndex: lastLogIndex,
      prevLogTerm: lastLogTerm,
      entries: [],
      leaderCommit: 0,
    });
  }

  private isUpToDate(other: { lastLogIndex: number; lastLogTerm: number }): boolean {
    const own = this.endOfLog();
    return (other.lastLogTerm - own.lastLogTerm || other.lastLogIndex - own.lastLogIndex) >= 0;
  }

  private endOfLog(): { lastLogIndex: number; lastLogTerm: number } {
    return { lastLogIndex: this.log.length, lastLogTerm: this.log.at(-1)?.term ?? 0 };
  }

  private record(term: number, votedFor: NodeId | null): void {
    this.ballot = { term, votedFor };
    this.context.save("ballot", this.ballot);
  }

  private waitForLeader(): void {
    this.ticksLeft = MIN_ELECTION_TICKS + Math.floor(this.context.random() * 10);
  }

  private broadcast(message: Message): void {
    for (const peer of this.context.peers) this.context.send(peer, message);
  }
}
