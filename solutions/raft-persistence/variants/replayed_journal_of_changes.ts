// hidden: truthlab-hidden-7f3a
// The disk holds a journal of changes that is never overwritten, and a restart replays it.
import type {
  AppendEntries,
  Command,
  Context,
  Entry,
  Message,
  NodeId,
  RequestVote,
  RequestVoteReply,
} from "@/exercises/raft-persistence/api.ts";

/** A number that the leader gives each request. The follower returns it. */
interface Ticketed {
  ticket?: number;
}

interface Answer extends Ticketed {
  type: "AppendEntriesReply";
  term: number;
  success: boolean;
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

type Change =
  | { kind: "ballot"; term: number; votedFor: NodeId | null }
  | { kind: "entries"; after: number; entries: readonly Entry[] };

const HEARTBEAT_MS = 45;
const ELECTION_MS = 200;
const REMEMBERED_REQUESTS = 200;

export class RaftNode {
  private role: "follower" | "candidate" | "leader" = "follower";
  private term = 0;
  private votedFor: NodeId | null = null;
  private votes = new Set<NodeId>();
  private log: Entry[] = [];
  private applied = 0;
  private journalLength = 0;
  private lastTicket = 0;
  private readonly followers = new Map<NodeId, Follower>();
  /** The ids of the commands that this leader has accepted, by index. */
  private readonly waiting = new Map<number, string>();

  constructor(private readonly context: Context) {
    for (;;) {
      const change = context.load(`change ${this.journalLength}`) as Change | undefined;
      if (change === undefined) break;
      this.perform(change);
      this.journalLength++;
    }
  }

  onStart(): void {
    this.resetElectionTimer();
  }

  onTimer(name: string): void {
    if (name === "election") this.campaign();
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
    if (term === this.term && votedFor === this.votedFor) return;
    this.record({ kind: "ballot", term, votedFor });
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
    this.lastTicket++;
    for (const [peer, follower] of this.followers) {
      follower.requests.delete(this.lastTicket - REMEMBERED_REQUESTS);
      this.replicate(peer, follower);
    }
  }

  private replicate(peer: NodeId, { after, requests }: Follower): void {
    requests.set(this.lastTicket, { after, through: this.lastIndex() });
    this.context.send(peer, {
      type: "AppendEntries",
      term: this.term,
      leaderId: this.context.id,
      prevLogIndex: after,
      prevLogTerm: this.termAt(after),
      entries: this.log.slice(after),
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

  private applyThrough(index: number): void {
    while (this.applied < index) {
      const { command } = this.log[this.applied];
      this.context.apply(++this.applied, command);
      const id = this.waiting.get(this.applied);
      this.waiting.delete(this.applied);
      if (id !== undefined) this.context.reply(id, { ok: true });
    }
  }

  /** Replaces everything after the given index. */
  private store(after: number, entries: readonly Entry[]): void {
    this.record({ kind: "entries", after, entries });
  }

  private record(change: Change): void {
    this.context.save(`change ${this.journalLength++}`, change);
    this.perform(change);
  }

  private perform(change: Change): void {
    if (change.kind === "ballot") {
      this.term = change.term;
      this.votedFor = change.votedFor;
    } else {
      this.log.splice(change.after, Infinity, ...change.entries);
    }
  }

  private has(index: number, term: number): boolean {
    return index <= this.lastIndex() && this.termAt(index) === term;
  }

  private lastIndex(): number {
    return this.log.length;
  }

  private termAt(index: number): number {
    return this.log[index - 1]?.term ?? 0;
  }
}
