import type { Command, Context, NodeId } from "@/engine/types.ts";
import type {
  AppendEntries,
  AppendEntriesReply,
  RequestVote,
  RequestVoteReply,
} from "@/exercises/raft-replication/api.ts";

export interface RaftLogEntry {
  term: number;
  command: unknown;
}

/** The messages of the Raft exercises. A follower's reply also says up to where its log matches. */
type Message =
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply & { readonly matchIndex: number };

const HEARTBEAT_MS = 50;
/** Minimum election timeout. The maximum, twice as long, is also in `scene/RaftServer.tsx`. */
const ELECTION_MS = 150;

/**
 * Raft without snapshots and membership changes, as in figure 2 of the paper. Subclasses override
 * the protected methods to show what goes wrong without a rule. Examples are in
 * `lib/raft_lab/programs.ts` and `lib/raft_lab/break_tasks.ts`.
 *
 * This Raft runs in the figures and the lab. `exercises/raft-kv/raft.ts` is the log under a learner's
 * store, and `exercises/judge-election/raft.ts` only elects leaders, for a learner's monitor to judge.
 */
export class RaftNode {
  private role: "follower" | "candidate" | "leader" = "follower";
  protected term = 0;
  protected votedFor: NodeId | null = null;
  protected log: RaftLogEntry[] = [];
  private votes: NodeId[] = [];
  protected commitIndex = 0;
  private lastApplied = 0;
  private nextIndex: Record<NodeId, number> = {};
  private matchIndex: Record<NodeId, number> = {};

  constructor(protected readonly context: Context) {
    const savedState = context.load("state") as
      | { term: number; votedFor: NodeId | null; log: RaftLogEntry[] }
      | undefined;
    if (savedState !== undefined) {
      this.term = savedState.term;
      this.votedFor = savedState.votedFor;
      this.log = savedState.log;
    }
  }

  onStart(): void {
    this.resetElectionTimer();
  }

  onTimer(name: string): void {
    if (name === "election") this.startElection();
    else if (this.role === "leader") this.sendHeartbeats();
  }

