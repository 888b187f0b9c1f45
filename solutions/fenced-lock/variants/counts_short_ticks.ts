// hidden: truthlab-hidden-7f3a
// The lock service has one timer, which fires every 40 ms. It counts how many of them a lease has
// left.
import type { Context, NodeId } from "@/exercises/fenced-lock/api.ts";

interface LockRequest {
  readonly type: "acquire" | "release";
  readonly token?: number;
}

interface StorageRequest {
  readonly type: "read" | "write";
  readonly token: number;
  readonly lines?: readonly string[];
}

const TICK_MS = 40;
const TICKS = 1_000 / TICK_MS + 1;

export class LockService {
  private token = 0;
  private holder = "";
  private ticks = 0;
  private readonly waiting = new Set<NodeId>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    const token = this.context.load("token");
    if (typeof token === "number") {
      this.token = token;
      this.ticks = TICKS;
    }
    this.context.setTimer("tick", TICK_MS);
  }

  onMessage(worker: NodeId, { type, token }: LockRequest): void {
    if (type === "acquire") this.waiting.add(worker);
    else if (token === this.token) this.ticks = 0;
  }

  onTimer(): void {
    this.context.setTimer("tick", TICK_MS);
    if (this.ticks > 0) this.ticks -= 1;
    if (this.ticks > 0 && this.waiting.delete(this.holder)) {
      this.context.send(this.holder, { type: "granted", token: this.token });
    }
    const [next] = this.waiting;
    if (this.ticks > 0 || next === undefined) return;
    this.waiting.delete(next);
    this.holder = next;
    this.ticks = TICKS;
    this.token += 1;
    this.context.save("token", this.token);
    this.context.send(next, { type: "granted", token: this.token });
  }
}

export class Storage {
  constructor(private readonly context: Context) {}

  onMessage(worker: NodeId, { type, token, lines }: StorageRequest): void {
    const { context } = this;
    const largest = (context.load("largest") ?? 0) as number;
    if (token < largest) return context.send(worker, { type: "refused", token });
    context.save("largest", token);
    if (type === "write") {
      context.save("lines", lines);
      context.send(worker, { type: "written", token });
    } else context.send(worker, { type: "content", token, lines: context.load("lines") ?? [] });
  }
}
