// hidden: truthlab-hidden-7f3a
// The lock service repeats its message to the holder every 70 ms, and tells the others to wait.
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
  private state: { readonly token: number; readonly holder?: NodeId } = { token: 0 };

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.state = (this.context.load("state") ?? this.state) as typeof this.state;
    this.context.setTimer("end", 1_000);
    this.onTimer("repeat");
  }

  onMessage(worker: NodeId, { type, token }: LockRequest): void {
    if (type === "release" && token === this.state.token) this.end();
    else if (type === "acquire" && this.state.holder === undefined) {
      this.change({ token: this.state.token + 1, holder: worker });
      this.context.setTimer("end", 1_000);
      this.onTimer("repeat");
    } else if (type === "acquire") this.context.send(worker, { type: "wait" });
  }

  onTimer(name: string): void {
    if (name === "end") return this.end();
    const { holder, token } = this.state;
    if (holder === undefined) return;
    this.context.send(holder, { type: "granted", token });
    this.context.setTimer("repeat", 70);
  }

  private end(): void {
    this.change({ token: this.state.token });
  }

  private change(state: typeof this.state): void {
    this.state = state;
    this.context.save("state", state);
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
