import type { Updateable } from "kysely";
import { SCORE_MAX } from "@/lib/score_max.ts";
import type { SentScoreTable } from "@/server/db/platform_tables.ts";
import type { Database } from "@/server/db/schema.ts";
import { SCORE_SCOPE } from "./claims.ts";
import { PlatformError } from "./platform_client.ts";
import type { PlatformConnection } from "./read_pages.ts";
import { findRefusalCause } from "./refusals.ts";
import type { UnsentScore } from "./unsent_scores.ts";

/** An unsent score whose column exists. */
export type Cell = UnsentScore & { readonly lineItemId: string; readonly url: string };

type Connection = PlatformConnection & { readonly db: Database };

/** Time that a process has to send a score. After that, another process may try. */
const RESERVATION_MS = 60_000;
/** Delay after the first refusal. Each further one multiplies it by four. */
const FIRST_RETRY_MS = 60_000;
/** Less than an hour, within which a score must arrive once nothing stops it any more. */
const RETRY_MS_MAX = 50 * 60_000;
const CANVAS_SUBMISSION = "https://canvas.instructure.com/lti/submission";
const SUCCESS = { is_in_doubt: 0, refusal: null, error: null, failures: 0, next_try_at_ms: 0 };

/**
 * Sends one score and records the result. Does nothing if another process has tried to send it
 * since it was listed.
 *
 * @throws PlatformError if the gradebook did not take it.
 */
export async function sendScore(
  connection: Connection,
  cohortId: string,
  cell: Cell,
): Promise<void> {
  const { db } = connection;
  // Moodle compares whole seconds, and refuses a timestamp that is not later than the last one.
  const timestampMs = Math.max(Date.now(), (Math.floor((cell.timestampMs ?? 0) / 1000) + 1) * 1000);
  if (!await reserveCell(db, { ...cell, cohortId }, timestampMs)) return;
  const record = (change: Updateable<SentScoreTable>) =>
    db.updateTable("sent_scores").set(change)
      .where("line_item_id", "=", cell.lineItemId)
      .where("learner_id", "=", cell.learnerId)
      .where("timestamp_ms", "=", timestampMs)
      .execute();
  const isSubmission = await isNewSubmission(db, cell);
  try {
    await postScore(connection, cell, { timestampMs, isSubmission }).catch((error) => {
      const isOutOfAttempts = error instanceof PlatformError &&
        findRefusalCause(error) === "no attempts";
      if (!isOutOfAttempts || !countsFromEarlier(cell)) throw error;
      // The time cannot be corrected, but the score can.
      return postScore(connection, cell, { timestampMs, isSubmission: false });
    });
  } catch (error) {
    if (error instanceof PlatformError) await record(describeFailure(cell, error));
    throw error;
  }
  await record({
    ...{ cohort_id: cohortId, slug: cell.slug, score: cell.score },
    ...{ is_automatic: Number(cell.isAutomatic), finding: null, found_score: null },
    sent_at: new Date().toISOString(),
    submitted_at: isSubmission ? cell.countedAt : cell.submittedAt,
    ...SUCCESS,
  });
}

/** Records that a cell which the site was to empty is empty already. */
export async function recordEmptyCell(db: Database, cell: Cell): Promise<void> {
  await db.updateTable("sent_scores")
    .set({ score: null, tried_score: null, is_automatic: 0, finding: null, ...SUCCESS })
    .where("line_item_id", "=", cell.lineItemId)
    .where("learner_id", "=", cell.learnerId)
    .where("timestamp_ms", "=", cell.timestampMs)
    .execute();
}

