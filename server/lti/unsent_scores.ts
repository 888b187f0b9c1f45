import { sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";

/** A score that a platform's gradebook does not have yet. */
export interface UnsentScore {
  readonly cohortId: string;
  readonly learnerId: string;
  readonly learnerName: string;
  readonly slug: string;
  readonly score: number;
  /** The learner's id at the platform. */
  readonly subject: string;
  readonly platformId: string;
  /** URL of the exercise's column; null if it is not known yet. */
  readonly lineItemUrl: string | null;
  /** URL for adding columns. */
  readonly lineItemsUrl: string | null;
  /** Number of failures since the last success. */
  readonly failures: number;
  /** Reason of the last failure. */
  readonly error: string | null;
}

type ScoreKey = Pick<UnsentScore, "cohortId" | "learnerId" | "slug">;

/**
 * Lists scores that differ from the gradebook's, of learners who came from a course.
 *
 * @param filter `nowMs`: only those that may be sent at this time; `hasFailed`: only those
 * that the gradebook did not accept.
 */
export async function listUnsentScores(
  db: Database,
  filter: {
    readonly cohortId?: string;
    readonly nowMs?: number;
    readonly hasFailed?: boolean;
    readonly limit: number;
  },
): Promise<UnsentScore[]> {
  const { cohortId, nowMs, hasFailed = false, limit } = filter;
  const rows = await selectUnsentScores(db)
    .$if(cohortId !== undefined, (query) => query.where("courses.cohort_id", "=", cohortId!))
    .$if(hasFailed, (query) => query.where("sent_scores.error", "is not", null))
    .$if(nowMs !== undefined, (query) =>
      query.where((each) =>
        each.or([
          each("sent_scores.next_try_at_ms", "is", null),
          each("sent_scores.next_try_at_ms", "<=", nowMs!),
        ])
      ))
    .orderBy("standings.updated_at")
    .orderBy("standings.learner_id")
    .orderBy("standings.slug")
    .limit(limit)
    .select([
      "standings.cohort_id as cohortId",
      "standings.learner_id as learnerId",
      "learners.name as learnerName",
      "standings.slug",
      "standings.score",
      "identities.subject",
      "platforms.id as platformId",
      "line_items.url as lineItemUrl",
      "courses.line_items_url as lineItemsUrl",
      "sent_scores.failures",
      "sent_scores.error",
    ])
    .execute();
  return rows.map(({ failures, ...row }) => ({ ...row, failures: failures ?? 0 }));
}

/** Returns when a score of any course last changed. Much faster than `listUnsentScores`. */
export async function readLastScoreChange(db: Database): Promise<string | null> {
  const { last } = await db.selectFrom("standings")
    .where("cohort_id", "in", db.selectFrom("courses").select("cohort_id"))
    .select((each) => each.fn.max("updated_at").as("last"))
    .executeTakeFirstOrThrow();
  return last;
}

/**
 * Counts the scores of a cohort that a gradebook did not accept, up to a limit. Fast if there are
 * none.
 */
export async function countFailedScores(
  db: Database,
  cohortId: string,
  limit: number,
): Promise<number> {
  const failed = await db.selectFrom("sent_scores")
    .where("cohort_id", "=", cohortId)
    .where("error", "is not", null)
    .select("slug")
    .limit(1)
    .executeTakeFirst();
  if (failed === undefined) return 0;
  // Check the rows one by one, since some belong to people who have left, or to a removed platform.
  return (await listUnsentScores(db, { cohortId, hasFailed: true, limit })).length;
}

/** Selects the scores of all cohorts that differ from those that the gradebook has accepted. */
function selectUnsentScores(db: Database) {
  return db.selectFrom("courses")
    .innerJoin("platforms", "platforms.id", "courses.platform_id")
    .innerJoin("cohorts", "cohorts.id", "courses.cohort_id")
    .innerJoin("standings", "standings.cohort_id", "courses.cohort_id")
    .innerJoin(
      "cohort_exercises",
      (join) =>
        join.onRef("cohort_exercises.cohort_id", "=", "standings.cohort_id")
          .onRef("cohort_exercises.slug", "=", "standings.slug"),
    )
    .innerJoin(
      "identities",
      (join) =>
        join.onRef("identities.learner_id", "=", "standings.learner_id")
          .on("identities.issuer", "=", sql<string>`'lti:' || platforms.issuer`),
    )
    .innerJoin("learners", "learners.id", "standings.learner_id")
    .leftJoin("line_items", (join) =>
      join.onRef("line_items.cohort_id", "=", "standings.cohort_id")
        .onRef("line_items.slug", "=", "standings.slug"))
    .leftJoin(
      "sent_scores",
      (join) =>
        join.onRef("sent_scores.cohort_id", "=", "standings.cohort_id")
          .onRef("sent_scores.learner_id", "=", "standings.learner_id")
          .onRef("sent_scores.slug", "=", "standings.slug"),
    )
    .where("cohorts.archived_at", "is", null)
    // Leave out exercises without a graded submission.
    .where("standings.state", "!=", "queued")
    .where((each) => each.not(each.and({ "standings.state": "our fault", "standings.score": 0 })))
    .where((each) =>
      each.or([
        each("line_items.url", "is not", null),
        each("courses.line_items_url", "is not", null),
      ])
    )
    .where((each) =>
      each.or([
        each("sent_scores.score", "is", null),
        each("sent_scores.score", "!=", each.ref("standings.score")),
      ])
    );
}

/**
 * Reserves a score for the process that sends it. After `untilMs`, another process may try.
 *
 * @returns false if another process is sending it.
 */
export async function reserveScore(
  db: Database,
  { cohortId, learnerId, slug }: ScoreKey,
  { nowMs, untilMs }: { readonly nowMs: number; readonly untilMs: number },
): Promise<boolean> {
  const reserved = await db.insertInto("sent_scores")
    .values({
      cohort_id: cohortId,
      learner_id: learnerId,
      slug,
      score: null,
      sent_at: null,
      error: null,
      failures: 0,
      next_try_at_ms: untilMs,
    })
    .onConflict((conflict) =>
      conflict.columns(["cohort_id", "learner_id", "slug"])
        .doUpdateSet({ next_try_at_ms: untilMs })
        .where("sent_scores.next_try_at_ms", "<=", nowMs)
    )
    .returning("slug")
    .executeTakeFirst();
  return reserved !== undefined;
}

export async function markScoreSent(
  db: Database,
  { score, ...key }: ScoreKey & { readonly score: number },
  nowMs: number,
): Promise<void> {
  const sentAt = new Date(nowMs).toISOString();
  const state = { score, sent_at: sentAt, error: null, failures: 0, next_try_at_ms: 0 };
  await updateSentScore(db, key, state);
}

/** Records a failure, and when to try again. */
export async function recordSendingFailure(
  db: Database,
  { error, failures, ...key }: ScoreKey & { readonly error: string; readonly failures: number },
  retryAtMs: number,
): Promise<void> {
  const state = { error, failures: failures + 1, next_try_at_ms: retryAtMs };
  await updateSentScore(db, key, state);
}

async function updateSentScore(
  db: Database,
  { cohortId, learnerId, slug }: ScoreKey,
  change: Record<string, string | number | null>,
): Promise<void> {
  await db.updateTable("sent_scores").set(change)
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "=", learnerId)
    .where("slug", "=", slug)
    .execute();
}
