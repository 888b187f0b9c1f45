// hidden: truthlab-hidden-7f3a
// A timer compacts all applied entries shortly after the first, and answers carry tickets.
import type {
  AppendEntries,
  Command,
  Context,
  Entry,
  InstallSnapshot,
  NodeId,
  RequestVote,
  RequestVoteReply,
} from "@/exercises/raft-snapshots/api.ts";

/** A number that the leader gives each request. The follower returns it. */
interface Ticketed {
  ticket?: number;
}

interface Snapshot {
  readonly index: number;
  readonly term: number;
  readonly data: unknown;
}

interface Answer extends Ticketed {
  type: "AppendEntriesReply" | "InstallSnapshotReply";
  term: number;
  success: boolean;
}

type Message =
  | RequestVote
  | RequestVoteReply
  | (AppendEntries & Ticketed)
  | (InstallSnapshot & Ticketed)
  | Answer;

interface Saved {
  readonly term: number;
  readonly votedFor: NodeId | null;
  readonly snapshot: Snapshot;
  readonly log: Entry[];
}

interface Follower {
  /** The index after which the next request begins. */
  after: number;
  confirmed: number;
  /** How far to go back at the next refusal. Doubles each time. */
  stride: number;
  /** The ranges of the latest requests, by ticket. */
  readonly requests: Map<number, { after: number; through: number }>;
}

const HEARTBEAT_MS = 45;
const ELECTION_MS = 200;
const COMPACTION_DELAY_MS = 40;
const REMEMBERED_REQUESTS = 200;

export class RaftNode {
  private role: "follower" | "candidate" | "leader" = "follower";
  private term = 0;
  private votedFor: NodeId | null = null;
  private votes = new Set<NodeId>();
  private snapshot: Snapshot = { index: 0, term: 0, data: null };
  /** The entries after the snapshot. */
  private log: Entry[] = [];
  private applied = 0;
  private lastTicket = 0;
  private readonly followers = new Map<NodeId, Follower>();
  /** The ids of the commands that this leader has accepted, by index. */
  private readonly waiting = new Map<number, string>();

  constructor(private readonly context: Context) {
    const saved = context.load("state") as Saved | undefined;
    if (saved === undefined) return;
    this.term = saved.term;
    this.votedFor = saved.votedFor;
    this.snapshot = saved.snapshot;
    this.log = saved.log;
  }

  onStart(): void {
    this.applied = this.snapshot.index;
    if (this.applied > 0) this.context.restore(this.applied, this.snapshot.data);
    this.resetElectionTimer();
  }

