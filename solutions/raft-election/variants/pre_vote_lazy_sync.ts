// hidden: truthlab-hidden-7f3a
// A node polls its peers before it campaigns, and syncs its disk only just before it sends.
import type {
  AppendEntries,
  AppendEntriesReply,
  Context,
  Entry,
  NodeId,
  RequestVote,
  RequestVoteReply,
} from "@/exercises/raft-election/api.ts";

/** Asks whether the sender could win the term after `term`. */
interface PreVote {
  type: "PreVote";
  term: number;
  lastLogIndex: number;
  lastLogTerm: number;
}

interface PreVoteReply {
  type: "PreVoteReply";
  term: number;
  voteGranted: boolean;
}

type Message =
  | PreVote
  | PreVoteReply
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply;

interface Ballot {
  readonly term: number;
  readonly votedFor: NodeId | null;
}

const HEARTBEAT_MS = 70;

export class RaftNode {
  private role: "follower" | "polling" | "candidate" | "leader" = "follower";
  private ballot: Ballot;
  private supporters = new Set<NodeId>();
  /** True at the start, since the cache may hold writes from before a crash. */
  private needsSync = true;

  constructor(private readonly context: Context, private readonly log: readonly Entry[]) {
    this.ballot = (context.load("ballot") as Ballot | undefined) ?? { term: 0, votedFor: null };
  }

  private get logEnd(): { lastLogIndex: number; lastLogTerm: number } {
    return { lastLogIndex: this.log.length, lastLogTerm: this.log.at(-1)?.term ?? 0 };
  }

  onStart(): void {
    this.resetElectionTimer();
  }

  onTimer(name: string): void {
    if (name === "election") this.poll();
    else if (this.role === "leader") this.sendHeartbeats();
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.ballot.term) {
      this.setBallot({ term: message.term, votedFor: null });
      if (this.role === "leader") this.resetElectionTimer();
      this.role = "follower";
    }
    const { term, votedFor } = this.ballot;
    const isCurrent = message.term === term;
    switch (message.type) {
      case "PreVote": {
        const voteGranted = isCurrent && this.role !== "leader" && this.isUpToDate(message);
        return this.send(from, { type: "PreVoteReply", term, voteGranted });
      }
      case "PreVoteReply":
        if (isCurrent && message.voteGranted && this.role === "polling") this.addSupporter(from);
        return;
      case "RequestVote": {
        const voteGranted = isCurrent && (votedFor ?? from) === from && this.isUpToDate(message);
        if (voteGranted) {
          this.setBallot({ term, votedFor: from });
          this.follow();
        }
        return this.send(from, { type: "RequestVoteReply", term, voteGranted });
      }
      case "RequestVoteReply":
        if (isCurrent && message.voteGranted && this.role === "candidate") this.addSupporter(from);
        return;
      case "AppendEntries":
        if (isCurrent) this.follow();
        return this.send(from, { type: "AppendEntriesReply", term, success: isCurrent });
    }
  }

  private follow(): void {
    this.role = "follower";
    this.resetElectionTimer();
  }

  private poll(): void {
    this.role = "polling";
    this.canvass({ type: "PreVote", term: this.ballot.term, ...this.logEnd });
  }

  private campaign(): void {
    const term = this.ballot.term + 1;
    this.role = "candidate";
    this.setBallot({ term, votedFor: this.context.id });
    this.canvass({ type: "RequestVote", term, candidateId: this.context.id, ...this.logEnd });
  }

  private canvass(request: PreVote | RequestVote): void {
    this.supporters = new Set();
    this.resetElectionTimer();
    for (const peer of this.context.peers) this.send(peer, request);
    this.addSupporter(this.context.id);
  }

  private addSupporter(node: NodeId): void {
    this.supporters.add(node);
    if (this.supporters.size * 2 <= this.context.peers.length + 1) return;
    if (this.role === "polling") return this.campaign();
    this.role = "leader";
    this.context.clearTimer("election");
    this.sendHeartbeats();
  }

  private sendHeartbeats(): void {
    this.context.setTimer("heartbeat", HEARTBEAT_MS);
    for (const peer of this.context.peers) {
      this.send(peer, {
        type: "AppendEntries",
        term: this.ballot.term,
        leaderId: this.context.id,
        prevLogIndex: this.logEnd.lastLogIndex,
        prevLogTerm: this.logEnd.lastLogTerm,
        entries: [],
        leaderCommit: 0,
      });
    }
  }

  private setBallot(ballot: Ballot): void {
    this.needsSync = true;
    this.ballot = ballot;
    this.context.write("ballot", ballot);
  }

  private send(to: NodeId, message: Message): void {
    if (this.needsSync) this.context.sync();
    this.needsSync = false;
    this.context.send(to, message);
  }

  private isUpToDate(request: PreVote | RequestVote): boolean {
    const termLead = request.lastLogTerm - this.logEnd.lastLogTerm;
    return termLead > 0 || (termLead === 0 && request.lastLogIndex >= this.logEnd.lastLogIndex);
  }

  private resetElectionTimer(): void {
    this.context.setTimer("election", 200 + this.context.random() * 200);
  }
}
