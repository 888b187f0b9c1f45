// hidden: truthlab-hidden-7f3a
// The service saves only a ceiling for its tokens, and waits out one lease after a restart.
import type { Context, LockRequest, StorageRequest } from "@/exercises/fenced-lock/api.ts";

const LEASE_MS = 1050;
const BLOCK_SIZE = 10;

export class LockService {
  private token = 0;
  /** No token above this one has ever been sent. */
  private ceiling = 0;
  private holder: string | undefined;
  private isBusy = false;
  private readonly queue: string[] = [];

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.token = (this.context.load("ceiling") as number | undefined) ?? 0;
    // A lease from before the crash may still be running.
    if (this.token > 0) this.blockForOneLease();
    this.reserveBlock();
  }

  onMessage(worker: string, request: LockRequest): void {
    if (request.type === "release") {
      if (worker === this.holder && request.token === this.token) this.grantNext();
    } else if (worker === this.holder) {
      this.context.send(worker, { type: "granted", token: this.token });
    } else {
      if (!this.queue.includes(worker)) this.queue.push(worker);
      if (!this.isBusy) this.grantNext();
    }
  }

  onTimer(): void {
    this.grantNext();
  }

  private grantNext(): void {
    this.context.clearTimer("lease");
    this.isBusy = false;
    this.holder = this.queue.shift();
    if (this.holder === undefined) return;
    if (this.token === this.ceiling) this.reserveBlock();
    this.token += 1;
    this.context.send(this.holder, { type: "granted", token: this.token });
    this.blockForOneLease();
  }

  private reserveBlock(): void {
    this.ceiling = this.token + BLOCK_SIZE;
    this.context.save("ceiling", this.ceiling);
  }

  private blockForOneLease(): void {
    this.isBusy = true;
    this.context.setTimer("lease", LEASE_MS);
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
