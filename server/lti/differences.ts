/** Differences between a gradebook and the site that only staff can settle. */
import { sql } from "kysely";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { type Course, listCourses, touchCourse } from "./courses.ts";
import {
  type LineItem,
  listLineItems,
  scheduleComparison,
  selectLineItemIds,
  updateLineItem,
} from "./line_items.ts";
import { listCells } from "./unsent_scores.ts";

/** A cell in which the gradebook has a value that the site did not send. */
export interface Difference {
  readonly lineItemId: string;
  readonly learnerId: string;
  readonly slug: string;
  /** The site's score; null if it has none. */
  readonly score: number | null;
  /** The gradebook's value on the site's scale; null if the cell is empty. */
  readonly foundScore: number | null;
  /** True if staff have chosen to keep the gradebook's value. */
  readonly isKept: boolean;
}

/**
 * Counts what waits for staff in the gradebooks of a cohort: grades that differ, and columns that
 * count twice. Fast if there is nothing.
 */
export async function countGradebookDifferences(db: Database, cohortId: string): Promise<number> {
  let count = 0;
  for (const course of await listCourses(db, cohortId)) {
    count += (await listDifferences(db, course)).filter(({ isKept }) => !isKept).length;
    count += (await listDoubledColumns(db, course)).length;
  }
  return count;
}

/** Lists the differences that the last comparisons found in a course's gradebook. */
export async function listDifferences(db: Database, course: Course): Promise<Difference[]> {
  const isChanged = sql<boolean>`sent_scores.finding in ('changed', 'kept')`;
  const learnerIds = db.selectFrom("sent_scores")
    .where("line_item_id", "in", selectLineItemIds(db, course.id))
    .where(isChanged)
    .select("learner_id");
  // Naming the learners first saves going through the cells of the whole class.
  const where = sql<boolean>`(memberships.learner_id in ${learnerIds} and ${isChanged})`;
  if (await learnerIds.limit(1).executeTakeFirst() === undefined) return [];
  return (await listCells(db, course, { nowMs: Date.now(), where }))
    .filter(({ score, foundScore }) => score !== foundScore)
    .map(({ lineItemId, learnerId, slug, score, foundScore, finding }) => (
      { lineItemId: lineItemId!, learnerId, slug, score, foundScore, isKept: finding === "kept" }
    ));
}

/** Lists the site's own columns that stay beside a link's, unless staff have chosen to keep them. */
export async function listDoubledColumns(db: Database, course: Course): Promise<LineItem[]> {
  const cohort = await db.selectFrom("cohorts").where("id", "=", course.cohort_id)
    .select("archived_at").executeTakeFirstOrThrow();
  if (cohort.archived_at !== null) return [];
  return (await listLineItems(db, course.id)).filter(({ replacement }) => replacement === "waits");
}

/** An action of staff on a course's gradebook. */
export interface GradebookAction {
  readonly course: Course;
  readonly actorId: string;
}

/** Keeps the gradebook's values of some differences, or sends the site's scores over them. */
export async function settleDifferences(
  db: Database,
  action: GradebookAction,
  { differences, keeps }: { readonly differences: readonly Difference[]; readonly keeps: boolean },
): Promise<void> {
  const detail = { [keeps ? "keptGrades" : "replacedGrades"]: differences.length };
  await changeGradebook(db, { ...action, detail }, async (transaction) => {
    for (const { lineItemId, learnerId } of differences) {
      await transaction.updateTable("sent_scores")
        .set(keeps ? { finding: "kept" } : { ...SEND_AGAIN, finding: null, found_score: null })
        .where("line_item_id", "=", lineItemId).where("learner_id", "=", learnerId)
        .where("finding", "in", ["changed", "kept"])
        .execute();
    }
    if (keeps) return;
    // Moodle accepts a score for an overridden grade, and shows the override all the same.
    await transaction.updateTable("line_items").set({ compare_at_ms: 0 })
      .where("id", "in", differences.map(({ lineItemId }) => lineItemId)).execute();
  });
}

/** Leaves the site's own column beside a link's for good. */
export async function keepColumn(db: Database, action: GradebookAction, column: LineItem) {
  await changeGradebook(
    db,
    { ...action, detail: { keptColumn: column.slug } },
    (transaction) => updateLineItem(transaction, column.id, { replacement: "declined" }),
  );
}

/** Makes the sender compare a course's whole gradebook now. */
export async function compareNow(db: Database, action: GradebookAction): Promise<void> {
  const detail = { comparedGradebook: true };
  await changeGradebook(
    db,
    { ...action, detail },
    (transaction) => scheduleComparison(transaction, action.course.id),
  );
}

/** Sends every score of a course again, except to cells in which a person's value is known. */
export async function sendAllScoresAgain(db: Database, action: GradebookAction): Promise<void> {
  const detail = { sentAllScoresAgain: true };
  await changeGradebook(db, { ...action, detail }, async (transaction) => {
    await transaction.updateTable("sent_scores").set({ finding: "missing", next_try_at_ms: 0 })
      .where("line_item_id", "in", selectLineItemIds(transaction, action.course.id))
      .where("score", "is not", null)
      .where("finding", "is", null)
      .execute();
  });
}

/** A cell in doubt is written, whatever it holds. */
const SEND_AGAIN = { is_in_doubt: 1, next_try_at_ms: 0 } as const;

async function changeGradebook(
  db: Database,
  { course, actorId, detail }: GradebookAction & { readonly detail: object },
  change: (transaction: Database) => Promise<void>,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    await change(transaction);
    await touchCourse(transaction, course.id, { paused_until_ms: 0 });
    const entry = { actorId, action: "cohort.change", subject: course.cohort_id } as const;
    await recordAudit(transaction, { ...entry, detail: { course: course.title, ...detail } });
  });
}
