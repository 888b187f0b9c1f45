// hidden: truthlab-hidden-7f3a
// A token consists of the number of restarts and a counter, so the disk is written only at a start.
import type { Context, LockRequest, NodeId } from "@/exercises/fenced-lock/api.ts";

interface StorageRequest {
  readonly type: "read" | "write";
  readonly token: number;
  readonly lines?: readonly string[];
}

export class LockService {
  private lease: { readonly worker: NodeId; readonly token: number } | undefined;
  private token = 0;

  constructor(private readonly context: Context) {}

  onStart(): void {
    const restarts = (this.context.load("restarts") ?? 0) as number;
    this.context.save("restarts", restarts + 1);
    this.token = restarts * 1_000_000;
    if (restarts > 0) {
      this.lease = { worker: "", token: -1 };
      this.context.setTimer("end", 1_000);
    }
  }

  onMessage(worker: NodeId, request: LockRequest): void {
    if (request.type === "release") {
      if (this.lease?.token === request.token) this.lease = undefined;
      return;
    }
    if (this.lease === undefined) {
      this.lease = { worker, token: ++this.token };
      this.context.setTimer("end", 1_000);
    }
    if (this.lease.worker === worker) {
      this.context.send(worker, { type: "granted", token: this.lease.token });
    }
  }

  onTimer(): void {
    this.lease = undefined;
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
