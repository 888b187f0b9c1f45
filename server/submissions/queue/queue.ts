import { type Selectable, sql } from "kysely";
import type { LanguageName } from "@/languages/languages.ts";
import type { VerdictKind } from "@/lib/verdict_change.ts";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { listPassedChecks } from "@/server/db/attempt_progress.ts";
import type { Database, SubmissionTable } from "@/server/db/schema.ts";
import { inTransaction, isPostgres } from "@/server/db/in_transaction.ts";
import { refreshMistakes } from "@/server/classes/mistakes/refresh_mistakes.ts";
import { refreshDeepChecks } from "../deep_checks/refresh_deep_checks.ts";
import { refreshVerdictCounts } from "../regrades/verdict_counts.ts";
import { rankPostponed } from "./first_failures.ts";

/**
 * The state "done" as a literal in the SQL text. With a parameter, SQLite would not use the partial
 * index.
 */
const DONE_STATE = sql.lit<"done">("done");

/**
 * A waiting submission's slug, as an expression that no index covers. With the plain column, SQLite
 * prefers the index of exercises, and reads every submission that was ever graded.
 */
const UNINDEXED_SLUG = sql<string>`(waiting.slug || '')`;

export interface NewSubmission {
  readonly id: string;
  readonly learnerId: string;
  readonly learnerName: string;
  readonly slug: string;
  /** Default: TypeScript. */
  readonly language?: LanguageName;
  /** Languages that the exercise lacks. Default: none. */
  readonly missingLanguages?: readonly LanguageName[];
  readonly source: string;
  readonly createdAt: string;
}

/**
 * Stores a submission and adds it to the queue. Start-time fair queueing (Goyal, Vin and Cheng,
 * SIGCOMM 1996): each further submission of a learner comes one turn later, so fifty submissions of
 * one learner do not delay the first one of another.
 */
export async function enqueueSubmission(db: Database, submission: NewSubmission): Promise<void> {
  const { id, learnerId, learnerName, slug, language, source, createdAt } = submission;
  const { missingLanguages = [] } = submission;
  await inTransaction(db, async (transaction) => {
    await insertLearnerIfMissing(transaction, { id: learnerId, name: learnerName, createdAt });
    const { first, own } = await transaction.selectFrom("submissions")
      .where("state", "<>", DONE_STATE)
      .select((each) => [
        each.fn.min("turn").as("first"),
        each.fn.max("turn").filterWhere("learner_id", "=", learnerId).as("own"),
      ])
      .executeTakeFirstOrThrow();
    const turn = Math.max(Number(first ?? 0), Number(own ?? -1) + 1);
    await transaction.insertInto("submissions")
      .values({
        id,
        learner_id: learnerId,
        slug,
        language,
        missing_languages: missingLanguages.length > 0 ? JSON.stringify(missingLanguages) : null,
        source,
        created_at: createdAt,
        state: "queued",
        turn,
        lease_owner: null,
        lease_until_ms: null,
        deaths: 0,
      })
      .execute();
    await refreshStandings(transaction, { learnerId, slug });
  });
}

/** A submission leased to a grader. */
export type LeasedSubmission =
  & Pick<
    Selectable<SubmissionTable>,
    "id" | "slug" | "language" | "source" | "deaths"
  >
  & {
    /** Owner of a submission's lease: the worker that has paused it, if there is one. */
    readonly lease_owner?: string | null;
    /** True in a regrade if the submission's verdict is a finding of the deep check. */
    readonly countsDeepCheck?: boolean;
  };

export interface Lease {
  readonly workerId: string;
  readonly nowMs: number;
  readonly untilMs: number;
}

export interface LeaseOptions extends Lease {
  /**
   * Exercises that this grader knows. Default: all. During an upgrade, the site may accept
   * submissions that an older grader process cannot grade.
   */
  readonly slugs?: readonly string[];
  /** Workers whose learners are skipped, so that no learner has them all. */
  readonly busyWorkerIds?: readonly string[];
  /** Workers whose paused gradings can be continued. Such a worker keeps its lease. */
  readonly pausedWorkerIds?: readonly string[];
  /** If true, leases a job that is marked as slow. Default: one that is not. */
  readonly isSlow?: boolean;
}

