// hidden: truthlab-hidden-7f3a
// Leases count down in ticks, workers take turns, and the file has one version per token.
import type { Context, LockRequest, StorageRequest } from "@/exercises/fenced-lock/api.ts";

interface Lease {
  readonly token: number;
  readonly worker: string;
  readonly isOver: boolean;
}

const TICK_MS = 260;
const TICKS_PER_LEASE = 4;

export class LockService {
  private lease: Lease = { token: 0, worker: "", isOver: true };
  private ticksLeft = 0;
  /** True if the current token has been sent since this node last started. */
  private isAnnounced = false;
  private readonly waiting = new Set<string>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.lease = (this.context.load("lease") as Lease | undefined) ?? this.lease;
    if (!this.lease.isOver) this.startCountdown();
  }

  onMessage(worker: string, request: LockRequest): void {
    if (request.type === "release") {
      if (!this.lease.isOver && request.token === this.lease.token) this.endLease();
    } else if (!this.lease.isOver && worker === this.lease.worker) {
      this.announce();
    } else {
      this.waiting.add(worker);
      if (this.lease.isOver) this.grantInTurn();
    }
  }

  onTimer(): void {
    if (this.lease.isOver) return;
    this.ticksLeft -= 1;
    if (this.ticksLeft > 0) this.context.setTimer("tick", TICK_MS);
    else this.endLease();
  }

  private endLease(): void {
    this.store({ ...this.lease, isOver: true });
    this.grantInTurn();
  }

  private grantInTurn(): void {
    const candidates = [...this.waiting].sort();
    const worker = candidates.find((name) => name > this.lease.worker) ?? candidates[0];
    if (worker === undefined) return;
    this.waiting.delete(worker);
    this.store({ token: this.lease.token + 1, worker, isOver: false });
    this.isAnnounced = false;
    this.announce();
  }

  private announce(): void {
    this.context.send(this.lease.worker, { type: "granted", token: this.lease.token });
    if (!this.isAnnounced) this.startCountdown();
    this.isAnnounced = true;
  }

  private startCountdown(): void {
    this.ticksLeft = TICKS_PER_LEASE;
    this.context.setTimer("tick", TICK_MS);
  }

  private store(lease: Lease): void {
    this.lease = lease;
    this.context.save("lease", lease);
  }
}

export class Storage {
  /** The file as each token has left it. A read creates a version, too. */
  private versions = new Map<number, readonly string[]>([[0, []]]);

  constructor(private readonly context: Context) {}

  onStart(): void {
    const saved = this.context.load("versions") as Map<number, readonly string[]> | undefined;
    this.versions = saved ?? this.versions;
  }

  onMessage(worker: string, request: StorageRequest): void {
    const { token } = request;
    const newest = Math.max(...this.versions.keys());
    if (token < newest) {
      this.context.send(worker, { type: "refused", token });
      return;
    }
    const lines = request.type === "write" ? request.lines : this.versions.get(newest) ?? [];
    this.versions.set(token, lines);
    this.context.save("versions", this.versions);
    if (request.type === "write") this.context.send(worker, { type: "written", token });
    else this.context.send(worker, { type: "content", token, lines });
  }
}
