// hidden: truthlab-hidden-7f3a
// Each term has its own vote on disk, and a timer for each peer repeats requests and beats.
import type { Entry, Message, NodeId, RequestVote } from "@/exercises/raft-election/api.ts";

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
}

const REMINDER_MS = 70;
const LOYALTY_MS = 130;
const ELECTION_MS = 220;
const PEER_TIMER = "peer:";

/** The term and the votes live only on disk. Every send syncs first. */
export class RaftNode {
  private role: "follower" | "candidate" | "leader" = "follower";
  private readonly answers = new Map<NodeId, boolean>();
  /** A node that has just heard from a leader ignores candidates. */
  private isLoyal = false;

  constructor(private readonly context: Context, private readonly log: readonly Entry[]) {}

  onStart(): void {
    this.restartElectionTimer();
  }

  onTimer(name: string): void {
    if (name === "election") this.campaign();
    else if (name === "loyalty") this.isLoyal = false;
    else this.contact(name.slice(PEER_TIMER.length));
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.type === "RequestVote" && this.isLoyal) return;
    if (message.term > this.term()) {
      this.context.write("term", message.term);
      this.context.sync();
      if (this.role === "leader") this.restartElectionTimer();
      this.role = "follower";
    }
    const term = this.term();
    const isCurrent = message.term === term;
    if (message.type === "RequestVote") {
      const voteGranted = isCurrent && this.isUpToDate(message) && this.tryToVoteFor(from);
      if (voteGranted) this.restartElectionTimer();
      this.send(from, { type: "RequestVoteReply", term, voteGranted });
    } else if (message.type === "RequestVoteReply") {
      if (isCurrent && this.role === "candidate") this.count(from, message.voteGranted);
    } else if (message.type === "AppendEntries") {
      if (isCurrent) this.follow();
      this.send(from, { type: "AppendEntriesReply", term, success: isCurrent });
    }
  }

  private follow(): void {
    this.role = "follower";
    this.isLoyal = true;
    this.context.setTimer("loyalty", LOYALTY_MS);
    this.restartElectionTimer();
  }

  private campaign(): void {
    this.context.write("term", this.term() + 1);
    this.tryToVoteFor(this.context.id);
    this.role = "candidate";
    this.answers.clear();
    this.restartElectionTimer();
    for (const peer of this.context.peers) this.contact(peer);
    this.count(this.context.id, true);
  }

  private count(voter: NodeId, isGranted: boolean): void {
    if (isGranted || !this.answers.has(voter)) this.answers.set(voter, isGranted);
    const votes = [...this.answers.values()].filter((granted) => granted).length;
    if (votes * 2 <= this.context.peers.length + 1) return;
    this.role = "leader";
    this.context.clearTimer("election");
    for (const peer of this.context.peers) this.contact(peer);
  }

  private contact(peer: NodeId): void {
    const term = this.term();
    if (this.role === "leader") {
      this.send(peer, {
        type: "AppendEntries",
        term,
        leaderId: this.context.id,
        prevLogIndex: this.log.length,
        prevLogTerm: this.lastTerm(),
        entries: [],
        leaderCommit: 0,
      });
    } else if (this.role === "candidate" && !this.answers.has(peer)) {
      this.send(peer, {
        type: "RequestVote",
        term,
        candidateId: this.context.id,
        lastLogIndex: this.log.length,
        lastLogTerm: this.lastTerm(),
      });
    } else return;
    this.context.setTimer(PEER_TIMER + peer, REMINDER_MS);
  }

  private tryToVoteFor(candidate: NodeId): boolean {
    const key = `vote:${this.term()}`;
    if (this.context.load(key) === undefined) this.context.write(key, candidate);
    return this.context.load(key) === candidate;
  }

  private isUpToDate(request: RequestVote): boolean {
    if (request.lastLogTerm !== this.lastTerm()) return request.lastLogTerm > this.lastTerm();
    return request.lastLogIndex >= this.log.length;
  }

  private send(to: NodeId, message: Message): void {
    this.context.sync();
    this.context.send(to, message);
  }

  private term(): number {
    return (this.context.load("term") as number | undefined) ?? 0;
  }

  private lastTerm(): number {
    return this.log.at(-1)?.term ?? 0;
  }

  private restartElectionTimer(): void {
    this.context.setTimer("election", ELECTION_MS * (1 + this.context.random()));
  }
}
