import { type ChildHooks, type ChildOptions, ChildProcess, type JobOutcome } from "./child.ts";
import type { ChildJob } from "./protocol.ts";

/** Number of child processes since the pool was created, by outcome. */
export interface ChildCounts {
  readonly started: number;
  /** Number of processes that crashed without exceeding a known limit. */
  readonly died: number;
  /** Number of processes that could not start, or died before they read a job. */
  readonly notStarted: number;
}

/** Time to wait before the next attempt after a child process has failed to start. */
const RETRY_MS = 2_000;

/** Returns whether a job runs WebAssembly, but only for a small part of a suite. */
function isBrief({ image, confirm, play }: ChildJob): boolean {
  return image !== undefined && (confirm ?? play) !== undefined;
}

/**
 * Keeps a few child processes ready, so that submissions need not wait for one to start. Each
 * process grades a single submission.
 */
export class ChildPool {
  readonly #options: ChildOptions;
  readonly #warmCount: number;
  readonly #warmMs: number | undefined;
  /** Runs while a pool with `warmMs` keeps processes ready. */
  #coolingTimer: ReturnType<typeof setTimeout> | undefined;
  /** Processes that wait for a job. */
  readonly #warm: ChildProcess[] = [];
  readonly #busy = new Set<ChildProcess>();
  /** Running calls of `discard`, for processes that had no job. */
  readonly #pendingDiscards = new Set<Promise<unknown>>();
  #isClosed = false;
  readonly #counts = { started: 0, died: 0, notStarted: 0 };
  #fault: string | undefined;
  #retryTimer: ReturnType<typeof setTimeout> | undefined;

  /** @param warmMs how long processes are kept ready after a job began. Default: always. */
  constructor(options: ChildOptions, warmCount: number, warmMs?: number) {
    this.#options = options;
    this.#warmCount = warmCount;
    this.#warmMs = warmMs;
    this.#refill();
  }

  get counts(): ChildCounts {
    return { ...this.#counts };
  }

  /** Why child processes cannot start at the moment; undefined if they can. */
  get fault(): string | undefined {
    return this.#fault;
  }

  /** Grades one job in a process of its own. Never rejects. */
  async run(job: ChildJob, hooks?: ChildHooks): Promise<JobOutcome> {
    if (this.#isClosed) return { kind: "abandoned" };
    const fitsWarm = isBrief(job) === (this.#options.isBrief ?? false);
    const child = (fitsWarm ? this.#warm.shift() : undefined) ?? this.#start(isBrief(job));
    if (child === undefined) return { kind: "not started", reason: this.#fault ?? "" };
    this.#busy.add(child);
    this.#stayWarm();
    this.#refill();
    try {
      const outcome = await child.run(job, hooks);
      if (outcome.kind === "died") this.#counts.died++;
      if (outcome.kind === "not started") {
        this.#counts.notStarted++;
        this.#recordStartFailure(outcome.reason);
      } else if (outcome.kind !== "abandoned") this.#fault = undefined;
      return outcome;
    } finally {
      this.#busy.delete(child);
    }
  }

  /** Starts a process and lets it end without a job. Returns why that failed, if it did. */
  async tryStart(): Promise<string | undefined> {
    const child = this.#start();
    return child === undefined ? this.#fault : await child.discard();
  }

  /** Ends the running jobs. Their outcome is "abandoned". */
  abandonJobs(): void {
    for (const child of this.#busy) child.abandon();
  }

  /** Stops all child processes, including busy ones. */
  async close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#retryTimer);
    this.abandonJobs();
    this.#coolDown();
    await Promise.all(this.#pendingDiscards);
  }

  get #wantedCount(): number {
    return this.#warmMs === undefined || this.#coolingTimer !== undefined ? this.#warmCount : 0;
  }

  #stayWarm(): void {
    if (this.#warmMs === undefined || this.#warmCount === 0) return;
    clearTimeout(this.#coolingTimer);
    this.#coolingTimer = setTimeout(() => this.#coolDown(), this.#warmMs);
  }

  #coolDown(): void {
    clearTimeout(this.#coolingTimer);
    this.#coolingTimer = undefined;
    for (const child of this.#warm.splice(0)) this.#discard(child);
  }

  #discard(child: ChildProcess): void {
    const discarded = child.discard().finally(() => this.#pendingDiscards.delete(discarded));
    this.#pendingDiscards.add(discarded);
  }

  #start(isBrief = this.#options.isBrief): ChildProcess | undefined {
    try {
      const child = new ChildProcess({ ...this.#options, isBrief });
      this.#counts.started++;
      return child;
    } catch (error) {
      this.#counts.notStarted++;
      this.#recordStartFailure(error instanceof Error ? error.message : String(error));
      return undefined;
    }
  }

  /**
   * Records why a child process could not start, and keeps trying until one does, even if there is
   * no job.
   */
  #recordStartFailure(reason: string): void {
    this.#fault = reason;
    if (!this.#isClosed) this.#retryTimer ??= setTimeout(() => this.#tryAgain(), RETRY_MS);
  }

  #tryAgain(): void {
    this.#retryTimer = undefined;
    // The pool is full and no process has died since the last attempt, so starting works again.
    if (this.#warm.length === this.#wantedCount) this.#fault = undefined;
    else this.#refill();
    if (this.#fault !== undefined) this.#recordStartFailure(this.#fault);
  }

  #refill(): void {
    while (!this.#isClosed && this.#warm.length < this.#wantedCount) {
      const child = this.#start();
      if (child === undefined) return;
      this.#warm.push(child);
      // Remove a process that dies before it gets a job.
      child.exitStatus.then(() => {
        const index = this.#warm.indexOf(child);
        if (index < 0) return;
        this.#counts.died++;
        this.#warm.splice(index, 1);
        this.#recordStartFailure("A child process ended before it had a job");
        this.#discard(child);
      });
    }
  }
}
