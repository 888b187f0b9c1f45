// hidden: truthlab-hidden-7f3a
// A node serves all waiting commands in one batch, and only the batch's last write is stored.
import type { Command, Context, Value } from "@/exercises/quorum-register/api.ts";

interface Version {
  readonly counter: number;
  readonly writer: string;
  readonly value: Value;
}

const INITIAL: Version = { counter: 0, writer: "", value: null };
const RETRY_MS = 200;

function isNewer(a: Version, b: Version): boolean {
  return a.counter === b.counter ? a.writer > b.writer : a.counter > b.counter;
}

/** Both phases use the same exchange: each side adopts the other's version if it is newer. */
interface Message {
  readonly type: "offer" | "answer";
  readonly exchange: number;
  readonly version: Version;
}

interface Batch {
  readonly commands: readonly Command[];
  /** The version that the batch answers with. It is chosen after the first phase. */
  result?: Version;
}

export class QuorumRegister {
  private version = INITIAL;
  private readonly queue: Command[] = [];
  private batch: Batch | undefined;
  private exchange = 0;
  private readonly answered = new Set<string>();

  constructor(private readonly context: Context) {}

  onCommand(command: Command): void {
    this.queue.push(command);
    if (this.batch === undefined) this.startBatch();
  }

  onMessage(from: string, { type, exchange, version }: Message): void {
    if (isNewer(version, this.version)) this.version = version;
    if (type === "offer") {
      this.context.send(from, { type: "answer", exchange, version: this.version });
    } else if (exchange === this.exchange) {
      this.answered.add(from);
      this.advance();
    }
  }

  onTimer(): void {
    if (this.batch === undefined) return;
    this.offer();
  }

  private startBatch(): void {
    this.batch = { commands: this.queue.splice(0) };
    this.startExchange();
  }

  private startExchange(): void {
    this.exchange += 1;
    this.answered.clear();
    this.answered.add(this.context.id);
    this.offer();
    this.advance();
  }

  private offer(): void {
    for (const peer of this.context.peers) {
      if (this.answered.has(peer)) continue;
      this.context.send(peer, { type: "offer", exchange: this.exchange, version: this.version });
    }
    this.context.setTimer("retry", RETRY_MS);
  }

  private advance(): void {
    const { batch } = this;
    const majority = Math.floor((this.context.peers.length + 1) / 2) + 1;
    if (batch === undefined || this.answered.size < majority) return;
    if (batch.result === undefined) {
      const writes = batch.commands.flatMap(({ body }) => (body.op === "write" ? body.value : []));
      const value = writes.pop();
      if (value !== undefined) {
        this.version = { counter: this.version.counter + 1, writer: this.context.id, value };
      }
      batch.result = this.version;
      this.startExchange();
      return;
    }
    for (const { id } of batch.commands) this.context.reply(id, batch.result.value);
    this.batch = undefined;
    if (this.queue.length > 0) this.startBatch();
  }
}
