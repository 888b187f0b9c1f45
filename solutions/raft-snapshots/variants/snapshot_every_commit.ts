// hidden: truthlab-hidden-7f3a
// Every commit is folded into the snapshot at once, so the log never holds an applied entry.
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
  /** On success, the last confirmed index. Otherwise, the follower's last applied index. */
  index: number;
}

type Message =
  | InstallSnapshot
  | InstallSnapshotReply
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply;

interface Snapshot {
  readonly index: number;
  readonly term: number;
  readonly data: unknown;
}

interface Saved {
  readonly term: number;
  readonly votedFor: NodeId | null;
  readonly snapshot: Snapshot;
  readonly log: Entry[];
}

interface Progress {
  /** The last index that the follower has confirmed. */
  matched: number;
  /** The `prevLogIndex` of the next message. */
  cursor: number;
}

const HEARTBEAT_MS = 60;

export class RaftNode {
  private role: "follower" | "candidate" | "leader" = "follower";
  private term = 0;
  private votedFor: NodeId | null = null;
  private votes = new Set<NodeId>();
  private snapshot: Snapshot = { index: 0, term: 0, data: null };
  /** The entries after the snapshot. */
  private log: Entry[] = [];
  private lastApplied = 0;
  private readonly progress = new Map<NodeId, Progress>();
  /** Commands that this node appended and has not answered yet, by index. */
  private readonly waiting = new Map<number, { id: string; term: number }>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    const saved = this.context.load("state") as Saved | undefined;
    if (saved !== undefined) {
      this.term = saved.term;
      this.votedFor = saved.votedFor;
      this.snapshot = saved.snapshot;
      this.log = saved.log;
    }
    if (this.snapshot.index > 0) this.restoreSnapshot();
    this.resetElectionTimer();
  }

  onTimer(name: string): void {
    if (name === "election") this.campaign();
    else if (this.role === "leader") this.replicateToAll();
  }

  onCommand(command: Command): void {
    if (this.role !== "leader") return this.context.reply(command.id, { ok: false });
    this.replaceAfter(this.lastIndex(), [{ term: this.term, command }]);
    this.waiting.set(this.lastIndex(), { id: command.id, term: this.term });
    this.replicateToAll();
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.term) {
      this.setBallot(message.term, null);
      if (this.role === "leader") this.resetElectionTimer();
      this.role = "follower";
    }
    switch (message.type) {
      case "RequestVote":
        return this.onRequestVote(from, message);
      case "RequestVoteReply":
        if (message.term === this.term && message.voteGranted) this.addVote(from);
        return;
      case "AppendEntries":
        return this.context.send(from, this.answerAppend(message));
      case "InstallSnapshot":
        return this.context.send(from, this.answerSnapshot(message));
      case "InstallSnapshotReply":
      case "AppendEntriesReply":
        if (message.term === this.term && this.role === "leader") this.onReply(from, message);
    }
  }

  // ---- Elections ----

  private campaign(): void {
    this.role = "candidate";
    this.setBallot(this.term + 1, this.context.id);
    this.votes = new Set();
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
    this.addVote(this.context.id);
  }

  private onRequestVote(from: NodeId, request: RequestVote): void {
    const termLead = request.lastLogTerm - this.termAt(this.lastIndex());
    const isUpToDate = termLead > 0 || (termLead === 0 && request.lastLogIndex >= this.lastIndex());
    const isFree = (this.votedFor ?? from) === from;
    const voteGranted = request.term === this.term && isFree && isUpToDate;
    if (voteGranted) {
      this.setBallot(this.term, from);
      this.resetElectionTimer();
    }
    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });
  }

  private addVote(voter: NodeId): void {
    if (this.role !== "candidate") return;
    this.votes.add(voter);
    if (this.votes.size < this.majority()) return;
    this.role = "leader";
    this.context.clearTimer("election");
    for (const peer of this.context.peers) {
      this.progress.set(peer, { matched: 0, cursor: this.lastIndex() });
    }
    this.replaceAfter(this.lastIndex(), [{ term: this.term, command: null }]);
    this.replicateToAll();
  }

  private majority(): number {
    return Math.floor((this.context.peers.length + 1) / 2) + 1;
  }

  private resetElectionTimer(): void {
    this.context.setTimer("election", 180 + this.context.random() * 180);
  }

  // ---- The leader ----

  private replicateToAll(): void {
    this.context.setTimer("heartbeat", HEARTBEAT_MS);
    for (const [peer, progress] of this.progress) this.replicate(peer, progress);
    this.advanceCommit();
  }

  private replicate(peer: NodeId, progress: Progress): void {
    const prevLogIndex = progress.cursor;
    if (prevLogIndex < this.snapshot.index) {
      return this.context.send(peer, {
        type: "InstallSnapshot",
        term: this.term,
        leaderId: this.context.id,
        lastIncludedIndex: this.snapshot.index,
        lastIncludedTerm: this.snapshot.term,
        data: this.snapshot.data,
      });
    }
    const entries = this.entriesAfter(prevLogIndex);
    this.context.send(peer, {
      type: "AppendEntries",
      term: this.term,
      leaderId: this.context.id,
      prevLogIndex,
      prevLogTerm: this.termAt(prevLogIndex),
      entries,
      leaderCommit: this.lastApplied,
    });
  }

  private onReply(from: NodeId, reply: AppendEntriesReply | InstallSnapshotReply): void {
    const progress = this.progress.get(from);
    if (progress === undefined) return;
    if (reply.type === "AppendEntriesReply" && !reply.success) {
      progress.cursor = Math.max(progress.matched, reply.index);
      return this.replicate(from, progress);
    }
    progress.matched = Math.max(progress.matched, reply.index);
    progress.cursor = Math.max(progress.cursor, progress.matched);
    this.advanceCommit();
  }

  private advanceCommit(): void {
    const matches = [this.lastIndex(), ...[...this.progress.values()].map((one) => one.matched)];
    const index = matches.sort((one, other) => one - other)[matches.length - this.majority()];
    if (this.termAt(index) === this.term) this.applyUpTo(index);
  }

  // ---- The follower ----

  private answerAppend(request: AppendEntries): AppendEntriesReply {
    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
    const reply = { type: "AppendEntriesReply", term: this.term } as const;
    if (request.term < this.term) return { ...reply, success: false, index: this.lastApplied };
    this.role = "follower";
    this.resetElectionTimer();
    if (!this.has(prevLogIndex, prevLogTerm)) {
      return { ...reply, success: false, index: this.lastApplied };
    }
    const known = entries.findIndex(({ term }, at) => !this.has(prevLogIndex + at + 1, term));
    if (known >= 0) this.replaceAfter(prevLogIndex + known, entries.slice(known));
    const confirmed = prevLogIndex + entries.length;
    this.applyUpTo(Math.min(leaderCommit, confirmed));
    return { ...reply, success: true, index: confirmed };
  }

  private answerSnapshot(request: InstallSnapshot): InstallSnapshotReply {
    const { lastIncludedIndex: index, lastIncludedTerm: term, data } = request;
    const reply = { type: "InstallSnapshotReply", term: this.term } as const;
    if (request.term < this.term) return { ...reply, index: 0 };
    this.role = "follower";
    this.resetElectionTimer();
    if (index > this.lastApplied) {
      this.adoptSnapshot({ index, term, data });
      this.restoreSnapshot();
    }
    return { ...reply, index };
  }

  // ---- The log and the state machine ----

  private applyUpTo(index: number): void {
    if (index <= this.lastApplied) return;
    for (const { term, command } of this.entriesAfter(this.lastApplied)) {
      if (this.lastApplied === index) break;
      this.lastApplied++;
      this.context.apply(this.lastApplied, command);
      const client = this.waiting.get(this.lastApplied);
      this.waiting.delete(this.lastApplied);
      if (client !== undefined) this.context.reply(client.id, { ok: client.term === term });
    }
    this.adoptSnapshot({ index, term: this.termAt(index), data: this.context.snapshot() });
  }

  private lastIndex(): number {
    return this.snapshot.index + this.log.length;
  }

  private termAt(index: number): number {
    if (index === this.snapshot.index) return this.snapshot.term;
    return this.log[index - this.snapshot.index - 1]?.term ?? 0;
  }

  private has(index: number, term: number): boolean {
    // Entries inside the snapshot are committed, so the current leader has the same ones.
    if (index < this.snapshot.index) return true;
    return index <= this.lastIndex() && this.termAt(index) === term;
  }

  private entriesAfter(index: number): Entry[] {
    return this.log.slice(index - this.snapshot.index);
  }

  // ---- The disk ----

  private setBallot(term: number, votedFor: NodeId | null): void {
    this.term = term;
    this.votedFor = votedFor;
    this.persist();
  }

  private replaceAfter(index: number, entries: readonly Entry[]): void {
    this.log = [...this.log.slice(0, index - this.snapshot.index), ...entries];
    this.persist();
  }

  private adoptSnapshot(snapshot: Snapshot): void {
    this.log = this.has(snapshot.index, snapshot.term) ? this.entriesAfter(snapshot.index) : [];
    this.snapshot = snapshot;
    this.persist();
  }

  private restoreSnapshot(): void {
    this.context.restore(this.snapshot.index, this.snapshot.data);
    this.lastApplied = this.snapshot.index;
  }

  private persist(): void {
    const { term, votedFor, snapshot, log } = this;
    this.context.save("state", { term, votedFor, snapshot, log });
  }
}
