/** The only place that changes a grade in a gradebook. */
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { SCORE_MAX } from "../classes/grades/score_max.ts";
import { forgetAttempt, recordChange } from "./cell_changes.ts";
import { type Cell, reloadCell } from "./cells.ts";
import { SCORE_SCOPE } from "./claims.ts";
import { compareCells } from "./compare_cells.ts";
import { type Course, findStop, noteActivity, reloadCourse, touchCourse } from "./courses.ts";
import { isUnreadable, type LineItem, updateLineItem } from "./line_items.ts";
import { countsFromEarlier, findReason, isApproved, planCell } from "./plan_cells.ts";
import { PlatformError, toPlatformError } from "./platform_client.ts";
import { findRefusalCause, isRefusal } from "./refusals.ts";
import { holdsScore, readResults, type ResultSource, toScore } from "./results.ts";
import { type SentScore, storeSentScore } from "./sent_scores.ts";

/** A write that the rules have allowed. `sent` is the cell's row from before. */
interface Attempt extends Cell {
  readonly column: LineItem;
  readonly value: { readonly score: number | null; readonly feedback: string | null };
  readonly timestampMs: number;
}

/** Time that a process has to send a score. After that, another process may try. */
const RESERVATION_MS = 60_000;
/** Delay after the first refusal. Each further one multiplies it by four. */
const FIRST_RETRY_MS = 60_000;
/** Less than an hour, within which a score must arrive once nothing stops it any more. */
const RETRY_MS_MAX = 50 * 60_000;
const CANVAS_SUBMISSION = "https://canvas.instructure.com/lti/submission";

/**
 * Reads a cell, and writes it if the rules still allow that. Does nothing if its score has changed
 * since it was listed, or if another process has tried it.
 *
 * @param readsColumn true to read the whole column, which shows whether the course was reset.
 * @throws PlatformError if the cell could not be read or written.
 */
export async function writeCell(
  source: ResultSource,
  course: Course,
  listed: Cell,
  readsColumn: boolean,
): Promise<void> {
  // Moodle refuses a score that is not later than the grade, so a time from before the reading
  // protects what a teacher enters after it. It compares whole seconds.
  const timestampMs = Math.max(
    Date.now(),
    (Math.floor(listed.sent.timestamp_ms / 1000) + 1) * 1000,
  );
  const query = { course, column: listed.column! };
  const readCell = () => compareCells(source, { ...query, person: listed });
  const reading = await (readsColumn ? compareCells(source, query).then(readCell) : readCell())
    .catch(toPlatformError);
  if (reading instanceof Set && !reading.has(listed.learnerId)) return;
  const readError = reading instanceof PlatformError ? reading : undefined;
  const attempt = await inTransaction(
    source.db,
    (transaction) => beginAttempt(transaction, course, listed, { readError, timestampMs }),
  );
  if (attempt === undefined) return;
  if (attempt instanceof PlatformError) throw attempt;
  const error = await sendAttempt(source, course, attempt);
  // Only the cell shows whether the platform failed before it stored the score, or after.
  if (error?.status === 500) await readCell().catch(toPlatformError);
  if (error) throw error;
  if (!readError) await readBack(source, course, attempt);
}

/** Applies the rules. Records the change before its request leaves, since the process may die. */
async function beginAttempt(
  db: Database,
  { id: courseId }: Course,
  listed: Cell,
  { readError, timestampMs }: { readonly readError?: PlatformError; readonly timestampMs: number },
): Promise<Attempt | PlatformError | undefined> {
  const course = await reloadCourse(db, courseId);
  const cell = course && await reloadCell(db, course, listed);
  if (course === undefined || cell?.column === undefined) return undefined;
  const { column, sent, slug } = cell;
  const isAsListed = cell.score === listed.score && sent.timestamp_ms === listed.sent.timestamp_ms;
  const hold = await findStop(db, course) ?? course.hold;
  if (!isAsListed || planCell({ ...course, hold }, cell) !== "send") return undefined;
  const reason = findReason(cell);
  const value = reason === "restored"
    ? { score: sent.decided_score, feedback: sent.decided_feedback }
    : { score: cell.score, feedback: null };
  if (readError && !(isRefusal(readError) && isUnreadable(column))) {
    const tried_score = sent.is_in_doubt === 1 ? sent.tried_score : value.score;
    await storeSentScore(db, sent, { ...describeFailure(sent, readError, "read"), tried_score });
    return readError;
  }
  await storeSentScore(db, sent, {
    ...{ is_in_doubt: 1, tried_score: value.score, timestamp_ms: timestampMs, refusal: null },
    next_try_at_ms: Date.now() + RESERVATION_MS,
    // The row says what the cell may hold, so an attempt can only add to that.
    ...reason === "zero" && { is_automatic: 1 },
    ...sent.score === null && sent.is_in_doubt === 0 && { slug },
  });
  // An attempt that got no answer has its record already.
  const isRepeated = sent.is_in_doubt === 1 && sent.tried_score === value.score;
  if (!isRepeated) {
    await recordChange(db, sent, {
      ...{ slug, new_score: value.score, reason, timestamp_ms: timestampMs },
      was_read: Number(readError === undefined),
      decided_by: isApproved(cell) ? sent.decided_by : null,
    });
  }
  return { ...cell, column, value, timestampMs };
}

