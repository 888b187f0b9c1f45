// hidden: truthlab-hidden-7f3a
// The lock service saves only how often it has started, and measures leases by counting ticks.
import type { Context, LockRequest, StorageRequest } from "@/exercises/fenced-lock/api.ts";

const TICK_MS = 100;
const LEASE_TICKS = 12;
const PATIENCE_TICKS = 3;
const TOKENS_PER_BOOT = 1_000_000;

export class LockService {
  private tick = 0;
  private token = 0;
  private holder: string | undefined;
  private freeAtTick = 0;
  /** The waiting workers in order of arrival, with the tick of their latest request. */
  private readonly waiting = new Map<string, number>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    const boots = (this.context.load("boots") as number | undefined) ?? 0;
    this.context.save("boots", boots + 1);
    this.token = boots * TOKENS_PER_BOOT;
    // A lease from before the crash may still be running.
    if (boots > 0) this.freeAtTick = LEASE_TICKS;
    this.context.setTimer("tick", TICK_MS);
  }

  onMessage(worker: string, request: LockRequest): void {
    if (request.type === "release") {
      if (request.token === this.token) this.freeAtTick = this.tick;
    } else if (worker === this.holder && this.tick < this.freeAtTick) {
      this.context.send(worker, { type: "granted", token: this.token });
    } else {
      this.waiting.set(worker, this.tick);
    }
    this.grantIfFree();
  }

  onTimer(): void {
    this.tick += 1;
    for (const [worker, askedAt] of this.waiting) {
      if (this.tick - askedAt > PATIENCE_TICKS) this.waiting.delete(worker);
    }
    this.grantIfFree();
    this.context.setTimer("tick", TICK_MS);
  }

  private grantIfFree(): void {
    if (this.tick < this.freeAtTick || this.waiting.size === 0) return;
    const [worker] = this.waiting.keys();
    this.waiting.delete(worker);
    this.holder = worker;
    this.token += 1;
    this.freeAtTick = this.tick + LEASE_TICKS;
    this.context.send(worker, { type: "granted", token: this.token });
  }
}

export class Storage {
  constructor(private readonly context: Context) {}

  onMessage(worker: string, request: StorageRequest): void {
    const { token } = request;
    const fence = (this.context.load("fence") as number | undefined) ?? 0;
    if (token < fence) {
      this.context.send(worker, { type: "refused", token });
      return;
    }
    if (token > fence) this.context.save("fence", token);
    if (request.type === "write") {
      this.context.save("lines", request.lines);
      this.context.send(worker, { type: "written", token });
    } else {
      const lines = this.context.load("lines") ?? [];
      this.context.send(worker, { type: "content", token, lines });
    }
  }
}
