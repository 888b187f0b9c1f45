// hidden: truthlab-hidden-7f3a
// A node serves queued commands as one batch, and both phases use the same kind of message.
import type { Command, Context, Value } from "@/exercises/quorum-register/api.ts";

interface Version {
  readonly counter: number;
  readonly writer: string;
  readonly value: Value;
}

function isNewer(a: Version, b: Version): boolean {
  return a.counter === b.counter ? a.writer > b.writer : a.counter > b.counter;
}

/** Both sides send their copy and keep the newer one. */
interface Exchange {
  readonly type: "offer" | "answer";
  readonly round: number;
  readonly version: Version;
}

const RETRY_MS = 150;

export class QuorumRegister {
  private copy: Version = { counter: 0, writer: "", value: null };
  private queue: Command[] = [];
  private batch: Command[] = [];
  private phase: "idle" | "learn" | "spread" = "idle";
  private result: Value = null;
  private round = 0;
  private readonly answered = new Set<string>();

  constructor(private readonly context: Context) {}

  onCommand(command: Command): void {
    this.queue.push(command);
    if (this.phase === "idle") this.startBatch();
  }

  onMessage(from: string, { type, round, version }: Exchange): void {
    if (isNewer(version, this.copy)) this.copy = version;
    if (type === "offer") {
      this.context.send(from, { type: "answer", round, version: this.copy });
      return;
    }
    if (this.phase === "idle" || round !== this.round) return;
    this.answered.add(from);
    const nodes = this.context.peers.length + 1;
    if (2 * (this.answered.size + 1) <= nodes) return;
    if (this.phase === "learn") this.spread();
    else this.finishBatch();
  }

  onTimer(): void {
    if (this.phase !== "idle") this.offer();
  }

  private startBatch(): void {
    this.batch = this.queue;
    this.queue = [];
    this.startRound("learn");
  }

  /** Applies the writes of the batch. Its reads take effect after the last of them. */
  private spread(): void {
    for (const { body } of this.batch) {
      if (body.op !== "write") continue;
      this.copy = { counter: this.copy.counter + 1, writer: this.context.id, value: body.value };
    }
    this.result = this.copy.value;
    this.startRound("spread");
  }

  private finishBatch(): void {
    for (const { id } of this.batch) this.context.reply(id, this.result);
    this.phase = "idle";
    this.context.clearTimer("retry");
    if (this.queue.length > 0) this.startBatch();
  }

  private startRound(phase: "learn" | "spread"): void {
    this.phase = phase;
    this.round += 1;
    this.answered.clear();
    this.offer();
  }

  private offer(): void {
    const offer: Exchange = { type: "offer", round: this.round, version: this.copy };
    for (const peer of this.context.peers) {
      if (!this.answered.has(peer)) this.context.send(peer, offer);
    }
    this.context.setTimer("retry", RETRY_MS);
  }
}