/** Sends a score, and stores the outcome. Returns the platform's error, if any. */
async function sendAttempt(source: ResultSource, course: Course, attempt: Attempt) {
  const { sent, slug, value: { score, feedback }, timestampMs } = attempt;
  const reason = findReason(attempt);
  // In Canvas, a submission uses an attempt. But nothing else moves its time of the work back, and
  // a time that is too late could cost the student points.
  const correctsTime = reason !== "restored" && countsFromEarlier(attempt);
  const isSubmission = reason === "submission" || correctsTime;
  let error = await postScore(source, attempt, isSubmission).catch(toPlatformError);
  if (error && correctsTime && findRefusalCause(error) === "no attempts") {
    error = await postScore(source, attempt, false).catch(toPlatformError);
  }
  await inTransaction(source.db, async (transaction) => {
    const update = updateAttempt(transaction, attempt);
    if (error) {
      await update.set(describeFailure(sent, error, "write")).execute();
      if (!isRefusal(error)) return;
      const { is_in_doubt, is_automatic, tried_score } = sent;
      await update.set({ is_in_doubt, is_automatic, ...is_in_doubt && { tried_score } }).execute();
      return await forgetAttempt(transaction, { ...sent, timestamp_ms: timestampMs });
    }
    await update.set({
      ...{ cohort_id: course.cohort_id, slug, score, sent_at: new Date().toISOString() },
      ...{ finding: null, found_score: score, found_feedback: feedback },
      ...{ is_in_doubt: 0, error: null, failures: 0, next_try_at_ms: 0 },
      is_automatic: Number(reason === "zero"),
      ...score !== null && { was_excused: null },
      submitted_at: isSubmission ? attempt.countedAt : sent.submitted_at,
    }).execute();
    const decision = reason === "restored" ? "keep" : null;
    // Staff may have made another decision meanwhile.
    await update.set({ decision, decided_score: attempt.score, decided_feedback: null })
      .where("decision", "=", reason === "restored" ? "restore" : "send").execute();
    await noteActivity(transaction, course.id, "score");
  });
  return error;
}

/**
 * Learns how the gradebook shows a score that it has just accepted. A scale or a multiplier makes
 * another number of it, which would later look like a person's grade.
 */
async function readBack(source: ResultSource, course: Course, attempt: Attempt): Promise<void> {
  const { column, subject, value } = attempt;
  const { results } = await readResults(source, { course, column, person: attempt });
  const result = results.get(subject);
  if (holdsScore(result, value.score)) return;
  if (result?.feedback === null && result.points !== null && value.score !== null) {
    await updateAttempt(source.db, attempt).set({ finding: null, found_score: toScore(result) })
      .execute();
    await touchCourse(source.db, course.id);
  } else await updateLineItem(source.db, column.id, { compare_at_ms: 0 });
}

/** Updates a cell's row, unless there has been a later attempt. */
function updateAttempt(db: Database, { column, learnerId, timestampMs }: Attempt) {
  return db.updateTable("sent_scores").where("line_item_id", "=", column.id)
    .where("learner_id", "=", learnerId).where("timestamp_ms", "=", timestampMs);
}

function describeFailure({ failures }: SentScore, error: PlatformError, step: "read" | "write") {
  // After an outage, the whole platform waits instead.
  const delayMs = error.isOutage ? 0 : Math.min(FIRST_RETRY_MS * 4 ** failures, RETRY_MS_MAX);
  return {
    refusal: findRefusalCause(error, step),
    error: error.message,
    failures: error.isOutage ? failures : failures + 1,
    next_try_at_ms: Date.now() + delayMs,
  };
}

/** Posts a score (LTI Assignment and Grade Services 2.0, section 3.4). */
async function postScore(
  { send, platform }: ResultSource,
  { column, subject, countedAt, value: { score, feedback }, timestampMs }: Attempt,
  isSubmission: boolean,
): Promise<undefined> {
  const result = score === null
    ? { activityProgress: "Initialized", gradingProgress: "NotReady" }
    : { activityProgress: "Completed", gradingProgress: "FullyGraded", scoreGiven: score };
  const submittedAt = score === null ? undefined : countedAt ?? undefined;
  // The URL's parameters belong to the platform, and must stay.
  const response = await send(platform, SCORE_SCOPE, column.url.replace(/\?|$/, "/scores$&"), {
    method: "POST",
    headers: { "Content-Type": "application/vnd.ims.lis.v1.score+json" },
    body: JSON.stringify({
      userId: subject,
      ...result,
      scoreMaximum: SCORE_MAX,
      comment: feedback ?? undefined,
      timestamp: new Date(timestampMs).toISOString(),
      submission: submittedAt && { submittedAt },
      [CANVAS_SUBMISSION]: { new_submission: isSubmission, submitted_at: submittedAt },
    }),
  });
  await response.body?.cancel();
}