  onCommand(command: Command): void {
    if (this.role !== "leader") return;
    this.log.push({ term: this.term, command: command.body });
    this.persist();
    this.sendHeartbeats();
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.term) {
      this.term = message.term;
      this.votedFor = null;
      // Do not reset the election timer for a candidate with an outdated log. Its repeated vote
      // requests could otherwise keep this node from starting an election.
      if (this.role !== "follower" || message.type !== "RequestVote" || this.isUpToDate(message)) {
        this.becomeFollower();
      }
      this.persist();
    }
    if (message.type === "RequestVote") this.onRequestVote(from, message);
    else if (message.type === "RequestVoteReply") this.onVote(from, message);
    else if (message.type === "AppendEntries") this.onAppendEntries(from, message);
    else this.onAppended(from, message);
  }

  private startElection(): void {
    this.role = "candidate";
    this.term++;
    this.votedFor = this.context.id;
    this.votes = [this.context.id];
    this.persist();
    this.resetElectionTimer();
    for (const peer of this.context.peers) {
      this.send(peer, {
        type: "RequestVote",
        term: this.term,
        candidateId: this.context.id,
        lastLogIndex: this.log.length,
        lastLogTerm: this.termAt(this.log.length),
      });
    }
    this.countVotes();
  }

  private onRequestVote(from: NodeId, message: RequestVote): void {
    const voteGranted = message.term === this.term && this.isUpToDate(message) &&
      this.mayVoteFor(from);
    if (voteGranted) {
      this.votedFor = from;
      this.persist();
      this.resetElectionTimer();
    }
    this.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });
  }

  /** Returns whether a candidate's log is at least as up to date as this node's. */
  protected isUpToDate(
    { lastLogIndex, lastLogTerm }: { lastLogIndex: number; lastLogTerm: number },
  ): boolean {
    const lastTerm = this.termAt(this.log.length);
    return lastLogTerm > lastTerm ||
      (lastLogTerm === lastTerm && lastLogIndex >= this.log.length);
  }

  /**
   * Returns whether this node has not voted in the current term, or has voted for this candidate.
   */
  protected mayVoteFor(candidate: NodeId): boolean {
    return this.votedFor === null || this.votedFor === candidate;
  }

  private onVote(from: NodeId, message: RequestVoteReply): void {
    if (this.role !== "candidate" || !this.isCurrent(message) || !message.voteGranted) return;
    if (!this.votes.includes(from)) this.votes.push(from);
    this.countVotes();
  }

  /** Returns whether a reply belongs to the current term. */
  protected isCurrent({ term }: { readonly term: number }): boolean {
    return term === this.term;
  }

  private countVotes(): void {
    if (this.votes.length >= this.quorum()) this.becomeLeader();
  }

  protected becomeLeader(): void {
    this.role = "leader";
    this.context.clearTimer("election");
    for (const peer of this.context.peers) {
      this.nextIndex[peer] = this.log.length + 1;
      this.matchIndex[peer] = 0;
    }
    this.sendHeartbeats();
  }

  private sendHeartbeats(): void {
    this.context.setTimer("heartbeat", this.heartbeatIntervalMs());
    for (const peer of this.context.peers) {
      const prevLogIndex = this.nextIndex[peer] - 1;
      this.send(peer, {
        type: "AppendEntries",
        term: this.term,
        leaderId: this.context.id,
        prevLogIndex,
        prevLogTerm: this.termAt(prevLogIndex),
        entries: this.log.slice(prevLogIndex),
        leaderCommit: this.commitIndex,
      });
    }
  }

  private onAppendEntries(from: NodeId, message: AppendEntries): void {
    if (message.term < this.term) {
      this.send(from, {
        type: "AppendEntriesReply",
        term: this.term,
        success: false,
        matchIndex: 0,
      });
      return;
    }
    this.becomeFollower();
    const { prevLogIndex, entries } = message;
    const success = this.hasEntry(prevLogIndex, message.prevLogTerm);
    if (success) this.append(prevLogIndex, entries);
    const matchIndex = prevLogIndex + entries.length;
    if (success) this.commit(this.committedIndex(message.leaderCommit, matchIndex));
    this.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });
  }

  /**
   * Returns whether the log has this entry (the consistency check of AppendEntries). Index 0 is the
   * beginning of every log.
   */
  protected hasEntry(index: number, term: number): boolean {
    return this.termAt(index) === term && index <= this.log.length;
  }

  /**
   * Returns the index up to which a follower may apply its log. The log is known to equal the
   * leader's up to `matchIndex`.
   */
  protected committedIndex(leaderCommit: number, matchIndex: number): number {
    return Math.min(leaderCommit, matchIndex);
  }

  protected append(prevLogIndex: number, entries: readonly RaftLogEntry[]): void {
    let hasChanged = false;
    for (let offset = 0; offset < entries.length; offset++) {
      const index = prevLogIndex + offset + 1;
      if (this.termAt(index) === entries[offset].term) continue;
      this.log.length = index - 1;
      this.log.push(entries[offset]);
      hasChanged = true;
    }
    if (hasChanged) this.persist();
  }

  private onAppended(from: NodeId, message: Message & { type: "AppendEntriesReply" }): void {
    if (this.role !== "leader" || !this.isCurrent(message)) return;
    if (!message.success) {
      this.nextIndex[from] = Math.max(1, this.nextIndex[from] - 1);
      return;
    }
    this.matchIndex[from] = Math.max(this.matchIndex[from], message.matchIndex);
    this.nextIndex[from] = this.matchIndex[from] + 1;
    const matches = Object.values(this.matchIndex);
    matches.push(this.log.length);
    matches.sort((one, other) => other - one);
    const quorumIndex = matches[this.quorum() - 1];
    if (this.mayCountCopies(quorumIndex)) this.commit(quorumIndex);
  }

  /** Returns the size of a majority of all nodes, whether they are reachable or not. */
  protected quorum(): number {
    return Math.floor((this.context.peers.length + 1) / 2) + 1;
  }

  /**
   * Returns whether a leader may commit an entry by counting its copies. Only entries of its own
   * term are safe (section 5.4.2; figure 8 shows why).
   */
  protected mayCountCopies(index: number): boolean {
    return this.termAt(index) === this.term;
  }

  protected commit(index: number): void {
    if (index <= this.commitIndex) return;
    this.commitIndex = index;
    while (this.lastApplied < this.commitIndex) {
      this.lastApplied++;
      this.context.apply(this.lastApplied, this.log[this.lastApplied - 1].command);
    }
  }

  private becomeFollower(): void {
    if (this.role === "leader") this.context.clearTimer("heartbeat");
    this.role = "follower";
    this.resetElectionTimer();
  }

  protected resetElectionTimer(): void {
    this.context.setTimer("election", this.electionTimeoutMs());
  }

  protected heartbeatIntervalMs(): number {
    return HEARTBEAT_MS;
  }

  protected electionTimeoutMs(): number {
    return ELECTION_MS + this.context.random() * ELECTION_MS;
  }

  private send(to: NodeId, message: Message): void {
    this.context.send(to, message);
  }

  private persist(): void {
    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });
  }

  protected termAt(index: number): number {
    return index >= 1 && index <= this.log.length ? this.log[index - 1].term : 0;
  }
}