/**
 * Leases the next submission: one that is waiting, or whose lease has expired. An expired lease
 * resets the crash count: the whole grader process disappeared, which is not the program's fault.
 */
export async function leaseSubmission(
  db: Database,
  options: LeaseOptions,
): Promise<LeasedSubmission | undefined> {
  const { workerId, nowMs, untilMs, slugs, busyWorkerIds = [], isSlow = false } = options;
  const { pausedWorkerIds = [] } = options;
  // SQL has no empty lists, and no worker has an empty id.
  const isPaused = sql<boolean>`lease_owner in (${sql.join(["", ...pausedWorkerIds])})`;
  const busyLearners = db.selectFrom("submissions")
    .where("state", "<>", DONE_STATE)
    .where("lease_owner", "in", busyWorkerIds)
    .select("learner_id");
  return await db.updateTable("submissions")
    .set({
      state: "running",
      lease_owner: sql<string>`case when ${isPaused} then lease_owner else ${workerId} end`,
      lease_until_ms: untilMs,
      deaths: sql<number>`case when state = 'running' then 0 else deaths end`,
    })
    .where(
      "id",
      "=",
      (query) =>
        query.selectFrom("submissions as waiting")
          .where("waiting.state", "<>", DONE_STATE)
          .where((each) =>
            each.or([
              each("waiting.state", "=", "queued").and("waiting.lease_owner", "is", null),
              // In any state, since the answer to an earlier claim may have been lost.
              isPaused,
              each("waiting.lease_until_ms", "<", nowMs),
            ])
          )
          .where("waiting.is_slow", "=", Number(isSlow))
          .$if(busyWorkerIds.length > 0, (rows) => rows.where("learner_id", "not in", busyLearners))
          .$if(slugs !== undefined, (rows) => rows.where(UNINDEXED_SLUG, "in", slugs!))
          .orderBy(rankPostponed("waiting", nowMs))
          .orderBy("waiting.turn")
          .orderBy("waiting.id")
          .limit(1)
          .select("waiting.id")
          // Skip rows that another process is leasing at the same time. SQLite has a single writer.
          .$if(isPostgres(db), (rows) => rows.forUpdate().skipLocked()),
    )
    .returning(["id", "slug", "language", "source", "deaths", "lease_owner"])
    .executeTakeFirst();
}

/** Returns whether another program by a submission's author waits for the fast lane. */
export async function isAuthorWaiting(db: Database, id: string): Promise<boolean> {
  const author = db.selectFrom("submissions").where("id", "=", id).select("learner_id");
  const waiting = await db.selectFrom("submissions")
    .where("state", "<>", DONE_STATE)
    .where("state", "=", "queued")
    .where("is_slow", "=", 0)
    .where("learner_id", "=", author)
    .select("id")
    .limit(1)
    .executeTakeFirst();
  return waiting !== undefined;
}

export interface NewVerdict {
  readonly verdict: VerdictKind;
  readonly score: number;
  readonly json: string;
  readonly createdAt: string;
  /** Version of the grader that produced the verdict; unset for old verdicts. */
  readonly graderHash?: string;
  readonly engineHash?: string;
  /** Failed checks, in the verdict's order. */
  readonly failures?: readonly NewFailure[];
}

export interface NewFailure {
  readonly check: string;
}

/**
 * Stores a verdict and removes the submission from the queue, in one transaction.
 *
 * @returns false if the lease was lost: the new grader stores the verdict.
 */
export async function storeVerdict(
  db: Database,
  id: string,
  workerId: string,
  verdict: NewVerdict,
): Promise<boolean> {
  return await inTransaction(db, async (transaction) => {
    const { numUpdatedRows } = await transaction.updateTable("submissions")
      .set({ state: "done", lease_owner: null, lease_until_ms: null, first_failure: null })
      .set({ passed_checks: listPassedChecks(verdict.json) })
      .where("id", "=", id)
      .where("lease_owner", "=", workerId)
      .executeTakeFirst();
    if (numUpdatedRows === 0n) return false;
    const { createdAt, failures = [], graderHash, engineHash, ...rest } = verdict;
    await transaction.insertInto("verdicts")
      .values({
        submission_id: id,
        created_at: createdAt,
        grader_hash: graderHash,
        engine_hash: engineHash,
        ...rest,
      })
      .execute();
    await storeFailures(transaction, id, failures);
    return true;
  });
}

