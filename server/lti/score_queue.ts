import type { Database } from "@/server/db/schema.ts";
import type { Course } from "./courses.ts";
import { listUnsentScores, type UnsentScore } from "./unsent_scores.ts";

/** A course, with the newest changes that may concern its gradebook. */
export interface WatchedCourse extends Course {
  readonly lastStandingAt: string | null;
  /** Covers changes that leave no standing behind, such as a withdrawn grade or an extension. */
  readonly lastAuditId: string | null;
  /** Time at which its next column is to be compared; null if it has no column. */
  readonly compareAtMs: number | null;
  /** A student whose grades are to be checked, if there is one. */
  readonly returnedLearnerId: string | null;
}

/** The unsent scores of a course. It is only a cache of what `listUnsentScores` returns. */
export interface ScoreQueue {
  readonly course: WatchedCourse;
  readonly comparedAtMs: number;
  /** Scores that were never tried. The newest is last, and leaves first. */
  readonly fresh: UnsentScore[];
  /** Scores that were tried. The one that is due first is last. */
  readonly waiting: UnsentScore[];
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
        .select((row) => row.fn.min("compare_at_ms").as("first")).as("compareAtMs"),
      each.selectFrom("course_people").whereRef("course_people.course_id", "=", "courses.id")
        .where("has_returned", "=", 1).select("learner_id").limit(1).as("returnedLearnerId"),
    ])
    .execute();
}

/** Returns the queue of a course. Compares its gradebook again only if something has changed. */
export async function refreshQueue(
  db: Database,
  course: WatchedCourse,
  queue: ScoreQueue | undefined,
): Promise<ScoreQueue> {
  const nowMs = Date.now();
  const isCurrent = queue !== undefined &&
    describeState(queue.course, queue.comparedAtMs) === describeState(course, nowMs);
  if (isCurrent) return { ...queue, course };
  const scores = (await listUnsentScores(db, course, nowMs))
    .filter(({ lineItemId }) => lineItemId !== null || course.columns_error === null);
  // A withdrawn grade goes first. Zeros and old exercises' scores go last, since they may be sent
  // or taken back for a whole class at once.
  const urgencyOf = ({ changedAt, score, wasAutomatic, slug, sentSlug }: UnsentScore) => {
    if (changedAt !== null) return Date.parse(changedAt);
    return score === null && wasAutomatic !== 1 && slug === sentSlug ? nowMs : 0;
  };
  const isFresh = ({ nextTryAtMs, score, triedScore, refusal }: UnsentScore) =>
    score !== triedScore || (!nextTryAtMs && refusal === null);
  return {
    course,
    comparedAtMs: nowMs,
    fresh: scores.filter(isFresh).sort((one, other) => urgencyOf(one) - urgencyOf(other)),
    waiting: scores.filter((score) => !isFresh(score))
      .sort((one, other) => other.nextTryAtMs! - one.nextTryAtMs!),
  };
}

/** Returns whether another standing could have changed unnoticed, within the same millisecond. */
export function mayMissChange({ course, comparedAtMs }: ScoreQueue): boolean {
  return course.lastStandingAt !== null && Date.parse(course.lastStandingAt) >= comparedAtMs;
}

function describeState(course: WatchedCourse, atMs: number): string {
  const { version, lastStandingAt, lastAuditId } = course;
  return [version, lastStandingAt, lastAuditId, Math.floor(atMs / COMPARISON_MS)].join(" ");
}
