// hidden: truthlab-hidden-7f3a
// Each lease has a timer that is named after its token. Nothing is kept in memory.
import type { Context, LockRequest, NodeId } from "@/exercises/fenced-lock/api.ts";

interface StorageRequest {
  readonly type: "read" | "write";
  readonly token: number;
  readonly lines?: readonly string[];
}

export class LockService {
  constructor(private readonly context: Context) {}

  onStart(): void {
    const { context } = this;
    if (context.load("holder")) context.setTimer(String(context.load("token")), 1_000);
  }

  onMessage(worker: NodeId, request: LockRequest): void {
    const { context } = this;
    if (request.type === "release") return this.onTimer(String(request.token));
    const holder = context.load("holder");
    const token = Number(context.load("token") ?? 0) + (holder ? 0 : 1);
    if (!holder) {
      context.save("token", token);
      context.save("holder", worker);
    } else if (holder !== worker) return;
    context.setTimer(String(token), 1_000);
    context.send(worker, { type: "granted", token });
  }

  onTimer(token: string): void {
    if (token === String(this.context.load("token"))) this.context.save("holder", null);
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