  onTimer(name: string): void {
    if (name === "election") this.campaign();
    else if (name === "compaction") this.compact();
    else if (this.role === "leader") this.heartbeat();
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.term) {
      this.setBallot(message.term, null);
      if (this.role !== "follower") this.follow();
    }
    switch (message.type) {
      case "RequestVote":
        return this.onRequestVote(from, message);
      case "RequestVoteReply":
        return this.onVote(from, message);
      case "AppendEntries":
        return this.onAppendEntries(from, message);
      case "InstallSnapshot":
        return this.onInstallSnapshot(from, message);
      case "InstallSnapshotReply":
      case "AppendEntriesReply":
        return this.onAnswer(from, message);
    }
  }

  /** Only appends the command. The next heartbeat carries it. */
  onCommand(command: Command): void {
    if (this.role !== "leader") return this.context.reply(command.id, { ok: false });
    this.store(this.lastIndex(), [{ term: this.term, command: command.body }]);
    this.waiting.set(this.lastIndex(), command.id);
  }

  private campaign(): void {
    this.setBallot(this.term + 1, this.context.id);
    this.role = "candidate";
    this.votes = new Set([this.context.id]);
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
  }

  private onRequestVote(from: NodeId, request: RequestVote): void {
    const termLead = request.lastLogTerm - this.termAt(this.lastIndex());
    const isUpToDate = termLead > 0 || (termLead === 0 && request.lastLogIndex >= this.lastIndex());
    const isFree = this.votedFor === null || this.votedFor === from;
    const voteGranted = request.term === this.term && isFree && isUpToDate;
    if (voteGranted) {
      this.setBallot(this.term, from);
      this.resetElectionTimer();
    }
    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });
  }

  private onVote(from: NodeId, reply: RequestVoteReply): void {
    if (this.role !== "candidate" || reply.term !== this.term || !reply.voteGranted) return;
    this.votes.add(from);
    if (this.isMajority(this.votes.size)) this.lead();
  }

  private setBallot(term: number, votedFor: NodeId | null): void {
    this.term = term;
    this.votedFor = votedFor;
    this.persist();
  }

  private follow(): void {
    this.role = "follower";
    this.waiting.clear();
    this.resetElectionTimer();
  }

  private resetElectionTimer(): void {
    this.context.setTimer("election", ELECTION_MS * (1 + this.context.random()));
  }

  private isMajority(count: number): boolean {
    return count * 2 > this.context.peers.length + 1;
  }

  private lead(): void {
    this.role = "leader";
    this.context.clearTimer("election");
    const after = this.lastIndex();
    for (const peer of this.context.peers) {
      this.followers.set(peer, { after, confirmed: 0, stride: 1, requests: new Map() });
    }
    this.heartbeat();
  }

  private heartbeat(): void {
    this.context.setTimer("heartbeat", HEARTBEAT_MS);
    for (const [peer, follower] of this.followers) this.replicate(peer, follower);
  }

  private replicate(peer: NodeId, { after, requests }: Follower): void {
    this.lastTicket++;
    const [oldest] = requests.keys();
    if (requests.size >= REMEMBERED_REQUESTS) requests.delete(oldest);
    if (after < this.snapshot.index) {
      requests.set(this.lastTicket, { after, through: this.snapshot.index });
      return this.context.send(peer, {
        type: "InstallSnapshot",
        term: this.term,
        leaderId: this.context.id,
        lastIncludedIndex: this.snapshot.index,
        lastIncludedTerm: this.snapshot.term,
        data: this.snapshot.data,
        ticket: this.lastTicket,
      });
    }
    requests.set(this.lastTicket, { after, through: this.lastIndex() });
    this.context.send(peer, {
      type: "AppendEntries",
      term: this.term,
      leaderId: this.context.id,
      prevLogIndex: after,
      prevLogTerm: this.termAt(after),
      entries: this.log.slice(after - this.snapshot.index),
      leaderCommit: this.applied,
      ticket: this.lastTicket,
    });
  }

  private onAnswer(from: NodeId, answer: Answer): void {
    if (this.role !== "leader" || answer.term !== this.term) return;
    const follower = this.followers.get(from);
    const request = follower?.requests.get(answer.ticket ?? -1);
    if (!follower || !request) return;
    if (answer.success) {
      follower.confirmed = Math.max(follower.confirmed, request.through);
      follower.after = follower.confirmed;
      follower.stride = 1;
      this.commitIfSafe(request.through);
      // Waiting for the next heartbeat could leave this follower behind the next snapshot.
      if (answer.type === "InstallSnapshotReply" && follower.after >= this.snapshot.index) {
        this.replicate(from, follower);
      }
    } else if (request.after === follower.after) {
      follower.after = Math.max(follower.confirmed, follower.after - follower.stride);
      follower.stride *= 2;
    }
  }

  private commitIfSafe(index: number): void {
    const holders = [...this.followers.values()].filter(({ confirmed }) => confirmed >= index);
    if (this.isMajority(holders.length + 1) && this.termAt(index) === this.term) {
      this.applyThrough(index);
    }
  }

  private onAppendEntries(from: NodeId, request: AppendEntries & Ticketed): void {
    const { ticket } = request;
    const isCurrent = request.term === this.term;
    if (isCurrent) this.follow();
    const success = isCurrent && this.has(request.prevLogIndex, request.prevLogTerm);
    if (success) this.accept(request);
    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, ticket });
  }

  private accept({ prevLogIndex, entries, leaderCommit }: AppendEntries): void {
    const known = entries.findIndex(({ term }, at) => !this.has(prevLogIndex + at + 1, term));
    if (known >= 0) this.store(prevLogIndex + known, entries.slice(known));
    this.applyThrough(Math.min(leaderCommit, prevLogIndex + entries.length));
  }

  private onInstallSnapshot(from: NodeId, request: InstallSnapshot & Ticketed): void {
    const { lastIncludedIndex: index, lastIncludedTerm: term, data, ticket } = request;
    const success = request.term === this.term;
    if (success) this.follow();
    if (success && index > this.applied) {
      this.adopt({ index, term, data });
      this.context.restore(index, data);
      this.applied = index;
    }
    this.context.send(from, { type: "InstallSnapshotReply", term: this.term, success, ticket });
  }

  private compact(): void {
    const index = this.applied;
    if (index === this.snapshot.index) return;
    this.adopt({ index, term: this.termAt(index), data: this.context.snapshot() });
  }

  private adopt(snapshot: Snapshot): void {
    const isSameHistory = this.has(snapshot.index, snapshot.term);
    this.log = isSameHistory ? this.log.slice(snapshot.index - this.snapshot.index) : [];
    this.snapshot = snapshot;
    this.persist();
  }

  private persist(): void {
    const { term, votedFor, snapshot, log } = this;
    this.context.save("state", { term, votedFor, snapshot, log });
  }

  private applyThrough(index: number): void {
    if (this.applied === this.snapshot.index && index > this.applied) {
      this.context.setTimer("compaction", COMPACTION_DELAY_MS);
    }
    while (this.applied < index) {
      const { command } = this.log[this.applied - this.snapshot.index];
      this.context.apply(++this.applied, command);
      const id = this.waiting.get(this.applied);
      this.waiting.delete(this.applied);
      if (id !== undefined) this.context.reply(id, { ok: true });
    }
  }

  /** Replaces everything after the given index. */
  private store(after: number, entries: readonly Entry[]): void {
    this.log.splice(after - this.snapshot.index, Infinity, ...entries);
    this.persist();
  }

  /** Entries inside the snapshot are committed, so every current leader agrees with them. */
  private has(index: number, term: number): boolean {
    if (index < this.snapshot.index) return true;
    return index <= this.lastIndex() && this.termAt(index) === term;
  }

  private lastIndex(): number {
    return this.snapshot.index + this.log.length;
  }

  private termAt(index: number): number {
    if (index === this.snapshot.index) return this.snapshot.term;
    return this.log[index - this.snapshot.index - 1]?.term ?? 0;
  }
}