/**
 * Stores the failed checks of a submission, and updates everything derived from its learner's
 * verdicts. Call it in the transaction that changes the verdict.
 */
export async function storeFailures(
  transaction: Database,
  id: string,
  failures: readonly NewFailure[],
): Promise<void> {
  const { learner_id, slug, created_at } = await transaction.selectFrom("submissions")
    .where("id", "=", id)
    .select(["learner_id", "slug", "created_at"])
    .executeTakeFirstOrThrow();
  await transaction.deleteFrom("failures").where("submission_id", "=", id).execute();
  const rows = failures.map(({ check }, place) => ({
    submission_id: id,
    check_name: check,
    place,
    shape: "",
    slug,
    learner_id,
    created_at,
  }));
  if (rows.length > 0) await transaction.insertInto("failures").values(rows).execute();
  await refreshVerdictCounts(transaction, { learnerId: learner_id, slug });
  await refreshMistakes(transaction, { learnerId: learner_id, slug });
  await refreshDeepChecks(transaction, { learnerId: learner_id, slug });
  await refreshStandings(transaction, { learnerId: learner_id, slug });
}

export interface UngradedSubmission extends Pick<SubmissionTable, "id" | "state"> {
  readonly hasFailingRun?: true;
  readonly isSlow?: true;
}

/** Lists submissions that are waiting or being graded, by their position in the queue. */
export async function listUngradedSubmissions(
  db: Database,
): Promise<readonly UngradedSubmission[]> {
  const rows = await db.selectFrom("submissions")
    .where("state", "<>", DONE_STATE)
    .orderBy(rankPostponed("submissions", Date.now()))
    .orderBy("turn")
    .orderBy("id")
    .select(["id", "state", "is_slow"])
    .select((each) => each("first_failure", "is not", null).as("hasFailure"))
    .execute();
  return rows.map(({ id, state, is_slow, hasFailure }) => ({
    id,
    state,
    ...hasFailure ? { hasFailingRun: true } : {},
    ...is_slow ? { isSlow: true } : {},
  }));
}

export interface QueueStats {
  readonly queued: number;
  readonly running: number;
  /** Time at which the oldest waiting submission was stored; null if none is waiting. */
  readonly oldestQueued: string | null;
}

/**
 * Measures the length of the queue.
 *
 * @param slugs the site's exercises. Submissions to others wait until their exercise is back, and do
 * not count. Default: all count.
 */
export async function measureQueue(db: Database, slugs?: readonly string[]): Promise<QueueStats> {
  const { queued, all, oldest } = await db.selectFrom("submissions as waiting")
    .where("state", "<>", DONE_STATE)
    .$if(slugs !== undefined, (rows) => rows.where(UNINDEXED_SLUG, "in", slugs!))
    .select((each) => [
      each.fn.countAll().as("all"),
      each.fn.countAll().filterWhere("state", "=", "queued").as("queued"),
      each.fn.min("created_at").filterWhere("state", "=", "queued").as("oldest"),
    ])
    .executeTakeFirstOrThrow();
  const queuedCount = Number(queued);
  return { queued: queuedCount, running: Number(all) - queuedCount, oldestQueued: oldest };
}

/** Counts submissions that wait or are being graded, in all exercises or the given ones. */
export async function countUngradedSubmissions(
  db: Database,
  slugs?: readonly string[],
  { skipsSlow = false } = {},
): Promise<number> {
  const { count } = await db.selectFrom("submissions as waiting")
    .where("waiting.state", "<>", DONE_STATE)
    .$if(slugs !== undefined, (rows) => rows.where(UNINDEXED_SLUG, "in", slugs!))
    .$if(skipsSlow, (rows) => rows.where("is_slow", "=", 0))
    .select((each) => each.fn.countAll().as("count"))
    .executeTakeFirstOrThrow();
  return Number(count);
}
