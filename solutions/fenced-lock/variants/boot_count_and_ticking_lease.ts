// hidden: truthlab-hidden-7f3a
// The lock service saves only how often it has started, and counts leases down in ticks.
import type { Context, LockRequest, StorageRequest } from "@/exercises/fenced-lock/api.ts";

interface Lease {
  readonly worker: string;
  readonly token: number;
}

interface FencedFile {
  readonly fence: number;
  readonly lines: readonly string[];
}

const TICK_MS = 100;
const LEASE_TICKS = 12;
/** A worker that has not asked for this long loses its place in the queue. */
const PATIENCE_TICKS = 3;
const TOKENS_PER_BOOT = 2 ** 32;

export class LockService {
  private tick = 0;
  private busyUntilTick = 0;
  private lastToken = 0;
  private lease: Lease | undefined;
  /** The waiting workers in order of arrival, with the tick of their latest request. */
  private readonly queue = new Map<string, number>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    const earlierBoots = (this.context.load("boots") as number | undefined) ?? 0;
    this.context.save("boots", earlierBoots + 1);
    this.lastToken = earlierBoots * TOKENS_PER_BOOT;
    // A lease from before the crash may still be running.
    if (earlierBoots > 0) this.busyUntilTick = LEASE_TICKS;
    this.context.setTimer("tick", TICK_MS);
  }

  onMessage(worker: string, request: LockRequest): void {
    if (request.type === "release") {
      if (request.token === this.lease?.token) this.busyUntilTick = this.tick;
    } else if (worker === this.lease?.worker) {
      this.context.send(worker, { type: "granted", token: this.lease.token });
    } else {
      this.queue.set(worker, this.tick);
    }
    this.grantIfFree();
  }

  onTimer(): void {
    this.tick += 1;
    this.context.setTimer("tick", TICK_MS);
    this.grantIfFree();
  }

  private grantIfFree(): void {
    if (this.tick < this.busyUntilTick) return;
    this.lease = undefined;
    for (const [worker, askedAt] of this.queue) {
      this.queue.delete(worker);
      if (this.tick - askedAt > PATIENCE_TICKS) continue;
      this.lastToken += 1;
      this.lease = { worker, token: this.lastToken };
      this.busyUntilTick = this.tick + LEASE_TICKS;
      this.context.send(worker, { type: "granted", token: this.lastToken });
      return;
    }
  }
}

export class Storage {
  constructor(private readonly context: Context) {}

  onMessage(worker: string, request: StorageRequest): void {
    const { token } = request;
    const file = (this.context.load("file") as FencedFile | undefined) ?? { fence: 0, lines: [] };
    if (token < file.fence) {
      this.context.send(worker, { type: "refused", token });
    } else if (request.type === "read") {
      this.context.save("file", { fence: token, lines: file.lines });
      this.context.send(worker, { type: "content", token, lines: file.lines });
    } else {
      this.context.save("file", { fence: token, lines: request.lines });
      this.context.send(worker, { type: "written", token });
    }
  }
}
