import type { Database } from "@/server/db/schema.ts";
import { listUngradedSubmissions, type UngradedSubmission } from "./queue.ts";
import type { SubmissionProgress } from "@/lib/submission_progress.ts";
import { DebouncedPoller } from "./debounced_poller.ts";

/** Polling interval for submissions that another process may be grading. */
const POLL_MS = 1_000;
/** Changes within this time are sent together. */
const DEBOUNCE_MS = 50;

export interface ProgressHubOptions {
  readonly db: Database;
  readonly log: (line: Record<string, unknown>) => void;
  /** Polling interval. Default: `POLL_MS`. Tests use a shorter one. */
  readonly pollMs?: number;
}

/** Receives a submission's progress after each change, until the submission has a verdict. */
export type ProgressFollower = (progress: SubmissionProgress) => void;

/** Progress of a submission that is being graded. */
type Progress = Pick<SubmissionProgress, "checks" | "failed">;

/**
 * Sends progress to all pages that wait for a submission. However many there are, it queries the
 * database once: after an event in this process, and once a second for events elsewhere.
 */
export class SubmissionProgressHub {
  readonly #followers = new Map<string, Set<ProgressFollower>>();
  readonly #lastSent = new Map<string, string>();
  readonly #progress = new Map<string, Progress>();
  readonly #subscriptions = new Set<() => void>();
  readonly #poller: DebouncedPoller;

  constructor({ db, log, pollMs = POLL_MS }: ProgressHubOptions) {
    this.#poller = new DebouncedPoller({
      poll: async () => this.#notify(await listUngradedSubmissions(db)),
      hasSubscribers: () => this.#followers.size > 0,
      onError: (error) => log({ level: "error", event: "live-failed", error: String(error) }),
      pollMs,
      debounceMs: DEBOUNCE_MS,
    });
  }

  /** Number of pages that wait for a submission. */
  get size(): number {
    return this.#subscriptions.size;
  }

  /**
   * Subscribes to a submission's progress: sends the current state, then each change. `onEnd` is
   * called after "done", on unsubscribe, and on shutdown. Returns the unsubscribe function.
   */
  follow(id: string, follower: ProgressFollower, onEnd: () => void): () => void {
    const followers = this.#followers.get(id) ?? new Set();
    this.#followers.set(id, followers.add(follower));
    const unsubscribe = () => {
      if (!this.#subscriptions.delete(endSubscription)) return;
      followers.delete(follower);
      if (followers.size === 0) {
        this.#followers.delete(id);
        this.#lastSent.delete(id);
      }
      if (this.#subscriptions.size === 0) this.#poller.pause();
    };
    const endSubscription = () => {
      unsubscribe();
      onEnd();
    };
    this.#subscriptions.add(endSubscription);
    // Forget the last message, so that the new subscriber gets the current state.
    this.#lastSent.delete(id);
    if (this.#poller.isClosed) endSubscription();
    else this.#poller.start();
    return unsubscribe;
  }

  /** Reports the progress of a submission that this process is grading. */
  report(id: string, progress: Progress): void {
    this.#progress.set(id, progress);
    if (this.#followers.has(id)) this.reportChange();
  }

  /** Call this when this process no longer grades the submission. */
  forget(id: string): void {
    this.#progress.delete(id);
    this.reportChange();
  }

  /** Call this when the queue has changed. */
  reportChange(): void {
    this.#poller.reportChange();
  }

  /** Ends all subscriptions. */
  close(): void {
    this.#poller.close();
    for (const endSubscription of [...this.#subscriptions]) endSubscription();
  }

  #notify(waiting: readonly UngradedSubmission[]): void {
    const progressById = new Map<string, SubmissionProgress>();
    const places = { fast: 0, slow: 0 };
    for (const { id, ...progress } of waiting) {
      const details = progress.state === "queued"
        ? { place: ++places[progress.isSlow ? "slow" : "fast"] }
        : this.#progress.get(id);
      progressById.set(id, { ...progress, ...details });
    }
    for (const [id, followers] of [...this.#followers]) {
      const progress = progressById.get(id) ?? { state: "done" };
      const text = JSON.stringify(progress);
      if (this.#lastSent.get(id) === text) continue;
      this.#lastSent.set(id, text);
      for (const follower of [...followers]) follower(progress);
    }
  }
}
