// hidden: truthlab-hidden-7f3a
// Entries on disk form a chain that is never overwritten, and one save moves its head.
import type { Command, Entry, NodeId, RequestVote } from "@/exercises/raft-persistence/api.ts";

interface AppendEntries {
  type: "AppendEntries";
  term: number;
  leaderId: NodeId;
  prevLogIndex: number;
  prevLogTerm: number;
  entries: Entry[];
  leaderCommit: number;
}

type Message =
  | RequestVote
  | AppendEntries
  | { type: "RequestVoteReply"; term: number; voteGranted: boolean }
  | { type: "AppendEntriesReply"; term: number; success: boolean; upTo: number };

interface Context {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  random(): number;
  send(to: NodeId, message: Message): void;
  setTimer(name: string, delayMs: number): void;
  clearTimer(name: string): void;
  save(key: string, value: unknown): void;
  write(key: string, value: unknown): void;
  load(key: string): unknown;
  apply(index: number, command: unknown): void;
  reply(id: string, result: { ok: boolean }): void;
}

const PAGE_SIZE = 64;

interface Ballot {
  term: number;
  votedFor: NodeId | null;
}

interface Link {
  command: unknown;
  previousTerm: number;
}

export class RaftNode {
  private role: "follower" | "candidate" | "leader" = "follower";
  private term = 0;
  private votedFor: NodeId | null = null;
  private votes = new Set<NodeId>();
  private applied = 0;
  private readonly log: Entry[] = [];
  private readonly confirmed = new Map<NodeId, number>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    const ballot = this.context.load("ballot") as Ballot | undefined;
    this.term = ballot?.term ?? 0;
    this.votedFor = ballot?.votedFor ?? null;
    this.loadChain();
    this.applyUpTo((this.context.load("committed") as number | undefined) ?? 0);
    this.restartElectionTimer();
  }

  onCommand(command: Command): void {
    if (this.role !== "leader") return this.context.reply(command.id, { ok: false });
    // The next heartbeat takes it along.
    this.replaceTail(this.lastIndex(), [{ term: this.term, command }]);
  }

  onTimer(name: string): void {
    if (name === "election") this.campaign();
    else if (this.role === "leader") this.beat();
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.term) {
      this.term = message.term;
      this.votedFor = null;
      this.storeBallot();
      if (this.role === "leader") this.restartElectionTimer();
      this.role = "follower";
    }
    const isCurrent = message.term === this.term;
    switch (message.type) {
      case "RequestVote":
        return this.onRequestVote(from, message);
      case "RequestVoteReply":
        if (isCurrent && message.voteGranted && this.role === "candidate") this.addVote(from);
        return;
      case "AppendEntries":
        return this.onAppendEntries(from, message);
      case "AppendEntriesReply":
        if (isCurrent && message.success) this.onConfirmed(from, message.upTo);
        return;
    }
  }

  // ---- Elections ----

  private campaign(): void {
    this.role = "candidate";
    this.term++;
    this.votedFor = this.context.id;
    this.storeBallot();
    this.votes = new Set();
    this.restartElectionTimer();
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
    const last = this.lastIndex();
    const lead = request.lastLogTerm - this.termAt(last) || request.lastLogIndex - last;
    const voteGranted = request.term === this.term && (this.votedFor ?? from) === from && lead >= 0;
    if (voteGranted) {
      this.votedFor = from;
      this.storeBallot();
      this.restartElectionTimer();
    }
    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });
  }

  private addVote(voter: NodeId): void {
    this.votes.add(voter);
    if (!this.isMajority(this.votes.size)) return;
    this.role = "leader";
    this.context.clearTimer("election");
    this.takeOffice();
    this.beat();
  }

  private isMajority(count: number): boolean {
    return count * 2 > this.context.peers.length + 1;
  }

  private follow(): void {
    this.role = "follower";
    this.restartElectionTimer();
  }

  private restartElectionTimer(): void {
    this.context.setTimer("election", 200 + this.context.random() * 200);
  }

  // ---- The leader ----

  private beat(): void {
    this.context.setTimer("heartbeat", 50);
    for (const peer of this.context.peers) this.replicate(peer);
  }

  private takeOffice(): void {
    this.confirmed.clear();
    this.replaceTail(this.lastIndex(), [{ term: this.term, command: null }]);
  }

  /** Begins at index 1 in each term, so a follower never has to refuse. */
  private replicate(peer: NodeId): void {
    const after = this.confirmed.get(peer) ?? 0;
    this.context.send(peer, {
      type: "AppendEntries",
      term: this.term,
      leaderId: this.context.id,
      prevLogIndex: after,
      prevLogTerm: this.termAt(after),
      entries: this.log.slice(after, after + PAGE_SIZE),
      leaderCommit: this.applied,
    });
  }

  private onConfirmed(peer: NodeId, upTo: number): void {
    if (this.role !== "leader" || upTo <= (this.confirmed.get(peer) ?? 0)) return;
    this.confirmed.set(peer, upTo);
    for (let index = this.lastIndex(); index > this.applied; index--) {
      const holders = [...this.confirmed.values()].filter((mark) => mark >= index).length + 1;
      if (this.isMajority(holders) && this.termAt(index) === this.term) this.applyUpTo(index);
    }
    if (upTo < this.lastIndex()) this.replicate(peer);
  }

  // ---- The follower ----

  private onAppendEntries(from: NodeId, message: AppendEntries): void {
    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
    const isCurrent = message.term === this.term;
    if (isCurrent) this.follow();
    const fits = prevLogIndex <= this.lastIndex() && this.termAt(prevLogIndex) === prevLogTerm;
    const success = isCurrent && fits;
    // A refusal names the applied entries: every leader has them.
    const upTo = success ? prevLogIndex + entries.length : this.applied;
    if (success) {
      this.merge(prevLogIndex, entries);
      this.applyUpTo(Math.min(leaderCommit, upTo));
    }
    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, upTo });
  }

  private merge(after: number, entries: Entry[]): void {
    const known = entries.findIndex((entry, i) => this.termAt(after + i + 1) !== entry.term);
    if (known >= 0) this.replaceTail(after + known, entries.slice(known));
  }

  // ---- The disk ----

  private storeBallot(): void {
    this.context.save("ballot", { term: this.term, votedFor: this.votedFor });
  }

  private replaceTail(after: number, entries: Entry[]): void {
    this.log.length = after;
    for (const entry of entries) {
      const link: Link = { command: entry.command, previousTerm: this.termAt(this.lastIndex()) };
      this.log.push(entry);
      this.context.write(`link:${this.lastIndex()}:${entry.term}`, link);
    }
    const head = [this.lastIndex(), this.termAt(this.lastIndex())];
    this.context.save("head", head);
  }

  private loadChain(): void {
    let [index, term] = (this.context.load("head") as [number, number] | undefined) ?? [0, 0];
    for (; index > 0; index--) {
      const link = this.context.load(`link:${index}:${term}`) as Link;
      this.log.push({ term, command: link.command });
      term = link.previousTerm;
    }
    this.log.reverse();
  }

  // ---- The log ----

  private applyUpTo(index: number): void {
    if (index <= this.applied) return;
    while (this.applied < index) {
      const { term, command } = this.log[this.applied];
      this.context.apply(++this.applied, command);
      if (this.role === "leader" && term === this.term && command !== null) {
        this.context.reply((command as Command).id, { ok: true });
      }
    }
    // Only a hint: if it gets lost, the leader says it again.
    this.context.write("committed", this.applied);
  }

  private lastIndex(): number {
    return this.log.length;
  }

  private termAt(index: number): number {
    return this.log[index - 1]?.term ?? 0;
  }
}
