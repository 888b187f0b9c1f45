/** Work that nobody waits for: naming mistakes, and the deep check. */
import { sql } from "kysely";
import { isPostgres } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { findStorageFault } from "@/server/db/storage_fault.ts";
import { GradingAbortedError } from "../grader/grader.ts";
import { DebouncedPoller } from "./debounced_poller.ts";
import type { Lease } from "./queue.ts";

const POLL_MS = 1_000;
/** The slug as an expression that no index covers, so that the partial index is the only choice. */
const UNINDEXED_SLUG = sql<string>`(waiting.slug || '')`;

/** The conditions of the tables' partial indexes. With parameters, the database would not use them. */
const IS_WAITING = {
  mistakes: sql<boolean>`waiting.state <> 'done' and waiting.verdict <> 'not gradable'`,
  deep_checks: sql<boolean>`waiting.state <> 'done'`,
};

/** Tables that are queues of background jobs, with one row for each submission. */
type BackgroundTable = keyof typeof IS_WAITING;

export interface BackgroundWork {
  /** Name of the log event for an error. */
  readonly errorEvent: string;
  /** Runs one job. Returns false if there was none, or if it has to wait. */
  readonly runNext: (nowMs: number) => Promise<boolean>;
}

/**
 * Runs background jobs one at a time until it is stopped, the first kinds of work first. It is not
 * one of the grading workers, so a new submission never waits for it. Close the grader to end a
 * running job.
 */
export function startBackgroundWork(
  kinds: readonly BackgroundWork[],
  log: (line: Record<string, unknown>) => void,
  mayRun: () => Promise<boolean> = () => Promise.resolve(true),
): { stop(): Promise<void> } {
  // The last errors, to log a repeated one only once.
  const lastErrors = new Map<string, string>();
  const runFirst = async (): Promise<void> => {
    for (const { errorEvent: event, runNext } of kinds) {
      if (poller.isClosed) return;
      try {
        const hasRun = await mayRun() && await runNext(Date.now());
        lastErrors.delete(event);
        if (hasRun) return poller.reportChange();
      } catch (cause) {
        const error = String(cause);
        if (lastErrors.get(event) !== error) log({ level: "error", event, error });
        lastErrors.set(event, error);
      }
    }
  };
  let step = Promise.resolve();
  const poller: DebouncedPoller = new DebouncedPoller({
    poll: () => step = runFirst(),
    hasSubscribers: () => true,
    onError: () => {},
    pollMs: POLL_MS,
    debounceMs: 0,
  });
  poller.start();
  return {
    async stop() {
      poller.close();
      await step;
    },
  };
}

/**
 * Leases the job of the newest submission, since its learner may still be looking at the verdict,
 * and returns the submission's id. An expired lease does not count as a crash: the whole process
 * disappeared, which is not the program's fault.
 */
export async function leaseBackgroundJob(
  db: Database,
  table: BackgroundTable,
  { workerId, nowMs, untilMs, slugs }: Lease & { readonly slugs: readonly string[] },
): Promise<string | undefined> {
  const newest = db.selectFrom(db.dynamic.table(table).as("waiting"))
    .where(IS_WAITING[table])
    .where((each) =>
      each.or([each("waiting.state", "=", "queued"), each("waiting.lease_until_ms", "<", nowMs)])
    )
    .where(UNINDEXED_SLUG, "in", slugs)
    .orderBy("waiting.submission_id", "desc")
    .limit(1)
    .select("waiting.submission_id")
    .$if(isPostgres(db), (rows) => rows.forUpdate().skipLocked());
  const job = await db.updateTable(table)
    .set({ state: "running", lease_owner: workerId, lease_until_ms: untilMs })
    .where("submission_id", "=", newest)
    .returning("submission_id")
    .executeTakeFirst();
  return job?.submission_id;
}

/** Puts a job back into its queue, and counts it if it has crashed. */
export async function releaseBackgroundJob(
  db: Database,
  table: BackgroundTable,
  { submission_id, deaths }: { readonly submission_id: string; readonly deaths: number },
  { workerId, hasCrashed }: { readonly workerId: string; readonly hasCrashed: boolean },
): Promise<void> {
  await db.updateTable(table)
    .set({ state: "queued", lease_owner: null, lease_until_ms: null })
    .set({ deaths: hasCrashed ? deaths + 1 : deaths })
    .where("submission_id", "=", submission_id)
    .where("lease_owner", "=", workerId)
    .execute();
}

interface LeasedJob {
  readonly db: Database;
  readonly table: BackgroundTable;
  readonly job: { readonly submission_id: string; readonly deaths: number };
  readonly workerId: string;
}

/**
 * Waits until a job's result is stored, and rethrows any error. If a working database rejects the
 * result, that counts as a crash, so that the job does not run forever.
 */
export async function releaseIfRejected(
  stored: Promise<unknown>,
  { db, table, job, workerId }: LeasedJob,
): Promise<void> {
  try {
    await stored;
  } catch (error) {
    if (findStorageFault(error) === undefined) {
      await releaseBackgroundJob(db, table, job, { workerId, hasCrashed: true });
    }
    throw error;
  }
}

/** A grader that is busy, closing or cannot start a process says nothing about the program. */
export function isCrash(error: unknown): boolean {
  return !(error instanceof GradingAbortedError) || error.kind === "died";
}
