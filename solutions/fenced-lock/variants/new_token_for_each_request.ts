// hidden: truthlab-hidden-7f3a
// A worker that has the lock and asks again gets a new lease with a new token.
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

export class LockService {
  private lease: readonly [worker: NodeId | null, token: number] = [null, 0];

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.lease = (this.context.load("lease") ?? this.lease) as typeof this.lease;
    this.context.setTimer("lease", 1_000);
  }

  onMessage(worker: NodeId, { type, token }: LockRequest): void {
    const [holder, last] = this.lease;
    if (type === "release") return token === last ? this.onTimer() : undefined;
    if (holder !== null && holder !== worker) return;
    this.set([worker, last + 1]);
    this.context.setTimer("lease", 1_000);
    this.context.send(worker, { type: "granted", token: last + 1 });
  }

  onTimer(): void {
    this.set([null, this.lease[1]]);
  }

  private set(lease: typeof this.lease): void {
    this.lease = lease;
    this.context.save("lease", lease);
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
