// hidden: truthlab-hidden-7f3a
// A lease counts down in ticks, and the storage keeps receipts to confirm old writes again.
import type { Context, LockRequest, StorageRequest } from "@/exercises/fenced-lock/api.ts";

interface Lease {
  readonly token: number;
  readonly holder: string | null;
}

interface Disk {
  fence: number;
  lines: readonly string[];
  /** Tokens of all writes that were carried out. */
  receipts: number[];
}

const TICK_MS = 205;
const TICKS_PER_LEASE = 5;

export class LockService {
  private lease: Lease = { token: 0, holder: null };
  private ticksLeft = 0;
  /** Whether the token has been sent since the last start. */
  private isAnnounced = false;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.lease = (this.context.load("lease") as Lease | undefined) ?? this.lease;
    if (this.lease.holder !== null) this.startCountdown();
  }

  onMessage(worker: string, request: LockRequest): void {
    if (request.type === "release") {
      if (request.token === this.lease.token) this.endLease();
      return;
    }
    if (this.lease.holder === null) this.store({ token: this.lease.token + 1, holder: worker });
    if (this.lease.holder !== worker) return;
    if (!this.isAnnounced) this.startCountdown();
    this.isAnnounced = true;
    this.context.send(worker, { type: "granted", token: this.lease.token });
  }

  onTimer(): void {
    this.ticksLeft -= 1;
    if (this.ticksLeft > 0) this.context.setTimer("tick", TICK_MS);
    else this.endLease();
  }

  private startCountdown(): void {
    this.ticksLeft = TICKS_PER_LEASE;
    this.context.setTimer("tick", TICK_MS);
  }

  private endLease(): void {
    this.store({ token: this.lease.token, holder: null });
    this.isAnnounced = false;
    this.context.clearTimer("tick");
  }

  private store(lease: Lease): void {
    this.lease = lease;
    this.context.save("lease", lease);
  }
}

export class Storage {
  private disk: Disk = { fence: 0, lines: [], receipts: [] };

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.disk = (this.context.load("disk") as Disk | undefined) ?? this.disk;
  }

  onMessage(worker: string, request: StorageRequest): void {
    this.context.send(worker, { ...this.handle(request), token: request.token });
  }

  private handle(request: StorageRequest): { type: string; lines?: readonly string[] } {
    const { disk } = this;
    const { token } = request;
    if (request.type === "write" && disk.receipts.includes(token)) return { type: "written" };
    if (token < disk.fence) return { type: "refused" };
    disk.fence = token;
    if (request.type === "write") {
      disk.lines = request.lines;
      disk.receipts.push(token);
    }
    this.context.save("disk", disk);
    return request.type === "write" ? { type: "written" } : { type: "content", lines: disk.lines };
  }
}
