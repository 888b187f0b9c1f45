import {
  describeMissingExercises,
  listMissingExercises,
} from "@/server/classes/missing_exercises.ts";
import type { Database } from "@/server/db/schema.ts";
import { findStorageFault } from "@/server/db/storage_fault.ts";
import type { SandboxGuard } from "../grader/sandbox_guard.ts";
import { isAnybodyGrading, probeStorage, wasVerdictRejected } from "./heartbeats.ts";
import { measureQueue } from "./queue.ts";

/** Result of a health check: whether submissions can be stored and graded, and if not, why. */
export interface Readiness {
  readonly ok: boolean;
  /** Number of submissions without a verdict. */
  readonly waiting: number;
  /** The current fault of this process, if any. */
  readonly fault?: "cannot-store" | "cannot-grade";
  /** A long wait, a past fault, or one of other processes. This process should still get requests. */
  readonly warning?:
    | "no-sandbox"
    | "no-grader"
    | "verdict-not-stored"
    | "long-wait"
    | "exercise-missing";
  /** Description of the fault or warning, and how the operator can fix it. */
  readonly reason?: string;
}

export interface ReadinessOptions {
  readonly db: Database;
  /** The site's exercises. Default: it has every exercise. */
  readonly slugs?: readonly string[];
  /** Returns why child processes cannot start, if so. Undefined if this process does not grade. */
  readonly findChildFault?: () => string | undefined;
  readonly findHoldReason?: SandboxGuard["findHoldReason"];
  /** Returns why a finished verdict of this process waits to be stored, if one does. */
  readonly findVerdictFault?: () => string | undefined;
  readonly now?: () => number;
}

/** Time after which a database counts as not answering. Monitors usually wait 10 seconds. */
const ANSWER_MS_MAX = 5_000;
/** Time for which a successful write counts. Anybody can ask, and each write waits for the disk. */
const PROBE_VALID_MS = 1_000;
const LONG_WAIT_MS = 120_000;

/** Returns a function that checks whether submissions can be stored and graded. */
export function createReadinessCheck(
  { db, slugs, findChildFault, findHoldReason, findVerdictFault, now = Date.now }: ReadinessOptions,
): () => Promise<Readiness> {
  let probedAtMs = -Infinity;
  const check = async (): Promise<Readiness> => {
    let waiting = 0;
    try {
      const { queued, running, oldestQueued } = await measureQueue(db, slugs);
      waiting = queued + running;
      if (Math.abs(now() - probedAtMs) >= PROBE_VALID_MS) {
        await probeStorage(db);
        probedAtMs = now();
      }
      if (findChildFault?.() !== undefined) return { ok: false, waiting, ...CANNOT_GRADE };
      const holdReason = await findHoldReason?.();
      if (holdReason) return { ok: true, waiting, warning: "no-sandbox", reason: holdReason };
      const verdictFault = findVerdictFault?.();
      if (verdictFault !== undefined) return describeStorageFault(verdictFault, waiting);
      const isGrading = findChildFault !== undefined || await isAnybodyGrading(db, now());
      if (!isGrading) return { ok: true, waiting, ...NO_GRADER };
      if (await wasVerdictRejected(db, now())) return { ok: true, waiting, ...REJECTED_VERDICT };
      const waitedMs = oldestQueued === null ? 0 : now() - Date.parse(oldestQueued);
      if (waitedMs > LONG_WAIT_MS) return { ok: true, waiting, ...LONG_WAIT };
      // An archived class must not keep a warning on for good.
      const missing = slugs === undefined ? [] : await listMissingExercises(db, slugs, "active");
      if (missing.length === 0) return { ok: true, waiting };
      const reason = describeMissingExercises(missing);
      return { ok: true, waiting, warning: "exercise-missing", reason };
    } catch (error) {
      return describeStorageFault(findStorageFault(error) ?? "", waiting);
    }
  };
  // Callers share a running check, so that checks do not pile up while the database is silent.
  let running: Promise<Readiness> | undefined;
  return async () => {
    running ??= check().finally(() => running = undefined);
    const late = Promise.withResolvers<Readiness>();
    const timer = setTimeout(() => late.resolve(NO_ANSWER), ANSWER_MS_MAX);
    return await Promise.race([running, late.promise]).finally(() => clearTimeout(timer));
  };
}

function describeStorageFault(fault: string, waiting: number): Readiness {
  return { ...NO_ANSWER, waiting, reason: STORAGE_REASONS[fault] ?? NO_ANSWER.reason };
}

const NO_ANSWER = {
  ok: false,
  waiting: 0,
  fault: "cannot-store",
  reason: "The database does not answer.",
} as const;

const STORAGE_REASONS: Readonly<Record<string, string>> = {
  "full": "The database's disk is full. Free some space.",
  "disk-error": "The database cannot be written. Free some space, or else check the disk.",
  "read-only": "The database is read-only. Allow the site to write to it.",
  "busy": "The database is busy. If this lasts, look for a process that keeps it locked.",
  "damaged": "The database is damaged. Restore the last backup.",
  "rejected": 'The database rejects a verdict. Look for "verdict-not-stored" in the log.',
};

const CANNOT_GRADE = {
  fault: "cannot-grade",
  reason: "No child process can be started, so submissions wait in the queue. " +
    'See "A child keeps dying" in docs/monitoring.md.',
} as const;

const REJECTED_VERDICT = {
  warning: "verdict-not-stored",
  reason:
    'The database rejected a verdict in the last 24 hours. Look for "verdict-not-stored" in ' +
    "the graders' log.",
} as const;

const LONG_WAIT = {
  warning: "long-wait",
  reason: `A submission is still in the queue after ${LONG_WAIT_MS / 60_000} minutes. ` +
    'See "The queue grows" in docs/monitoring.md.',
} as const;

const NO_GRADER = {
  warning: "no-grader",
  reason: "No process grades, so submissions wait in the queue. Start a grader.",
} as const;
