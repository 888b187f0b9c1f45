// hidden: truthlab-hidden-7f3a
// Waiting commands share one round, and reads skip the write-back if a majority agrees.
import type { Command, Context, Value } from "@/exercises/quorum-register/api.ts";

interface Version {
  readonly counter: number;
  readonly writer: string;
  readonly value: Value;
}

function isNewer(a: Version, b: Version): boolean {
  return a.counter !== b.counter ? a.counter > b.counter : a.writer > b.writer;
}

/** A request without a version is a query. Every answer has the version of its sender. */
type Message =
  | { readonly type: "request"; readonly step: number; readonly version?: Version }
  | { readonly type: "answer"; readonly step: number; readonly version: Version };

const RETRY_MS = 120;

export class QuorumRegister {
  private version: Version = { counter: 0, writer: "", value: null };
  private readonly queue: Command[] = [];
  private batch: readonly Command[] = [];
  private step = 0;
  /** The version that the current step spreads, or undefined during a query. */
  private storing: Version | undefined;
  private readonly answers = new Map<string, Version>();

  constructor(private readonly context: Context) {}

  onCommand(command: Command): void {
    this.queue.push(command);
    if (this.batch.length === 0) this.startBatch();
  }

  onMessage(from: string, message: Message): void {
    if (message.version && isNewer(message.version, this.version)) this.version = message.version;
    if (message.type === "request") {
      this.context.send(from, { type: "answer", step: message.step, version: this.version });
    } else if (message.step === this.step && this.batch.length > 0) {
      this.answers.set(from, message.version);
      if (this.answers.size < this.quorumSize()) return;
      if (this.storing === undefined) this.finishQuery();
      else this.finishBatch(this.storing.value);
    }
  }

  onTimer(): void {
    if (this.batch.length > 0) this.sendRequests();
  }

  private quorumSize(): number {
    const nodes = this.context.peers.length + 1;
    return Math.floor(nodes / 2) + 1;
  }

  private startBatch(): void {
    this.batch = this.queue.splice(0);
    if (this.batch.length > 0) this.startStep(undefined);
  }

  private startStep(storing: Version | undefined): void {
    this.step += 1;
    this.storing = storing;
    this.answers.clear();
    this.sendRequests();
  }

  private sendRequests(): void {
    for (const node of [this.context.id, ...this.context.peers]) {
      if (this.answers.has(node)) continue;
      this.context.send(node, { type: "request", step: this.step, version: this.storing });
    }
    this.context.setTimer("retry", RETRY_MS);
  }

  /** The commands of a batch overlap in time, so all its reads may follow its last write. */
  private finishQuery(): void {
    for (const { body } of this.batch) {
      if (body.op === "read") continue;
      const counter = this.version.counter + 1;
      this.version = { counter, writer: this.context.id, value: body.value };
    }
    const isSettled = [...this.answers.values()].every((seen) => !isNewer(this.version, seen));
    if (isSettled) this.finishBatch(this.version.value);
    else this.startStep(this.version);
  }

  private finishBatch(value: Value): void {
    for (const { id } of this.batch) this.context.reply(id, value);
    this.startBatch();
  }
}
