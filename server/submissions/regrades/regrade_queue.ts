/**
 * Two queues: submissions that a dry run has to grade, and approved regrades that have to be
 * applied. `isRegradable` in `stale_verdicts.ts` decides whose verdicts a regrade may change.
 */
import { sql } from "kysely";
import { compareVerdicts } from "@/lib/verdict_change.ts";
import type { Lease, LeasedSubmission, LeaseOptions, NewVerdict } from "../queue/queue.ts";
import type { Database, RegradeTable } from "@/server/db/schema.ts";
import { inTransaction, isPostgres } from "@/server/db/in_transaction.ts";
import type { SubmissionVerdict } from "../grader/verdict.ts";

/**
 * The state "done" as a literal in the SQL text. With a parameter, the database would not use the
 * partial index.
 */
const DONE_STATE = sql.lit<"done">("done");

/**
 * Leases a job of a dry run, like `leaseSubmission` for submissions: one that is waiting, or whose
 * lease has expired.
 */
export async function leaseRegradeJob(
  db: Database,
  options: LeaseOptions,
): Promise<LeasedSubmission | undefined> {
  const { workerId, nowMs, untilMs, slugs, isSlow = false } = options;
  const job = await db.updateTable("regrade_jobs")
    .set({
      state: "running",
      lease_owner: workerId,
      lease_until_ms: untilMs,
      deaths: sql<number>`case when state = 'running' then 0 else deaths end`,
    })
    .where("id", "=", (query) =>
      query.selectFrom("regrade_jobs as waiting")
        .where(
          "waiting.regrade_id",
          "in",
          (each) =>
            each.selectFrom("regrades").where("state", "=", "running")
              .$if(slugs !== undefined, (rows) => rows.where("slug", "in", slugs!))
              .select("id"),
        )
        .where("waiting.state", "<>", DONE_STATE)
        .where((each) =>
          each.or([
            each("waiting.state", "=", "queued"),
            each("waiting.lease_until_ms", "<", nowMs),
          ])
        )
        .where("waiting.is_slow", "=", Number(isSlow))
        .orderBy("waiting.regrade_id")
        .orderBy("waiting.id")
        .limit(1)
        .select("waiting.id")
        .$if(isPostgres(db), (rows) => rows.forUpdate().skipLocked()))
    .returning(["id", "submission_id", "deaths"])
    .executeTakeFirst();
  if (job === undefined) return undefined;
  const { json, ...program } = await db.selectFrom("submissions")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .where("id", "=", job.submission_id)
    .select(["slug", "language", "source", "json"])
    .executeTakeFirstOrThrow();
  const { isFromDeepCheck } = JSON.parse(json) as SubmissionVerdict;
  const counts = isFromDeepCheck && { countsDeepCheck: true };
  return { id: job.id, deaths: job.deaths, ...program, ...counts };
}

/** Returns whether a dry run of one of these exercises still has submissions to grade. */
export async function hasRegradeJobs(db: Database, slugs: readonly string[]): Promise<boolean> {
  const running = await db.selectFrom("regrades").where("state", "=", "running")
    .where("slug", "in", slugs).select("id").execute();
  if (running.length === 0) return false;
  const job = await db.selectFrom("regrade_jobs").where(
    "regrade_id",
    "in",
    running.map(({ id }) => id),
  )
    .where("state", "<>", DONE_STATE).select("id").limit(1).executeTakeFirst();
  return job !== undefined;
}

/**
 * Stores the verdict of a dry run. The current verdict does not change.
 *
 * @returns false if the lease was lost.
 */
export async function finishRegradeJob(
  db: Database,
  id: string,
  workerId: string,
  newVerdict: NewVerdict,
): Promise<boolean> {
  return await inTransaction(db, async (transaction) => {
    const job = await transaction.selectFrom("regrade_jobs")
      .where("id", "=", id)
      .where("state", "=", "running")
      .where("lease_owner", "=", workerId)
      .select(["old_verdict as verdict", "old_score as score"])
      .executeTakeFirst();
    if (job === undefined) return false;
    const { verdict, score, json, createdAt, graderHash, engineHash } = newVerdict;
    await transaction.updateTable("regrade_jobs")
      .set({
        state: "done",
        lease_owner: null,
        lease_until_ms: null,
        verdict,
        score,
        json,
        graded_at: createdAt,
        grader_hash: graderHash,
        engine_hash: engineHash,
        change: compareVerdicts(job, { verdict, score }),
      })
      .where("id", "=", id)
      .execute();
    return true;
  });
}

const APPROVED_STATES = ["applying", "undoing"] as const;

/** Returns whether there is an approved regrade that has not been fully applied or undone. */
export async function hasApprovedRegrade(db: Database): Promise<boolean> {
  const regrade = await db.selectFrom("regrades").where("state", "in", APPROVED_STATES).select("id")
    .limit(1).executeTakeFirst();
  return regrade !== undefined;
}

/**
 * Leases the next regrade to apply: approved, unfinished, and not in use by a live process. Call it
 * in the transaction that applies the next batch.
 */
export async function leaseApprovedRegrade(
  transaction: Database,
  lease: Lease,
): Promise<RegradeTable | undefined> {
  const { workerId, nowMs, untilMs } = lease;
  return await transaction.updateTable("regrades")
    .set({ lease_owner: workerId, lease_until_ms: untilMs })
    .where("id", "=", (query) =>
      query.selectFrom("regrades as waiting")
        .where("waiting.state", "in", APPROVED_STATES)
        .where((each) =>
          each.or([
            each("waiting.lease_owner", "is", null),
            each("waiting.lease_owner", "=", workerId),
            each("waiting.lease_until_ms", "<", nowMs),
          ])
        )
        .orderBy("waiting.id")
        .limit(1)
        .select("waiting.id"))
    .returningAll()
    .executeTakeFirst();
}

/** Releases the regrades of a process, so that others can continue them. */
export async function releaseApprovedRegrade(db: Database, workerId: string): Promise<void> {
  await db.updateTable("regrades")
    .set({ lease_owner: null, lease_until_ms: null })
    .where("lease_owner", "=", workerId)
    .execute();
}
