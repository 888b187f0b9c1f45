// hidden: truthlab-hidden-7f3a
// Each entry has its own key, and cached writes are synced only before a send or an apply.
import type {
  AppendEntries,
  Command,
  Entry,
  NodeId,
  RequestVote,
  RequestVoteReply,
} from "@/exercises/raft-persistence/api.ts";

interface AppendEntriesReply {
  type: "AppendEntriesReply";
  term: number;
  success: boolean;
  /** On success, the last confirmed index. Otherwise, the follower's last applied index. */
  index: number;
}

type Message =
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply;

interface Context {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  random(): number;
  send(to: NodeId, message: Message): void;
  setTimer(name: string, delayMs: number): void;
  clearTimer(name: string): void;
  write(key: string, value: unknown): void;
  sync(): void;
  load(key: string): unknown;
  apply(index: number, command: unknown): void;
  reply(id: string, result: { ok: boolean }): void;
}

interface Ballot {
  readonly term: number;
  readonly votedFor: NodeId | null;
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
  private log: Entry[] = [];
  private lastApplied = 0;
  private readonly progress = new Map<NodeId, Progress>();
  /** Commands that this node appended and has not answered yet, by index. */
  private readonly waiting = new Map<number, { id: string; term: number }>();
  /** Whether the disk's cache may hold writes that are not durable. */
  private needsSync = true;

  constructor(private readonly context: Context) {}

  onStart(): void {
    const ballot = this.context.load("ballot") as Ballot | undefined;
    this.term = ballot?.term ?? 0;
    this.votedFor = ballot?.votedFor ?? null;
    const length = (this.context.load("length") as number | undefined) ?? 0;
    for (let index = 1; index <= length; index++) {
      this.log.push(this.context.load(`entry:${index}`) as Entry);
    }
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
        return this.send(from, this.answerAppend(message));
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
      this.send(peer, {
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
    this.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });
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
    const entries = this.entriesAfter(prevLogIndex);
    this.send(peer, {
      type: "AppendEntries",
      term: this.term,
      leaderId: this.context.id,
      prevLogIndex,
      prevLogTerm: this.termAt(prevLogIndex),
      entries,
      leaderCommit: this.lastApplied,
    });
  }

  private onReply(from: NodeId, reply: AppendEntriesReply): void {
    const progress = this.progress.get(from);
    if (progress === undefined) return;
    if (!reply.success) {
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

  // ---- The log and the state machine ----

  private applyUpTo(index: number): void {
    if (index <= this.lastApplied) return;
    this.flush();
    for (const { term, command } of this.entriesAfter(this.lastApplied)) {
      if (this.lastApplied === index) break;
      this.lastApplied++;
      this.context.apply(this.lastApplied, command);
      const client = this.waiting.get(this.lastApplied);
      this.waiting.delete(this.lastApplied);
      if (client !== undefined) this.context.reply(client.id, { ok: client.term === term });
    }
  }

  private lastIndex(): number {
    return this.log.length;
  }

  private termAt(index: number): number {
    return this.log[index - 1]?.term ?? 0;
  }

  private has(index: number, term: number): boolean {
    return index <= this.lastIndex() && this.termAt(index) === term;
  }

  private entriesAfter(index: number): Entry[] {
    return this.log.slice(index);
  }

  // ---- The disk ----

  private setBallot(term: number, votedFor: NodeId | null): void {
    this.term = term;
    this.votedFor = votedFor;
    this.write("ballot", { term, votedFor });
  }

  private replaceAfter(index: number, entries: readonly Entry[]): void {
    if (index < this.log.length) this.write("length", index);
    this.log = [...this.log.slice(0, index), ...entries];
    entries.forEach((entry, offset) => this.write(`entry:${index + offset + 1}`, entry));
    this.write("length", this.log.length);
  }

  private write(key: string, value: unknown): void {
    this.context.write(key, value);
    this.needsSync = true;
  }

  private flush(): void {
    if (this.needsSync) this.context.sync();
    this.needsSync = false;
  }

  private send(to: NodeId, message: Message): void {
    this.flush();
    this.context.send(to, message);
  }
}
