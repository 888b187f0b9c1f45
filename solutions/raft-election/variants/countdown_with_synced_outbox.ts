// hidden: truthlab-hidden-7f3a
// One tick drives a countdown, and messages wait in an outbox until the disk is synced.
import type {
  Context,
  Entry,
  Message,
  NodeId,
  RequestVote,
} from "@/exercises/raft-election/api.ts";

const TICK_MS = 30;
const MIN_TIMEOUT_TICKS = 8;
const EXTRA_TIMEOUT_TICKS = 10;

export class RaftNode {
  private role: "follower" | "candidate" | "leader" = "follower";
  private term: number;
  private ticks = 0;
  private ticksLeft = 0;
  /** Each voter's answer in the current election. */
  private answers = new Map<NodeId, boolean>();
  private outbox: [NodeId, Message][] = [];
  /** Starts as true, since a crash may have left writes in the disk's cache. */
  private needsSync = true;

  constructor(private readonly context: Context, private readonly log: readonly Entry[]) {
    this.term = (context.load("term") as number | undefined) ?? 0;
  }

  onStart(): void {
    this.restartCountdown();
    this.context.setTimer("tick", TICK_MS * (1 + this.context.random()));
  }

  onTimer(): void {
    this.context.setTimer("tick", TICK_MS);
    this.ticks++;
    if (this.role !== "leader" && --this.ticksLeft === 0) this.campaign();
    else if (this.ticks % 2 === 0) this.announce();
    this.flush();
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.term) {
      if (this.role === "leader") this.restartCountdown();
      this.role = "follower";
      this.setTerm(message.term);
    }
    const { term } = this;
    const isCurrent = message.term === term;
    if (message.type === "RequestVote") {
      const voteGranted = isCurrent && this.mayVoteFor(from, message);
      if (voteGranted) this.vote(from);
      this.outbox.push([from, { type: "RequestVoteReply", term, voteGranted }]);
    } else if (message.type === "AppendEntries") {
      if (isCurrent) {
        this.role = "follower";
        this.restartCountdown();
      }
      this.outbox.push([from, { type: "AppendEntriesReply", term, success: isCurrent }]);
    } else if (message.type === "RequestVoteReply" && isCurrent && this.role === "candidate") {
      if (!this.answers.get(from)) this.answers.set(from, message.voteGranted);
      if (this.hasWon()) {
        this.role = "leader";
        this.announce();
      }
    }
    this.flush();
  }

  private mayVoteFor(candidate: NodeId, request: RequestVote): boolean {
    const votedFor = this.context.load(`vote in ${this.term}`) ?? candidate;
    if (votedFor !== candidate) return false;
    if (request.lastLogTerm !== this.lastLogTerm()) return request.lastLogTerm > this.lastLogTerm();
    return request.lastLogIndex >= this.log.length;
  }

  private campaign(): void {
    this.setTerm(this.term + 1);
    this.vote(this.context.id);
    this.answers = new Map([[this.context.id, true]]);
    this.role = this.hasWon() ? "leader" : "candidate";
    this.announce();
  }

  /** Queues a leader's heartbeats, or a candidate's requests to all that have not voted for it. */
  private announce(): void {
    const { term } = this;
    const { id, peers } = this.context;
    for (const peer of peers) {
      if (this.role === "leader") {
        this.outbox.push([peer, {
          type: "AppendEntries",
          term,
          leaderId: id,
          prevLogIndex: this.log.length,
          prevLogTerm: this.lastLogTerm(),
          entries: [],
          leaderCommit: 0,
        }]);
      } else if (this.role === "candidate" && !this.answers.get(peer)) {
        this.outbox.push([peer, {
          type: "RequestVote",
          term,
          candidateId: id,
          lastLogIndex: this.log.length,
          lastLogTerm: this.lastLogTerm(),
        }]);
      }
    }
  }

  private hasWon(): boolean {
    const votes = [...this.answers.values()].filter((isGranted) => isGranted).length;
    return votes * 2 > this.context.peers.length + 1;
  }

  private setTerm(term: number): void {
    this.term = term;
    this.context.write("term", term);
    this.needsSync = true;
  }

  private vote(candidate: NodeId): void {
    this.context.write(`vote in ${this.term}`, candidate);
    this.needsSync = true;
    this.restartCountdown();
  }

  private flush(): void {
    if (this.needsSync) this.context.sync();
    this.needsSync = false;
    for (const [to, message] of this.outbox.splice(0)) this.context.send(to, message);
  }

  private restartCountdown(): void {
    this.ticksLeft = MIN_TIMEOUT_TICKS + Math.floor(this.context.random() * EXTRA_TIMEOUT_TICKS);
  }

  private lastLogTerm(): number {
    return this.log.at(-1)?.term ?? 0;
  }
}
