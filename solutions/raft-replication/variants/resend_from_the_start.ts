// hidden: truthlab-hidden-7f3a
// A new leader sends its log again from index 1, so it never has to search for a match.
import type {
  Command,
  Context,
  Entry,
  NodeId,
  RequestVote,
} from "@/exercises/raft-replication/api.ts";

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

const PAGE_SIZE = 64;

export class RaftNode {
  private role: "follower" | "candidate" | "leader" = "follower";
  private term = 0;
  private votedFor: NodeId | null = null;
  private votes = new Set<NodeId>();
  private applied = 0;
  private readonly log: Entry[] = [];
  private readonly confirmed = new Map<NodeId, number>();
  /** The log holds only bodies. This says who waits for the entry at an index. */
  private readonly waiting = new Map<number, { id: string; term: number }>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.restartElectionTimer();
  }

  onCommand(command: Command): void {
    if (this.role !== "leader") return this.context.reply(command.id, { ok: false });
    // The next heartbeat takes it along.
    this.log.push({ term: this.term, command: command.body });
    this.waiting.set(this.lastIndex(), { id: command.id, term: this.term });
  }

  onTimer(name: string): void {
    if (name === "election") this.campaign();
    else if (this.role === "leader") this.beat();
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.term) {
      this.term = message.term;
      this.votedFor = null;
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
  }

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
    if (known >= 0) this.log.splice(after + known, Infinity, ...entries.slice(known));
  }

  // ---- The log ----

  private applyUpTo(index: number): void {
    while (this.applied < index) {
      const { term, command } = this.log[this.applied++];
      if (command !== null) this.context.apply(this.applied, command);
      const client = this.waiting.get(this.applied);
      if (client !== undefined) this.context.reply(client.id, { ok: client.term === term });
      this.waiting.delete(this.applied);
    }
  }

  private lastIndex(): number {
    return this.log.length;
  }

  private termAt(index: number): number {
    return this.log[index - 1]?.term ?? 0;
  }
}
