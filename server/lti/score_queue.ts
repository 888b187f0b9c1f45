import type { Database } from "@/server/db/schema.ts";
import type { Cell } from "./cells.ts";
import type { Course } from "./courses.ts";
import { type GradebookReport, listNotices, readReport } from "./gradebook_report.ts";
import { findReason } from "./plan_cells.ts";
import { storeSentScore } from "./sent_scores.ts";

/** A course, with the newest changes that may concern its gradebook. */
export interface WatchedCourse extends Course {
  readonly lastStandingAt: string | null;
  /** Covers changes that leave no standing behind, such as a withdrawn grade or an extension. */
  readonly lastAuditId: string | null;
  /** Time at which its next column is to be compared; null if it has no column. */
  readonly compareAtMs: number | null;
}

/** The unsent scores of a course. It is only a cache of what `planCourse` returns. */
export interface ScoreQueue {
  readonly course: WatchedCourse;
  readonly comparedAtMs: number;
  /** Scores that were never tried. The newest is last, and leaves first. */
  readonly fresh: Cell[];
  /** Scores that were tried. The one that is due first is last. */
  readonly waiting: Cell[];
  /** Number of cells whose grade the gradebook has lost. */
  readonly missingCount: number;
  /** See `listNotices`. Undefined once staff have been notified. */
  readonly notices: string | null | undefined;
}

/** Work becomes late on the full minute, so a new minute may bring new zeros. */
const COMPARISON_MS = 60_000;

/** Lists the courses of a platform that get scores now. The query reads only indexes of large tables. */
export async function listWatchedCourses(
  db: Database,
  platformId: string,
): Promise<WatchedCourse[]> {
  return await db.selectFrom("courses")
    .innerJoin("cohorts", "cohorts.id", "courses.cohort_id")
    .where("courses.platform_id", "=", platformId)
    .where("courses.paused_until_ms", "<=", Date.now())
    .where("cohorts.archived_at", "is", null)
    .orderBy("courses.id")
    .selectAll("courses")
    .select((each) => [
      each.selectFrom("standings").whereRef("standings.cohort_id", "=", "courses.cohort_id")
        .select((row) => row.fn.max("updated_at").as("last")).as("lastStandingAt"),
      each.selectFrom("audit").select((row) => row.fn.max("audit.id").as("last")).as("lastAuditId"),
      each.selectFrom("line_items").whereRef("line_items.course_id", "=", "courses.id")
        .where("is_deleted", "=", 0)
        .select((row) => row.fn.min("compare_at_ms").as("first")).as("compareAtMs"),
    ])
    .execute();
}

/** Returns the queue of a course. Plans it again only if something has changed. */
export async function refreshQueue(
  db: Database,
  course: WatchedCourse,
  queue: ScoreQueue | undefined,
): Promise<ScoreQueue> {
  const nowMs = Date.now();
  const isCurrent = queue !== undefined &&
    describeState(queue.course, queue.comparedAtMs) === describeState(course, nowMs);
  if (isCurrent) return { ...queue, course };
  const report = await readReport(db, course);
  await storeFindings(db, course, report);
  const cells = report.cells.filter(({ plan }) => plan === "send");
  // A withdrawn grade goes first. Zeros go last, since a whole class may get them at once.
  const urgencyOf = (cell: Cell) => {
    if (cell.changedAt !== null) return Date.parse(cell.changedAt);
    return findReason(cell) === "no score" ? nowMs : 0;
  };
  return {
    course,
    comparedAtMs: nowMs,
    fresh: cells.filter(isFresh).sort((one, other) => urgencyOf(one) - urgencyOf(other)),
    waiting: cells.filter((cell) => !isFresh(cell))
      .sort((one, other) => other.sent.next_try_at_ms - one.sent.next_try_at_ms),
    notices: listNotices(course, report),
    missingCount: report.cells.filter(({ sent }) => sent.finding === "missing").length,
  };
}

async function storeFindings(db: Database, course: Course, report: GradebookReport): Promise<void> {
  const awaitsColumns = course.line_items_url !== null && course.columns_due_at_ms === 0;
  const isHeld = report.stop || awaitsColumns ||
    report.cells.some(({ plan }) => plan === "upgrade");
  const hold = isHeld ? course.hold : null;
  const waiting_count = report.waiting.length + report.failureCount;
  if (hold !== course.hold || waiting_count !== course.waiting_count) {
    await db.updateTable("courses").set({ hold, waiting_count })
      .where("id", "=", course.id).where("version", "=", course.version).execute();
  }
  for (const { sent } of report.excused) {
    if (sent.was_excused !== 1) await storeSentScore(db, sent, { was_excused: 1 });
  }
  // Once the score that staff declined is gone, the same number is news again.
  for (const { score, sent } of report.cells) {
    const { line_item_id, learner_id, decision, decided_score } = sent;
    if (decision !== "keep" || decided_score === null || decided_score === score) continue;
    await db.updateTable("sent_scores").set({ decided_score: null })
      .where((each) => each.and({ line_item_id, learner_id, decision, decided_score })).execute();
  }
}

function isFresh({ score, sent }: Cell): boolean {
  if (sent.refusal === null) return sent.next_try_at_ms === 0;
  return score !== sent.tried_score && sent.is_in_doubt === 0 && sent.decision !== "restore";
}

/** Returns whether another standing could have changed unnoticed, within the same millisecond. */
export function mayMissChange({ course, comparedAtMs }: ScoreQueue): boolean {
  return course.lastStandingAt !== null && Date.parse(course.lastStandingAt) >= comparedAtMs;
}

function describeState(course: WatchedCourse, atMs: number): string {
  const { version, lastStandingAt, lastAuditId } = course;
  return [version, lastStandingAt, lastAuditId, Math.floor(atMs / COMPARISON_MS)].join(" ");
}
