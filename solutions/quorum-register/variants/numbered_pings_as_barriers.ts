// hidden: truthlab-hidden-7f3a
// Nodes only swap numbered pings, and one echo counts for all commands that began before it.
import type { Command, Context, Value } from "@/exercises/quorum-register/api.ts";

interface Version {
  readonly counter: number;
  readonly writer: string;
  readonly value: Value;
}

function isNewer(a: Version, b: Version): boolean {
  return a.counter !== b.counter ? a.counter > b.counter : a.writer > b.writer;
}

interface Message {
  readonly type: "ping" | "echo";
  readonly number: number;
  readonly version: Version;
}

interface Operation {
  readonly command: Command;
  /** The operation continues when a majority has echoed this ping or a later one. */
  barrier: number;
  /** Set in the second phase. */
  result?: Version;
}

const RETRY_MS = 150;

export class QuorumRegister {
  private version: Version = { counter: 0, writer: "", value: null };
  private lastPing = 0;
  private readonly lastEcho = new Map<string, number>();
  private readonly operations = new Set<Operation>();

  constructor(private readonly context: Context) {}

  onCommand(command: Command): void {
    this.operations.add({ command, barrier: this.lastPing + 1 });
    this.ping();
  }

  onMessage(from: string, { type, number, version }: Message): void {
    if (isNewer(version, this.version)) this.version = version;
    if (type === "ping") {
      this.context.send(from, { type: "echo", number, version: this.version });
      return;
    }
    this.lastEcho.set(from, Math.max(number, this.lastEcho.get(from) ?? 0));
    const ready = [...this.operations].filter(({ barrier }) => this.hasMajority(barrier));
    for (const operation of ready) this.advance(operation);
    if (ready.some((operation) => this.operations.has(operation))) this.ping();
  }

  onTimer(): void {
    if (this.operations.size > 0) this.ping();
  }

  private advance(operation: Operation): void {
    const { id, body } = operation.command;
    if (operation.result !== undefined) {
      this.operations.delete(operation);
      this.context.reply(id, operation.result.value);
      return;
    }
    if (body.op === "write") {
      const counter = this.version.counter + 1;
      this.version = { counter, writer: this.context.id, value: body.value };
    }
    operation.result = this.version;
    operation.barrier = this.lastPing + 1;
  }

  private hasMajority(barrier: number): boolean {
    const echoes = [...this.lastEcho.values()].filter((number) => number >= barrier).length;
    return 2 * (echoes + 1) > this.context.peers.length + 1;
  }

  private ping(): void {
    this.lastPing += 1;
    for (const peer of this.context.peers) {
      this.context.send(peer, { type: "ping", number: this.lastPing, version: this.version });
    }
    this.context.setTimer("retry", RETRY_MS);
  }
}
