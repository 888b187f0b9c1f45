// hidden: truthlab-hidden-7f3a
// Tokens are timestamps that never go back, and the storage confirms repeats of old writes.
import type { Context, LockRequest, StorageRequest } from "@/exercises/fenced-lock/api.ts";

interface Lease {
  readonly token: number;
  readonly holder: string | null;
}

interface FileState {
  fence: number;
  lines: readonly string[];
  /** The tokens of all writes that were carried out. */
  readonly receipts: Set<number>;
}

const LEASE_MS = 1020;

/** Keeps no queue: a waiting worker asks again anyway. */
export class LockService {
  private lease: Lease = { token: 0, holder: null };
  private hasSentToken = false;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.lease = (this.context.load("lease") as Lease | undefined) ?? this.lease;
    if (this.lease.holder !== null) this.context.setTimer("expiry", LEASE_MS);
  }

  onMessage(worker: string, request: LockRequest): void {
    if (request.type === "release") {
      if (request.token === this.lease.token) this.endLease();
      return;
    }
    if (this.lease.holder === null) this.beginLease(worker);
    if (this.lease.holder !== worker) return;
    if (!this.hasSentToken) this.context.setTimer("expiry", LEASE_MS);
    this.hasSentToken = true;
    this.context.send(worker, { type: "granted", token: this.lease.token });
  }

  onTimer(): void {
    this.endLease();
  }

  private beginLease(holder: string): void {
    const token = Math.max(this.lease.token + 1, Math.floor(this.context.now()));
    this.lease = { token, holder };
    this.context.save("lease", this.lease);
    this.hasSentToken = false;
  }

  private endLease(): void {
    if (this.lease.holder === null) return;
    this.lease = { token: this.lease.token, holder: null };
    this.context.save("lease", this.lease);
  }
}

export class Storage {
  private file: FileState = { fence: 0, lines: [], receipts: new Set() };

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.file = (this.context.load("file") as FileState | undefined) ?? this.file;
  }

  onMessage(worker: string, request: StorageRequest): void {
    const { token } = request;
    if (request.type === "write" && this.file.receipts.has(token)) {
      this.context.send(worker, { type: "written", token });
    } else if (token < this.file.fence) {
      this.context.send(worker, { type: "refused", token });
    } else if (request.type === "read") {
      this.file.fence = token;
      this.context.save("file", this.file);
      this.context.send(worker, { type: "content", token, lines: this.file.lines });
    } else {
      this.file.fence = token;
      this.file.lines = request.lines;
      this.file.receipts.add(token);
      this.context.save("file", this.file);
      this.context.send(worker, { type: "written", token });
    }
  }
}
