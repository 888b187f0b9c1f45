// hidden: truthlab-hidden-7f3a
// The leader finds by binary search where a log agrees, and sends entries only on a timer.
import type {
  AppendEntries,
  Command,
  Context,
  Entry,
  NodeId,
  RequestVote,
  RequestVoteReply,
} from "@/exercises/raft-replication/api.ts";

interface AppendEntriesReply {
  type: "AppendEntriesReply";
  term: number;
  success: boolean;
  /** On success, the last entry that agrees. Otherwise, the one that was refused. */
  index: number;
}

type Message = RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply;

/** The follower's log agrees up to `match`, and did not agree at `mismatch`. */
interface Progress {
  match: number;
  mismatch: number;
}

const HEARTBEAT_MS = 45;

export class RaftNode {
  private role: "follower" | "candidate" | "leader" = "follower";
  private term = 0;
  private votedFor: NodeId | null = null;
  private votes = new Set<NodeId>();
  private log: Entry[] = [];
  private applied = 0;
  private followers = new Map<NodeId, Progress>();
  /** The clients that wait, by the index of their entry. */
  private waiting = new Map<number, { id: string; term: number }>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.resetElectionTimer();
  }

  onTimer(name: string): void {
    if (name === "election") this.campaign();
    else if (this.role === "leader") this.heartbeat();
  }

  onCommand(command: Command): void {
    if (this.role !== "leader") return this.context.reply(command.id, { ok: false });
    this.log.push({ term: this.term, command: command.body });
    this.waiting.set(this.lastIndex(), { id: command.id, term: this.term });
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.term) {
      if (this.role === "leader") this.resetElectionTimer();
      this.role = "follower";
      this.term = message.term;
      this.votedFor = null;
    }
    const isCurrent = message.term === this.term;
    switch (message.type) {
      case "RequestVote":
        return this.onRequestVote(from, message);
      case "RequestVoteReply":
        if (isCurrent && this.role === "candidate" && message.voteGranted) this.countVote(from);
        return;
      case "AppendEntries":
        if (isCurrent) this.follow();
        return this.onAppendEntries(from, message);
      case "AppendEntriesReply":
        if (isCurrent && this.role === "leader") this.onAppendReply(from, message);
        return;
    }
  }

  // ---- Elections ----

  private campaign(): void {
    this.role = "candidate";
    this.term += 1;
    this.votedFor = this.context.id;
    this.votes.clear();
    this.resetElectionTimer();
    for (const peer of this.context.peers) {
      this.context.send(peer, {
        type: "RequestVote",
        term: this.term,
        candidateId: this.context.id,
        lastLogIndex: this.lastIndex(),
        lastLogTerm: this.termAt(this.lastIndex()),
      });
    }
    this.countVote(this.context.id);
  }

  private onRequestVote(from: NodeId, request: RequestVote): void {
    const last = this.lastIndex();
    const lead = request.lastLogTerm - this.termAt(last) || request.lastLogIndex - last;
    const voteGranted = request.term === this.term && (this.votedFor ?? from) === from && lead >= 0;
    if (voteGranted) {
      this.votedFor = from;
      this.resetElectionTimer();
    }
    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });
  }

  private countVote(voter: NodeId): void {
    this.votes.add(voter);
    if (this.votes.size * 2 <= this.context.peers.length + 1) return;
    this.role = "leader";
    this.context.clearTimer("election");
    this.lead();
  }

  private follow(): void {
    this.role = "follower";
    this.resetElectionTimer();
  }

  private resetElectionTimer(): void {
    this.context.setTimer("election", 250 + this.context.random() * 300);
  }

  // ---- The leader ----

  private lead(): void {
    for (const peer of this.context.peers) {
      this.followers.set(peer, { match: 0, mismatch: this.lastIndex() + 1 });
    }
    this.heartbeat();
  }

  private heartbeat(): void {
    this.context.setTimer("heartbeat", HEARTBEAT_MS);
    for (const [peer, follower] of this.followers) this.replicate(peer, follower);
  }

  private replicate(peer: NodeId, { match, mismatch }: Progress): void {
    const isSearching = mismatch > match + 1;
    const prevLogIndex = isSearching ? Math.ceil((match + mismatch) / 2) : match;
    this.context.send(peer, {
      type: "AppendEntries",
      term: this.term,
      leaderId: this.context.id,
      prevLogIndex,
      prevLogTerm: this.termAt(prevLogIndex),
      entries: isSearching ? [] : this.log.slice(match),
      leaderCommit: this.applied,
    });
  }

  private onAppendReply(peer: NodeId, reply: AppendEntriesReply): void {
    const follower = this.followers.get(peer);
    if (follower === undefined) return;
    const gap = follower.mismatch - follower.match;
    if (reply.success) follower.match = Math.max(follower.match, reply.index);
    else follower.mismatch = Math.min(follower.mismatch, reply.index);
    this.advanceCommit();
    if (gap > 1 && follower.mismatch - follower.match < gap) this.replicate(peer, follower);
  }

  private advanceCommit(): void {
    const matches = [...this.followers.values()].map((follower) => follower.match);
    const sorted = [this.lastIndex(), ...matches].sort((one, other) => other - one);
    const index = sorted[Math.floor(sorted.length / 2)];
    if (this.termAt(index) === this.term) this.applyUpTo(index);
  }

  // ---- The follower ----

  private onAppendEntries(leader: NodeId, request: AppendEntries): void {
    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
    const fits = prevLogIndex <= this.lastIndex() && this.termAt(prevLogIndex) === prevLogTerm;
    if (request.term < this.term || !fits) return this.answer(leader, false, prevLogIndex);
    let index = prevLogIndex;
    for (const entry of entries) {
      index += 1;
      if (this.termAt(index) !== entry.term) this.log.splice(index - 1, Infinity, entry);
    }
    this.applyUpTo(Math.min(leaderCommit, index));
    this.answer(leader, true, index);
  }

  private answer(leader: NodeId, success: boolean, index: number): void {
    this.context.send(leader, { type: "AppendEntriesReply", term: this.term, success, index });
  }

  // ---- The log ----

  private applyUpTo(index: number): void {
    while (this.applied < index) {
      const entry = this.log[this.applied];
      this.applied += 1;
      this.context.apply(this.applied, entry.command);
      const client = this.waiting.get(this.applied);
      this.waiting.delete(this.applied);
      if (client !== undefined) this.context.reply(client.id, { ok: client.term === entry.term });
    }
  }

  private lastIndex(): number {
    return this.log.length;
  }

  private termAt(index: number): number {
    return this.log[index - 1]?.term ?? 0;
  }
}
