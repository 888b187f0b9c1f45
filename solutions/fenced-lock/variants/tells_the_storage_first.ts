// hidden: truthlab-hidden-7f3a
// The lock service tells the storage each new token, and waits for its answer before it gives the
// lock away.
import type { Context, NodeId, StorageRequest } from "@/exercises/fenced-lock/api.ts";

interface LockRequest {
  readonly type: "acquire" | "release";
  readonly token?: number;
}

interface Lease {
  readonly worker?: NodeId;
  readonly token: number;
  readonly isKnown: boolean;
}

export class LockService {
  private lease: Lease = { token: 0, isKnown: true };

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.lease = (this.context.load("lease") ?? this.lease) as Lease;
    if (this.lease.worker !== undefined) this.context.setTimer("lease", 1_000);
    if (!this.lease.isKnown) this.announce();
  }

  onMessage(from: NodeId, { type, token }: LockRequest | { type: "seen"; token: number }): void {
    const { lease } = this;
    if (type === "release" && token === lease.token) this.set({ token, isKnown: true });
    if (type === "acquire" && lease.worker === undefined) {
      this.set({ worker: from, token: lease.token + 1, isKnown: false });
      this.announce();
    }
    if (type === "acquire" && lease.worker === from && lease.isKnown) this.grant();
    if (type === "seen" && token === lease.token && !lease.isKnown) {
      this.set({ ...lease, isKnown: true });
      this.grant();
    }
  }

  onTimer(name: string): void {
    if (name === "lease") this.set({ token: this.lease.token, isKnown: true });
    else if (!this.lease.isKnown) this.announce();
  }

  private announce(): void {
    this.context.send("n2", { type: "largest", token: this.lease.token });
    this.context.setTimer("announce", 60);
  }

  private grant(): void {
    this.context.setTimer("lease", 1_000);
    this.context.send(this.lease.worker!, { type: "granted", token: this.lease.token });
  }

  private set(lease: Lease): void {
    this.lease = lease;
    this.context.save("lease", lease);
  }
}

export class Storage {
  private token = 0;
  private lines: readonly string[] = [];

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.token = (this.context.load("token") ?? 0) as number;
    this.lines = (this.context.load("lines") ?? []) as string[];
  }

  onMessage(from: NodeId, request: StorageRequest | { type: "largest"; token: number }): void {
    const { type, token } = request;
    if (token > this.token) {
      this.token = token;
      this.context.save("token", token);
    }
    if (type === "largest") this.context.send(from, { type: "seen", token });
    else if (token < this.token) this.context.send(from, { type: "refused", token });
    else if (type === "read") {
      this.context.send(from, { type: "content", token, lines: this.lines });
    } else {
      this.lines = request.lines!;
      this.context.save("lines", this.lines);
      this.context.send(from, { type: "written", token });
    }
  }
}
