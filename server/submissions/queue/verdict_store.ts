import type { Database } from "@/server/db/schema.ts";
import { findStorageFault } from "@/server/db/storage_fault.ts";
import type { Grader } from "../grader/grader.ts";
import { listFailedChecks } from "../grader/list_failed_checks.ts";
import type { SubmissionVerdict } from "../grader/verdict.ts";
import type { GradingCpuMs } from "../grader/verify_verdict.ts";
import { DebouncedPoller } from "./debounced_poller.ts";
import { reportRejectedVerdict } from "./heartbeats.ts";
import { LEASE_MS, renewLease } from "./leases.ts";
import type { WorkerJob } from "./queues.ts";

const RETRY_MS = 1_000;
/** Number of times that a working database may reject a verdict before a short one replaces it. */
const REJECTIONS_MAX = 3;
/** Number of waiting verdicts at which the workers pause. */
const WAITING_MAX = 50;

/** It is plain ASCII, and has none of the program's text. */
const REJECTED_MESSAGE =
  "Your program was graded, but the site could not store the result. This is not your fault. " +
  "Your submission is stored, and the instructors can see it.";

export interface VerdictStoreOptions {
  readonly db: Database;
  readonly grader: Pick<Grader, "createUngradedVerdict">;
  /** Called when a verdict that had to wait is stored. */
  readonly onStoredLate: () => void;
  readonly log: (line: Record<string, unknown>) => void;
}

interface WaitingVerdict {
  readonly job: WorkerJob;
  verdict: SubmissionVerdict;
  readonly cpuMs?: GradingCpuMs;
  /** Number of errors from a working database. Faults such as a full disk do not count. */
  rejections: number;
  /** The fault behind the last error: see `findStorageFault`. */
  fault?: string;
  /** The last error, to log a repeated one only once. */
  error?: string;
}

/**
 * Stores verdicts. If the database does not take one, the store keeps it and its lease, and tries
 * again. So no program is graded over and over, and the workers go on to the next.
 */
export class VerdictStore {
  readonly #options: VerdictStoreOptions;
  readonly #waiting = new Map<string, WaitingVerdict>();
  readonly #poller: DebouncedPoller;
  #lastRetry = Promise.resolve();

  constructor(options: VerdictStoreOptions) {
    this.#options = options;
    this.#poller = new DebouncedPoller({
      poll: () => this.#lastRetry = this.#retryAll(),
      hasSubscribers: () => true,
      onError: () => {},
      pollMs: RETRY_MS,
      debounceMs: RETRY_MS,
    });
    this.#poller.start();
  }

  /** Why a verdict waits: a fault of the database, such as "full", or "rejected". */
  get fault(): string | undefined {
    const [oldest] = this.#waiting.values();
    return oldest && (oldest.fault ?? "rejected");
  }

  get isFull(): boolean {
    return this.#waiting.size >= WAITING_MAX;
  }

  /** Tries once, and leaves further attempts to the background. Never rejects. */
  async store(job: WorkerJob, verdict: SubmissionVerdict, cpuMs?: GradingCpuMs): Promise<void> {
    const entry = { job, verdict, cpuMs, rejections: 0 };
    if (!await this.#tryToStore(entry)) this.#waiting.set(job.id, entry);
  }

  /** Drops the waiting verdicts. Their leases expire, and another process grades them again. */
  async stop(): Promise<void> {
    this.#poller.close();
    await this.#lastRetry.catch(() => {});
  }

  async #retryAll(): Promise<void> {
    const { db, onStoredLate } = this.#options;
    for (const [id, entry] of this.#waiting) {
      if (this.#poller.isClosed) return;
      const { queue, workerId } = entry.job;
      const lease = { workerId, untilMs: Date.now() + LEASE_MS };
      await renewLease(db, queue.table, id, lease).catch(() => {});
      if (entry.rejections >= REJECTIONS_MAX) await this.#replaceVerdict(entry);
      if (!await this.#tryToStore(entry)) continue;
      if (this.#waiting.get(id) === entry) this.#waiting.delete(id);
      onStoredLate();
    }
  }

  async #replaceVerdict(entry: WaitingVerdict): Promise<void> {
    const { db, grader } = this.#options;
    const { slug, source, language } = entry.job;
    const verdict = await grader.createUngradedVerdict(slug, source, REJECTED_MESSAGE, language);
    entry.verdict = { ...verdict, verdict: "our fault" };
    await reportRejectedVerdict(db).catch(() => {});
  }

  /** Returns false if it has to be tried again. After a lost lease, there is nothing left to store. */
  async #tryToStore(entry: WaitingVerdict): Promise<boolean> {
    try {
      await this.#write(entry);
      return true;
    } catch (cause) {
      const fault = findStorageFault(cause);
      if (fault === undefined) entry.rejections++;
      const error = String(cause);
      if (error !== entry.error) {
        const submission = entry.job.id;
        this.#options.log({
          level: "error",
          event: "verdict-not-stored",
          submission,
          fault,
          error,
        });
      }
      entry.fault = fault;
      entry.error = error;
      return false;
    }
  }

  async #write({ job, verdict, cpuMs }: WaitingVerdict): Promise<void> {
    const { db, log } = this.#options;
    const startMs = performance.now();
    const isStored = await job.queue.finish(db, job.id, job.workerId, {
      verdict: verdict.verdict,
      score: verdict.score,
      json: JSON.stringify(verdict),
      createdAt: new Date().toISOString(),
      // Without a version, the verdict is outdated at once, so a regrade tries the program again.
      graderHash: verdict.verdict === "our fault" ? "" : verdict.hashes.grader,
      engineHash: verdict.hashes.engine,
      failures: listFailedChecks(verdict),
    });
    log({
      level: verdict.verdict === "our fault" ? "error" : "info",
      event: isStored ? job.queue.event : "lease-lost",
      submission: job.id,
      slug: job.slug,
      language: job.language,
      verdict: verdict.verdict,
      milliseconds: verdict.stats.milliseconds,
      times: { ...verdict.stats.times, store: Math.round(performance.now() - startMs) },
      cpuMs,
    });
  }
}
