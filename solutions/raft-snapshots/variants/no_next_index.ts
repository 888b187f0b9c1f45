// hidden: truthlab-hidden-7f3a
// Applied entries go at once; the leader sends its whole log, and its snapshot if refused.
import type {
  AppendEntries,
  Command,
  Context,
  Entry,
  InstallSnapshot,
  InstallSnapshotReply,
  NodeId,
  RequestVote,
  RequestVoteReply,
} from "@/exercises/raft-snapshots/api.ts";

interface AppendEntriesReply {
  type: "AppendEntriesReply";
  term: number;
  success: boolean;
  /** On success, the last entry that agrees. */
  index: number;
}

type Message =
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply
  | InstallSnapshot
  | InstallSnapshotReply;

interface Snapshot {
  readonly index: number;
  readonly term: number;
  readonly state: unknown;
}

interface Saved {
  term: number;
  votedFor: NodeId | null;
  snapshot: Snapshot;
  log: Entry[];
}

const HEARTBEAT_MS = 50;

export class RaftNode {
  private role: "follower" | "candidate" | "leader" = "follower";
  private term = 0;
  private votedFor: NodeId | null = null;
  private votes = new Set<NodeId>();
  private snapshot: Snapshot = { index: 0, term: 0, state: null };
  /** The entries after the snapshot. */
  private log: Entry[] = [];
  private applied = 0;
  private followers = new Map<NodeId, { match: number }>();
  private waiting = new Set<string>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    const saved = this.context.load("node") as Saved | undefined;
    if (saved !== undefined) {
      this.term = saved.term;
      this.votedFor = saved.votedFor;
      this.snapshot = saved.snapshot;
      this.log = saved.log;
      this.applied = saved.snapshot.index;
    }
    if (this.applied > 0) this.context.restore(this.applied, this.snapshot.state);
    this.resetElectionTimer();
  }

  onTimer(name: string): void {
    if (name === "election") this.campaign();
    else if (this.role === "leader") this.heartbeat();
  }

  onCommand(command: Command): void {
    if (this.role !== "leader") return this.context.reply(command.id, { ok: false });
    this.log.push({ term: this.term, command });
    this.persist();
    this.waiting.add(command.id);
    if (this.log.length === 1) this.heartbeat();
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.term) {
      if (this.role === "leader") this.resetElectionTimer();
      this.role = "follower";
      this.term = message.term;
      this.votedFor = null;
      this.persist();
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
      case "InstallSnapshot":
        if (isCurrent) this.follow();
        return this.onInstallSnapshot(from, message);
      case "InstallSnapshotReply":
        if (isCurrent && this.role === "leader") this.onConfirmed(from, message.index);
        return;
    }
  }

  // ---- Elections ----

  private campaign(): void {
    this.role = "candidate";
    this.term += 1;
    this.votedFor = this.context.id;
    this.persist();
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
      this.persist();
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
    this.context.setTimer("election", 200 + this.context.random() * 200);
  }

  // ---- The leader ----

  private lead(): void {
    for (const peer of this.context.peers) this.followers.set(peer, { match: 0 });
    this.heartbeat();
  }

  private heartbeat(): void {
    this.context.setTimer("heartbeat", HEARTBEAT_MS);
    for (const peer of this.context.peers) this.sendLog(peer);
  }

  private sendLog(peer: NodeId): void {
    this.context.send(peer, {
      type: "AppendEntries",
      term: this.term,
      leaderId: this.context.id,
      prevLogIndex: this.snapshot.index,
      prevLogTerm: this.termAt(this.snapshot.index),
      entries: this.log,
      leaderCommit: this.applied,
    });
  }

  private sendSnapshot(peer: NodeId): void {
    this.context.send(peer, {
      type: "InstallSnapshot",
      term: this.term,
      leaderId: this.context.id,
      lastIncludedIndex: this.snapshot.index,
      lastIncludedTerm: this.snapshot.term,
      data: this.snapshot.state,
    });
  }

  private onAppendReply(peer: NodeId, reply: AppendEntriesReply): void {
    if (reply.success) this.onConfirmed(peer, reply.index);
    else if (this.snapshot.index > 0) this.sendSnapshot(peer);
  }

  private onConfirmed(peer: NodeId, index: number): void {
    const follower = this.followers.get(peer);
    if (follower === undefined || index <= follower.match) return;
    follower.match = index;
    this.advanceCommit();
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
    const fits = prevLogIndex <= this.snapshot.index || this.termAt(prevLogIndex) === prevLogTerm;
    if (request.term < this.term || !fits) return this.answer(leader, false, 0);
    const confirmed = prevLogIndex + entries.length;
    if (confirmed < this.snapshot.index) return this.answer(leader, true, confirmed);
    const firstNew = entries.findIndex((entry, offset) => {
      const index = prevLogIndex + offset + 1;
      return index > this.snapshot.index && this.termAt(index) !== entry.term;
    });
    if (firstNew >= 0) {
      const kept = this.log.slice(0, prevLogIndex + firstNew - this.snapshot.index);
      this.log = [...kept, ...entries.slice(firstNew)];
      this.persist();
    }
    this.applyUpTo(Math.min(leaderCommit, confirmed));
    this.answer(leader, true, confirmed);
  }

  private answer(leader: NodeId, success: boolean, index: number): void {
    this.context.send(leader, { type: "AppendEntriesReply", term: this.term, success, index });
  }

  private onInstallSnapshot(leader: NodeId, request: InstallSnapshot): void {
    const { lastIncludedIndex, lastIncludedTerm, data } = request;
    const isCurrent = request.term === this.term;
    if (isCurrent && lastIncludedIndex > this.applied) {
      this.install({ index: lastIncludedIndex, term: lastIncludedTerm, state: data });
    }
    const index = isCurrent ? lastIncludedIndex : 0;
    this.context.send(leader, { type: "InstallSnapshotReply", term: this.term, index });
  }

  private install(snapshot: Snapshot): void {
    this.adopt(snapshot);
    this.context.restore(snapshot.index, snapshot.state);
    this.applied = snapshot.index;
  }

  // ---- The log ----

  private applyUpTo(index: number): void {
    while (this.applied < index) {
      const command = this.log[this.applied - this.snapshot.index].command as Command | null;
      this.applied += 1;
      this.context.apply(this.applied, command);
      if (command !== null && this.waiting.delete(command.id)) {
        this.context.reply(command.id, { ok: true });
      }
    }
    if (this.applied === this.snapshot.index) return;
    const term = this.termAt(this.applied);
    this.adopt({ index: this.applied, term, state: this.context.snapshot() });
  }

  private adopt(snapshot: Snapshot): void {
    const agrees = this.termAt(snapshot.index) === snapshot.term;
    this.log = agrees ? this.log.slice(snapshot.index - this.snapshot.index) : [];
    this.snapshot = snapshot;
    this.persist();
  }

  private persist(): void {
    const { term, votedFor, snapshot, log } = this;
    this.context.save("node", { term, votedFor, snapshot, log });
  }

  private lastIndex(): number {
    return this.snapshot.index + this.log.length;
  }

  private termAt(index: number): number {
    if (index === this.snapshot.index) return this.snapshot.term;
    return this.log[index - this.snapshot.index - 1]?.term ?? 0;
  }
}
