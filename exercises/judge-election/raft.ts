import type { Context, Node, NodeId } from "@/engine/mod.ts";
import type { Message } from "./api.ts";

const HEARTBEAT_INTERVAL_MS = 50;
const ELECTION_TIMEOUT_MS = 150;

/**
 * Raft's elections, without logs. Programs with a mistake override one of the protected methods.
 */
export class Raft implements Node {
  protected role: "follower" | "candidate" | "leader" = "follower";
  protected term = 0;
  protected votedFor: NodeId | null = null;
  protected votes = new Set<NodeId>();

  constructor(protected readonly context: Context) {
    this.load();
  }

  onStart(): void {
    this.waitForLeader();
  }

  onTimer(name: string): void {
    if (name === "heartbeat") this.sendHeartbeats();
    else this.startElection();
  }

  onMessage(from: NodeId, message: Message): void {
    const { type, term } = message;
    if (term > this.term) this.enterTerm(term);
    if (type === "RequestVote") this.answerCandidate(from, term);
    else if (type === "AppendEntries") this.answerLeader(from, term);
    else if (type === "RequestVoteReply" && message.voteGranted) this.countVote(from, term);
  }

  protected load(): void {
    const saved = this.context.load("state") as { term: number; votedFor: NodeId | null };
    if (saved === undefined) return;
    this.term = saved.term;
    this.votedFor = saved.votedFor;
  }

  protected save(): void {
    this.context.save("state", { term: this.term, votedFor: this.votedFor });
  }

  protected nextTerm(): number {
    return this.term + 1;
  }

  protected mayVoteFor(candidate: NodeId): boolean {
    return this.votedFor === null || this.votedFor === candidate;
  }

  /** Returns whether a vote of this term counts in the node's current election. */
  protected isVoteValid(term: number): boolean {
    return term === this.term;
  }

  protected isElected(): boolean {
    return this.votes.size * 2 > this.context.peers.length + 1;
  }

  private enterTerm(term: number): void {
    this.term = term;
    this.votedFor = null;
    this.save();
    this.becomeFollower();
  }

  private becomeFollower(): void {
    this.role = "follower";
    this.context.clearTimer("heartbeat");
    this.waitForLeader();
  }

  private startElection(): void {
    this.enterTerm(this.nextTerm());
    this.role = "candidate";
    this.votedFor = this.context.id;
    this.votes = new Set([this.context.id]);
    this.save();
    this.broadcast({ type: "RequestVote", term: this.term });
  }

  private answerCandidate(candidate: NodeId, term: number): void {
    const voteGranted = term === this.term && this.mayVoteFor(candidate);
    if (voteGranted) {
      this.votedFor = candidate;
      this.save();
      this.waitForLeader();
    }
    this.context.send(candidate, { type: "RequestVoteReply", term: this.term, voteGranted });
  }

  private countVote(voter: NodeId, term: number): void {
    if (this.role !== "candidate" || !this.isVoteValid(term)) return;
    this.votes.add(voter);
    if (!this.isElected()) return;
    this.role = "leader";
    this.context.clearTimer("election");
    this.sendHeartbeats();
  }

  private sendHeartbeats(): void {
    this.context.setTimer("heartbeat", HEARTBEAT_INTERVAL_MS);
    this.broadcast({ type: "AppendEntries", term: this.term });
  }

  private answerLeader(leader: NodeId, term: number): void {
    const success = term === this.term;
    if (success) this.becomeFollower();
    this.context.send(leader, { type: "AppendEntriesReply", term: this.term, success });
  }

  private broadcast(message: Message): void {
    for (const peer of this.context.peers) this.context.send(peer, message);
  }

  private waitForLeader(): void {
    this.context.setTimer("election", ELECTION_TIMEOUT_MS * (1 + this.context.random()));
  }
}

/** A Raft with a mistake: a node votes for every candidate that asks, even in the same term. */
export class DoubleVotingRaft extends Raft {
  protected override mayVoteFor(): boolean {
    return true;
  }
}
