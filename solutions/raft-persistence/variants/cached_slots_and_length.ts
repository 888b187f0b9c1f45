// hidden: truthlab-hidden-7f3a
// Each entry has its own key, a length says which keys count, and one sync covers a batch.
import type {
  AppendEntries,
  Command,
  Context,
  Entry,
  NodeId,
  RequestVote,
  RequestVoteReply,
} from "@/exercises/raft-persistence/api.ts";

interface Answer {
  type: "AppendEntriesReply";
  term: number;
  success: boolean;
  /** On success, the last confirmed index. Otherwise, the index after which to try again. */
  index: number;
}

type Message = RequestVote | RequestVoteReply | AppendEntries | Answer;

interface Progress {
  sent: number;
  confirmed: number;
}

const HEARTBEAT_MS = 60;
const ELECTION_MS = 230;
const BATCH_SIZE = 24;

export class RaftNode {
  private role: "follower" | "candidate" | "leader" = "follower";
  private term = 0;
  private votedFor: NodeId | null = null;
  private votes = new Set<NodeId>();
  private log: Entry[] = [];
  private applied = 0;
  private readonly progress = new Map<NodeId, Progress>();

  constructor(private readonly context: Context) {
    const ballot = context.load("ballot") as [number, NodeId | null] | undefined;
    [this.term, this.votedFor] = ballot ?? [0, null];
    const length = (context.load("length") as number | undefined) ?? 0;
    this.log = Array.from({ length }, (_, slot) => context.load(`slot ${slot}`) as Entry);
  }

  onStart(): void {
    // A crash may have left writes in the cache, and this node is about to rely on them.
    this.context.sync();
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

  onCommand(command: Command): void {
    if (this.role !== "leader") return this.context.reply(command.id, { ok: false });
    this.store(this.lastIndex(), [{ term: this.term, command }]);
    for (const [peer, progress] of this.progress) this.stream(peer, progress);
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
    this.context.save("ballot", [term, votedFor]);
  }

  private follow(): void {
    this.role = "follower";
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
    for (const peer of this.context.peers) {
      this.progress.set(peer, { sent: this.lastIndex(), confirmed: 0 });
    }
    this.store(this.lastIndex(), [{ term: this.term, command: null }]);
    this.heartbeat();
  }

  private heartbeat(): void {
    this.context.setTimer("heartbeat", HEARTBEAT_MS);
    for (const [peer, progress] of this.progress) this.stream(peer, progress);
  }

  /** Sends the next batch and assumes that it arrives. A refusal rewinds the stream. */
  private stream(peer: NodeId, progress: Progress): void {
    const prevLogIndex = progress.sent;
    const entries = this.log.slice(prevLogIndex, prevLogIndex + BATCH_SIZE);
    progress.sent += entries.length;
    this.context.send(peer, {
      type: "AppendEntries",
      term: this.term,
      leaderId: this.context.id,
      prevLogIndex,
      prevLogTerm: this.termAt(prevLogIndex),
      entries,
      leaderCommit: this.applied,
    });
  }

  private onAnswer(from: NodeId, answer: Answer): void {
    const progress = this.progress.get(from);
    if (this.role !== "leader" || answer.term !== this.term || !progress) return;
    if (answer.success) {
      progress.confirmed = Math.max(progress.confirmed, answer.index);
      progress.sent = Math.max(progress.sent, answer.index);
      this.advanceCommit();
    } else {
      progress.sent = Math.min(progress.sent, Math.max(progress.confirmed, answer.index));
    }
    if (progress.sent < this.lastIndex()) this.stream(from, progress);
  }

  private advanceCommit(): void {
    const ends = [...this.progress.values()].map(({ confirmed }) => confirmed);
    ends.push(this.lastIndex());
    const index = ends.sort((one, other) => other - one)[ends.length >> 1];
    if (this.termAt(index) === this.term) this.applyThrough(index);
  }

  private onAppendEntries(from: NodeId, request: AppendEntries): void {
    const { prevLogIndex, prevLogTerm, entries } = request;
    const answer = (success: boolean, index: number): void =>
      this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, index });
    if (request.term < this.term) return answer(false, this.lastIndex());
    this.follow();
    if (prevLogIndex > this.lastIndex()) return answer(false, this.lastIndex());
    if (this.termAt(prevLogIndex) !== prevLogTerm) {
      return answer(false, this.indexBeforeTermOf(prevLogIndex));
    }
    const isNew = (entry: Entry, index: number): boolean => this.termAt(index) !== entry.term;
    const known = entries.findIndex((entry, offset) => isNew(entry, prevLogIndex + offset + 1));
    if (known >= 0) this.store(prevLogIndex + known, entries.slice(known));
    const confirmed = prevLogIndex + entries.length;
    this.applyThrough(Math.min(request.leaderCommit, confirmed));
    answer(true, confirmed);
  }

  /** Returns the last index before the run of entries that share a term with this one. */
  private indexBeforeTermOf(index: number): number {
    let before = index;
    while (before > 0 && this.termAt(before) === this.termAt(index)) before--;
    return before;
  }

  private applyThrough(index: number): void {
    while (this.applied < index) {
      const { command } = this.log[this.applied];
      this.context.apply(++this.applied, command);
      if (this.role === "leader" && command !== null) {
        this.context.reply((command as Command).id, { ok: true });
      }
    }
  }

  /** Replaces everything after the given index. */
  private store(after: number, entries: readonly Entry[]): void {
    if (after < this.log.length) this.context.write("length", after);
    entries.forEach((entry, offset) => this.context.write(`slot ${after + offset}`, entry));
    this.log = [...this.log.slice(0, after), ...entries];
    this.context.write("length", this.log.length);
    this.context.sync();
  }

  private lastIndex(): number {
    return this.log.length;
  }

  private termAt(index: number): number {
    return this.log[index - 1]?.term ?? 0;
  }
}
