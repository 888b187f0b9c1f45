// hidden: truthlab-hidden-7f3a
// A node polls the others before it raises its term, and a leader without answers resigns.
import type {
  AppendEntries,
  AppendEntriesReply,
  Context,
  Entry,
  NodeId,
  RequestVote,
  RequestVoteReply,
} from "@/exercises/raft-election/api.ts";

interface Poll {
  type: "Poll";
  term: number;
  lastLogIndex: number;
  lastLogTerm: number;
}

interface PollReply {
  type: "PollReply";
  term: number;
  wouldVote: boolean;
}

type Message =
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply
  | Poll
  | PollReply;

interface Ballot {
  readonly term: number;
  readonly votedFor: NodeId | null;
}

const HEARTBEAT_MS = 70;
const QUORUM_CHECK_MS = 900;

export class RaftNode {
  private role: "follower" | "polling" | "candidate" | "leader" = "follower";
  private ballot: Ballot;
  /** Nodes that have answered the pre-vote, the election or the latest heartbeats, by role. */
  private supporters = new Set<NodeId>();
  private hearsLeader = false;

  constructor(private readonly context: Context, private readonly log: readonly Entry[]) {
    this.ballot = (context.load("ballot") as Ballot | undefined) ?? { term: 0, votedFor: null };
  }

  onStart(): void {
    this.follow();
  }

  onTimer(name: string): void {
    if (name === "silence") this.hearsLeader = false;
    else if (this.role !== "leader") {
      if (name === "election") this.poll();
    } else if (name === "heartbeat") this.sendHeartbeats();
    else if (name === "quorum") this.checkQuorum();
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.ballot.term) {
      this.record(message.term, null);
      if (this.role === "leader") this.follow();
      this.role = "follower";
    }
    const { term, votedFor } = this.ballot;
    const isCurrent = message.term === term;
    switch (message.type) {
      case "Poll": {
        const isFree = !this.hearsLeader && this.role !== "leader";
        const wouldVote = isCurrent && isFree && this.isUpToDate(message);
        return this.context.send(from, { type: "PollReply", term, wouldVote });
      }
      case "PollReply":
        if (isCurrent && message.wouldVote && this.role === "polling") this.countSupport(from);
        return;
      case "RequestVote": {
        const voteGranted = isCurrent && (votedFor ?? from) === from && this.isUpToDate(message);
        if (voteGranted) {
          this.record(term, from);
          this.follow();
        }
        return this.context.send(from, { type: "RequestVoteReply", term, voteGranted });
      }
      case "RequestVoteReply":
        if (isCurrent && message.voteGranted && this.role === "candidate") this.countSupport(from);
        return;
      case "AppendEntries":
        if (isCurrent) {
          this.follow();
          this.hearsLeader = true;
          this.context.setTimer("silence", 150);
        }
        return this.context.send(from, { type: "AppendEntriesReply", term, success: isCurrent });
      case "AppendEntriesReply":
        if (isCurrent && this.role === "leader") this.supporters.add(from);
        return;
    }
  }

  private follow(): void {
    this.role = "follower";
    this.resetElectionTimer();
  }

  private poll(): void {
    this.role = "polling";
    this.supporters.clear();
    this.resetElectionTimer();
    this.broadcast({ type: "Poll", term: this.ballot.term, ...this.logEnd() });
    this.countSupport(this.context.id);
  }

  private campaign(): void {
    const candidateId = this.context.id;
    this.role = "candidate";
    this.supporters.clear();
    this.record(this.ballot.term + 1, candidateId);
    this.resetElectionTimer();
    this.broadcast({ type: "RequestVote", term: this.ballot.term, candidateId, ...this.logEnd() });
    this.countSupport(candidateId);
  }

  private countSupport(node: NodeId): void {
    this.supporters.add(node);
    if (!this.hasMajority()) return;
    if (this.role === "polling") return this.campaign();
    this.role = "leader";
    this.context.clearTimer("election");
    this.checkQuorum();
    this.sendHeartbeats();
  }

  private checkQuorum(): void {
    if (!this.hasMajority()) return this.follow();
    this.supporters = new Set([this.context.id]);
    this.context.setTimer("quorum", QUORUM_CHECK_MS);
  }

  private sendHeartbeats(): void {
    const { lastLogIndex, lastLogTerm } = this.logEnd();
    this.context.setTimer("heartbeat", HEARTBEAT_MS);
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

  private hasMajority(): boolean {
    return this.supporters.size * 2 > this.context.peers.length + 1;
  }

  private logEnd(): { lastLogIndex: number; lastLogTerm: number } {
    return { lastLogIndex: this.log.length, lastLogTerm: this.log.at(-1)?.term ?? 0 };
  }

  private isUpToDate(other: Poll | RequestVote): boolean {
    const own = this.logEnd();
    return (other.lastLogTerm - own.lastLogTerm || other.lastLogIndex - own.lastLogIndex) >= 0;
  }

  private record(term: number, votedFor: NodeId | null): void {
    this.ballot = { term, votedFor };
    this.context.save("ballot", this.ballot);
  }

  private resetElectionTimer(): void {
    this.context.setTimer("election", 220 + this.context.random() * 200);
  }

  private broadcast(message: Message): void {
    for (const peer of this.context.peers) this.context.send(peer, message);
  }
}
