// hidden: truthlab-hidden-7f3a
// One ticking timer drives everything, and each term has its own disk key for the vote.
import type {
  Context,
  Entry,
  Message,
  NodeId,
  RequestVote,
} from "@/exercises/raft-election/api.ts";

const TICK_MS = 40;
const MIN_TICKS = 6;
const EXTRA_TICKS = 8;

export class RaftNode {
  private role: "follower" | "candidate" | "leader" = "follower";
  private ticksLeft = 0;
  /** The answers in this node's current election. */
  private answers = new Map<NodeId, boolean>();
  private needsSync = true;

  constructor(private readonly context: Context, private readonly log: readonly Entry[]) {}

  onStart(): void {
    this.rewind();
    this.context.setTimer("tick", TICK_MS * this.context.random());
  }

  onTimer(): void {
    this.context.setTimer("tick", TICK_MS);
    if (this.role === "leader") return this.sendHeartbeats();
    this.ticksLeft -= 1;
    if (this.ticksLeft <= 0) this.campaign();
    else if (this.role === "candidate" && this.ticksLeft % 3 === 0) this.askSilentPeers();
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.term()) {
      if (this.role === "leader") this.rewind();
      this.role = "follower";
      this.store("term", message.term);
    }
    const term = this.term();
    const isCurrent = message.term === term;
    if (message.type === "RequestVote") {
      const voteGranted = isCurrent && this.mayVoteFor(from, message);
      if (voteGranted) {
        this.store(`vote in ${term}`, from);
        this.rewind();
      }
      this.send(from, { type: "RequestVoteReply", term, voteGranted });
    } else if (message.type === "AppendEntries") {
      if (isCurrent) {
        this.role = "follower";
        this.rewind();
      }
      this.send(from, { type: "AppendEntriesReply", term, success: isCurrent });
    } else if (message.type === "RequestVoteReply" && isCurrent && this.role === "candidate") {
      if (this.answers.get(from) !== true) this.answers.set(from, message.voteGranted);
      this.leadIfElected();
    }
  }

  private mayVoteFor(candidate: NodeId, request: RequestVote): boolean {
    const vote = this.context.load(`vote in ${request.term}`);
    if (vote !== undefined && vote !== candidate) return false;
    if (request.lastLogTerm !== this.lastLogTerm()) return request.lastLogTerm > this.lastLogTerm();
    return request.lastLogIndex >= this.log.length;
  }

  private campaign(): void {
    const term = this.term() + 1;
    this.role = "candidate";
    this.store("term", term);
    this.store(`vote in ${term}`, this.context.id);
    this.answers = new Map([[this.context.id, true]]);
    this.rewind();
    this.askSilentPeers();
    this.leadIfElected();
  }

  private askSilentPeers(): void {
    for (const peer of this.context.peers) {
      if (this.answers.has(peer)) continue;
      this.send(peer, {
        type: "RequestVote",
        term: this.term(),
        candidateId: this.context.id,
        lastLogIndex: this.log.length,
        lastLogTerm: this.lastLogTerm(),
      });
    }
  }

  private leadIfElected(): void {
    const votes = [...this.answers.values()].filter((isGranted) => isGranted).length;
    if (votes * 2 <= this.context.peers.length + 1) return;
    this.role = "leader";
    this.sendHeartbeats();
  }

  private sendHeartbeats(): void {
    for (const peer of this.context.peers) {
      this.send(peer, {
        type: "AppendEntries",
        term: this.term(),
        leaderId: this.context.id,
        prevLogIndex: this.log.length,
        prevLogTerm: this.lastLogTerm(),
        entries: [],
        leaderCommit: 0,
      });
    }
  }

  private rewind(): void {
    this.ticksLeft = MIN_TICKS + Math.floor(this.context.random() * EXTRA_TICKS);
  }

  private term(): number {
    return (this.context.load("term") as number | undefined) ?? 0;
  }

  private lastLogTerm(): number {
    return this.log.at(-1)?.term ?? 0;
  }

  private store(key: string, value: unknown): void {
    if (this.context.load(key) === value) return;
    this.context.write(key, value);
    this.needsSync = true;
  }

  private send(to: NodeId, message: Message): void {
    if (this.needsSync) this.context.sync();
    this.needsSync = false;
    this.context.send(to, message);
  }
}