/** Marks a cell as in doubt before the request leaves, since the process may die meanwhile. */
async function reserveCell(
  db: Database,
  cell: Cell & { readonly cohortId: string },
  timestampMs: number,
): Promise<boolean> {
  const attempt = {
    is_in_doubt: 1,
    is_automatic: cell.isAutomatic ? 1 : cell.wasAutomatic ?? 0,
    tried_score: cell.score,
    timestamp_ms: timestampMs,
    next_try_at_ms: Date.now() + RESERVATION_MS,
  };
  const key = { line_item_id: cell.lineItemId, learner_id: cell.learnerId };
  // The row names the exercise whose score the cell holds, so a refusal must not change that.
  const origin = { cohort_id: cell.cohortId, slug: cell.slug };
  const isEmpty = cell.sentScore === null && cell.isInDoubt !== 1;
  const reserved = await db.insertInto("sent_scores")
    .values({ ...attempt, ...key, ...origin, failures: 0 })
    .onConflict((conflict) =>
      conflict.columns(["line_item_id", "learner_id"]).doUpdateSet({
        ...attempt,
        ...isEmpty && origin,
      })
        .where("sent_scores.timestamp_ms", "=", cell.timestampMs ?? -1)
    )
    .returning("slug")
    .executeTakeFirst();
  return reserved !== undefined;
}

function describeFailure(cell: Cell, error: PlatformError): Updateable<SentScoreTable> {
  const failures = cell.failures ?? 0;
  // After an outage, the whole platform waits instead.
  const delayMs = error.isOutage ? 0 : Math.min(FIRST_RETRY_MS * 4 ** failures, RETRY_MS_MAX);
  return {
    is_in_doubt: error.isOutage ? 1 : cell.isInDoubt ?? 0,
    ...!error.isOutage && { is_automatic: cell.wasAutomatic ?? 0 },
    refusal: findRefusalCause(error),
    error: error.message,
    failures: error.isOutage ? failures : failures + 1,
    next_try_at_ms: Date.now() + delayMs,
  };
}

/**
 * Returns whether Canvas should record a submission, which uses an attempt. New work is one, and a
 * regrade or a grade by hand is not. But only a submission can move Canvas's time of the work back,
 * and a time that is too late could cost the student points.
 */
async function isNewSubmission(db: Database, cell: Cell): Promise<boolean> {
  const { score, countedAt, submittedAt } = cell;
  if (countsFromEarlier(cell)) return true;
  if (score === null || countedAt === null || countedAt === submittedAt) return false;
  if (cell.manualGradeId !== null) return false;
  if (submittedAt === null) return true;
  const laterRegrade = await db.selectFrom("submissions")
    .innerJoin("verdict_history", "verdict_history.submission_id", "submissions.id")
    .where("submissions.learner_id", "=", cell.learnerId)
    .where("submissions.slug", "=", cell.slug)
    .where("verdict_history.replaced_at", ">=", countedAt)
    .select("verdict_history.id")
    .executeTakeFirst();
  return laterRegrade === undefined;
}

function countsFromEarlier({ countedAt, submittedAt }: Cell): boolean {
  return countedAt !== null && submittedAt !== null && countedAt < submittedAt;
}

/** Posts a score (LTI Assignment and Grade Services 2.0, section 3.4). */
async function postScore(
  { send, platform }: PlatformConnection,
  { url, subject, score, countedAt }: Cell,
  { timestampMs, isSubmission }: { readonly timestampMs: number; readonly isSubmission: boolean },
): Promise<void> {
  const result = score === null
    ? { activityProgress: "Initialized", gradingProgress: "NotReady" }
    : { activityProgress: "Completed", gradingProgress: "FullyGraded", scoreGiven: score };
  const submittedAt = score === null ? undefined : countedAt ?? undefined;
  // The URL's parameters belong to the platform, and must stay.
  const response = await send(platform, SCORE_SCOPE, url.replace(/\?|$/, "/scores$&"), {
    method: "POST",
    headers: { "Content-Type": "application/vnd.ims.lis.v1.score+json" },
    body: JSON.stringify({
      userId: subject,
      ...result,
      scoreMaximum: SCORE_MAX,
      timestamp: new Date(timestampMs).toISOString(),
      submission: submittedAt && { submittedAt },
      [CANVAS_SUBMISSION]: { new_submission: isSubmission, submitted_at: submittedAt },
    }),
  });
  await response.body?.cancel();
}
