// hidden: truthlab-hidden-7f3a
// The lock service saves only a boot count, and sits out one lease after each restart.
import type { Context, LockRequest, StorageRequest } from "@/exercises/fenced-lock/api.ts";

type Lock =
  | { readonly state: "free" | "recovering" }
  | { readonly state: "held"; readonly worker: string; readonly token: number };

const LEASE_MS = 1020;
const TOKENS_PER_BOOT = 1_000_000;

export class LockService {
  private lock: Lock = { state: "free" };
  private lastToken = 0;

  constructor(private readonly context: Context) {}

  onStart(): void {
    const boots = (this.context.load("boots") as number | undefined) ?? 0;
    this.context.save("boots", boots + 1);
    this.lastToken = boots * TOKENS_PER_BOOT;
    if (boots > 0) {
      // A lease from before the crash may still be running.
      this.lock = { state: "recovering" };
      this.context.setTimer("expire", LEASE_MS);
    }
  }

  onMessage(worker: string, request: LockRequest): void {
    if (request.type === "release") this.release(request.token);
    else this.acquire(worker);
  }

  onTimer(): void {
    this.lock = { state: "free" };
  }

  private acquire(worker: string): void {
    if (this.lock.state === "free") {
      this.lock = { state: "held", worker, token: ++this.lastToken };
      this.context.setTimer("expire", LEASE_MS);
    }
    if (this.lock.state === "held" && this.lock.worker === worker) {
      this.context.send(worker, { type: "granted", token: this.lock.token });
    }
  }

  private release(token: number): void {
    if (this.lock.state !== "held" || this.lock.token !== token) return;
    this.lock = { state: "free" };
    this.context.clearTimer("expire");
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
