// hidden: truthlab-hidden-7f3a
// The storage keeps every version of the file, and confirms repeats of old writes again.
import type { Context, LockRequest, StorageRequest } from "@/exercises/fenced-lock/api.ts";

interface Lease {
  readonly token: number;
  readonly holder: string | null;
}

interface Manifest {
  fence: number;
  /** The tokens of all completed writes. The last one names the current version. */
  readonly versions: number[];
}

const LEASE_MS = 1050;

export class LockService {
  private lease: Lease = { token: 0, holder: null };
  /** The last token that was sent since the node started. A lease begins when it is sent. */
  private sentToken = 0;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.lease = (this.context.load("lease") as Lease | undefined) ?? this.lease;
    if (this.lease.holder !== null) this.context.setTimer(String(this.lease.token), LEASE_MS);
  }

  onMessage(worker: string, request: LockRequest): void {
    if (request.type === "release") {
      this.end(request.token);
      return;
    }
    if (this.lease.holder === null) {
      this.lease = { token: this.lease.token + 1, holder: worker };
      this.context.save("lease", this.lease);
    }
    if (this.lease.holder === worker) {
      const { token } = this.lease;
      if (token !== this.sentToken) this.context.setTimer(String(token), LEASE_MS);
      this.sentToken = token;
      this.context.send(worker, { type: "granted", token: this.lease.token });
    }
  }

  /** Each lease has its own timer, which is named after its token. */
  onTimer(name: string): void {
    this.end(Number(name));
  }

  private end(token: number): void {
    if (token !== this.lease.token || this.lease.holder === null) return;
    this.lease = { token, holder: null };
    this.context.save("lease", this.lease);
  }
}

export class Storage {
  private manifest: Manifest = { fence: 0, versions: [] };

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.manifest = (this.context.load("manifest") as Manifest | undefined) ?? this.manifest;
  }

  onMessage(worker: string, request: StorageRequest): void {
    const { token } = request;
    if (request.type === "write" && this.isWritten(token)) {
      this.context.send(worker, { type: "written", token });
    } else if (token < this.manifest.fence) {
      this.context.send(worker, { type: "refused", token });
    } else if (request.type === "read") {
      this.saveManifest(token);
      this.context.send(worker, { type: "content", token, lines: this.currentLines() });
    } else {
      this.context.save(`version:${token}`, request.lines);
      this.manifest.versions.push(token);
      this.saveManifest(token);
      this.context.send(worker, { type: "written", token });
    }
  }

  private isWritten(token: number): boolean {
    return this.manifest.versions.includes(token);
  }

  private currentLines(): readonly string[] {
    const { versions } = this.manifest;
    if (versions.length === 0) return [];
    return this.context.load(`version:${versions[versions.length - 1]}`) as string[];
  }

  private saveManifest(fence: number): void {
    this.manifest.fence = fence;
    this.context.save("manifest", this.manifest);
  }
}
