import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { type Course, listCourses, touchCourse } from "./courses.ts";
import { scheduleComparison, selectLineItemIds } from "./line_items.ts";
import type { GradebookProblem } from "./refusals.ts";
import { listUnsentScores, type UnsentScore } from "./unsent_scores.ts";

/** A score that has not reached a gradebook because something is wrong. */
export interface FailedScore extends Pick<UnsentScore, "learnerId" | "slug" | "score"> {
  readonly problem: GradebookProblem;
  /** The platform's answer. */
  readonly error: string;
}

/** Lists the scores that a course's gradebook lacks because of a problem. Fast if there is none. */
export async function listFailedScores(db: Database, course: Course): Promise<FailedScore[]> {
  const { outage_error, columns_error } = course;
  if (outage_error === null && columns_error === null) {
    const refused = await db.selectFrom("sent_scores")
      .where("line_item_id", "in", selectLineItemIds(db, course.id))
      .where("refusal", "is not", null)
      .select("slug")
      .limit(1)
      .executeTakeFirst();
    if (refused === undefined) return [];
  }
  return (await listUnsentScores(db, course, Date.now())).flatMap((score): FailedScore[] => {
    const { refusal, error, lineItemId } = score;
    // Nobody sees the cell of a person who has left, so staff need not hear that it is not emptied.
    if (refusal === "not a student" && score.score === null) return [];
    if (refusal !== null) return [{ ...score, problem: refusal, error: error! }];
    if (outage_error !== null) return [{ ...score, problem: "outage", error: outage_error }];
    if (lineItemId !== null || columns_error === null) return [];
    return [{ ...score, problem: "no column", error: columns_error }];
  });
}

/** Counts the failed scores of all courses of a cohort. */
export async function countFailedScores(db: Database, cohortId: string): Promise<number> {
  let count = 0;
  for (const course of await listCourses(db, cohortId)) {
    count += (await listFailedScores(db, course)).length;
  }
  return count;
}

/** Makes a course's failed scores due now, and compares its gradebook. New scores still go first. */
export async function retryFailedScores(
  db: Database,
  course: Course,
  actorId: string,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    await transaction.updateTable("sent_scores").set({ next_try_at_ms: 0 })
      .where("line_item_id", "in", selectLineItemIds(transaction, course.id))
      .where("refusal", "is not", null)
      .execute();
    await touchCourse(transaction, course.id, { paused_until_ms: 0 });
    await scheduleComparison(transaction, course.id);
    const detail = { course: course.title, sentScoresAgain: true };
    const entry = { actorId, action: "cohort.change", subject: course.cohort_id, detail } as const;
    await recordAudit(transaction, entry);
  });
}
