// hidden: truthlab-hidden-7f3a
// A node polls the others before each election, and a leader that hears nobody resigns.
import type {
  AppendEntries,
  Context,
  Entry,
  NodeId,
  RequestVote,
  RequestVoteReply,
} from "@/exercises/raft-election/api.ts";

type Message =
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | { type: "AppendEntriesReply"; term: number; success: boolean }
  | { type: "Poll"; term: number; lastLogIndex: number; lastLogTerm: number }
  | { type: "PollReply"; term: number; wouldVote: boolean };

interface Ballot {
  readonly term: number;
  readonly votedFor: NodeId | null;
}

const HEARTBEAT_MS = 60;
const ELECTION_MS = 220;
const QUORUM_CHECK_MS = 2000;

export class RaftNode {
  private role: "follower" | "polling" | "candidate" | "leader" = "follower";
  private ballot: Ballot;
  /** Nodes that support the current poll or election, or have answered this leader lately. */
  private supporters = new Set<NodeId>();

  constructor(private readonly context: Context, private readonly log: readonly Entry[]) {
    this.ballot = (context.load("ballot") as Ballot | undefined) ?? { term: 0, votedFor: null };
  }

  onStart(): void {
    this.enter("follower");
  }

  onTimer(name: string): void {
    if (name === "election") this.poll();
    else if (this.role !== "leader") return;
    else if (name === "heartbeat") this.sendHeartbeats();
    else if (this.hasMajority()) this.startQuorumCheck();
    else this.enter("follower");
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.ballot.term) {
      this.record({ term: message.term, votedFor: null });
      if (this.role !== "follower") this.enter("follower");
    }
    const { term, votedFor } = this.ballot;
    const isCurrent = message.term === term;
    switch (message.type) {
      case "Poll": {
        const wouldVote = isCurrent && this.role !== "leader" && this.isUpToDate(message);
        return this.context.send(from, { type: "PollReply", term, wouldVote });
      }
      case "PollReply":
        if (!isCurrent || !message.wouldVote || this.role !== "polling") return;
        this.supporters.add(from);
        if (this.hasMajority()) this.campaign();
        return;
      case "RequestVote": {
        const voteGranted = isCurrent && (votedFor ?? from) === from && this.isUpToDate(message);
        if (voteGranted) {
          this.record({ term, votedFor: from });
          this.enter("follower");
        }
        return this.context.send(from, { type: "RequestVoteReply", term, voteGranted });
      }
      case "RequestVoteReply":
        if (!isCurrent || !message.voteGranted || this.role !== "candidate") return;
        this.supporters.add(from);
        if (this.hasMajority()) this.lead();
        return;
      case "AppendEntries":
        if (isCurrent) this.enter("follower");
        return this.context.send(from, { type: "AppendEntriesReply", term, success: isCurrent });
      case "AppendEntriesReply":
        if (isCurrent && this.role === "leader") this.supporters.add(from);
    }
  }

  private enter(role: "follower" | "polling" | "candidate"): void {
    this.role = role;
    this.supporters = new Set([this.context.id]);
    this.context.setTimer("election", ELECTION_MS * (1 + this.context.random()));
  }

  private poll(): void {
    this.enter("polling");
    this.broadcast({ type: "Poll", term: this.ballot.term, ...this.endOfLog() });
    if (this.hasMajority()) this.campaign();
  }

  private campaign(): void {
    const term = this.ballot.term + 1;
    const candidateId = this.context.id;
    this.record({ term, votedFor: candidateId });
    this.enter("candidate");
    this.broadcast({ type: "RequestVote", term, candidateId, ...this.endOfLog() });
    if (this.hasMajority()) this.lead();
  }

  private lead(): void {
    this.role = "leader";
    this.context.clearTimer("election");
    this.startQuorumCheck();
    this.sendHeartbeats();
  }

  private startQuorumCheck(): void {
    this.supporters = new Set([this.context.id]);
    this.context.setTimer("quorum", QUORUM_CHECK_MS);
  }

  private sendHeartbeats(): void {
    const { lastLogIndex, lastLogTerm } = this.endOfLog();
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

  private endOfLog(): { lastLogIndex: number; lastLogTerm: number } {
    return { lastLogIndex: this.log.length, lastLogTerm: this.log.at(-1)?.term ?? 0 };
  }

  private isUpToDate(other: { lastLogIndex: number; lastLogTerm: number }): boolean {
    const own = this.endOfLog();
    return (other.lastLogTerm - own.lastLogTerm || other.lastLogIndex - own.lastLogIndex) >= 0;
  }

  private hasMajority(): boolean {
    return this.supporters.size * 2 > this.context.peers.length + 1;
  }

  private record(ballot: Ballot): void {
    this.ballot = ballot;
    this.context.save("ballot", ballot);
  }

  private broadcast(message: Message): void {
    for (const peer of this.context.peers) this.context.send(peer, message);
  }
}
