/**
 * Applies approved regrades in the background. `isRegradable` in `server/submissions/regrades/stale_verdicts.ts`
 * decides whose verdicts a regrade may change.
 */
import { releaseApprovedRegrade } from "./regrade_queue.ts";
import type { Database } from "@/server/db/schema.ts";
import { DebouncedPoller } from "../queue/debounced_poller.ts";
import { applyNextVerdicts } from "./regrade.ts";

/**
 * Polling interval for regrades approved in another process, or left behind by one that crashed.
 */
const POLL_MS = 1_000;
const DEBOUNCE_MS = 10;

export interface RegradeApplierOptions {
  readonly db: Database;
  /** Called when a regrade running in this process makes progress. */
  readonly onProgress: () => void;
  readonly log: (line: Record<string, unknown>) => void;
}

/** Applies approved regrades. */
export interface RegradeApplier {
  /** Call this after a regrade was approved. */
  wake(): void;
  /**
   * Resolves when the current batch is complete. Another process, or the next start, continues the
   * rest.
   */
  stop(): Promise<void>;
}

/**
 * Applies approved regrades in the background until it is stopped, so that the approving request
 * need not wait. One process at a time works on a regrade; if it crashes, another one continues.
 */
export function startRegradeApplier(
  { db, onProgress, log }: RegradeApplierOptions,
): RegradeApplier {
  const workerId = crypto.randomUUID();
  let isStopping = false;
  // The last error, to log a repeated one only once.
  let lastError = "";
  let currentWork = Promise.resolve();
  const applyAllRegrades = async () => {
    while (!isStopping && await applyNextVerdicts(db, workerId)) {
      lastError = "";
      onProgress();
    }
  };
  const poller = new DebouncedPoller({
    poll: () => currentWork = applyAllRegrades(),
    hasSubscribers: () => !isStopping,
    onError: (error) => {
      if (lastError === String(error)) return;
      lastError = String(error);
      log({ level: "error", event: "apply-failed", error: lastError });
    },
    pollMs: POLL_MS,
    debounceMs: DEBOUNCE_MS,
  });
  poller.start();
  return {
    wake: () => poller.reportChange(),
    async stop() {
      isStopping = true;
      poller.close();
      // Ignore errors here, since the loop has already logged them.
      await currentWork.catch(() => {});
      // Ignore a failure to release the regrade: its lease expires by itself.
      await releaseApprovedRegrade(db, workerId).catch(() => {});
    },
  };
}
