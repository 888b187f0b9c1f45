/** The sender's tasks that read a gradebook's grades. */
import type { Database } from "@/server/db/schema.ts";
import { ScopeRefusal } from "./authorized_requests.ts";
import { compareCells, type Comparison } from "./compare_cells.ts";
import { type Course, selectCoursePeople, touchCourse } from "./courses.ts";
import { type LineItem, selectLineItemIds, updateLineItem } from "./line_items.ts";
import { PlatformError } from "./platform_client.ts";
import type { PlatformConnection } from "./read_pages.ts";

type Connection = PlatformConnection & { readonly db: Database };

/** Interval at which the site compares each column. */
const COMPARE_INTERVAL_MS = 60 * 60_000;

const CUT_MESSAGE = "The column has more grades than Truthlab reads.";

/** Compares the column that has been due for longest, unless another process has taken it. */
export async function compareNextColumn(connection: Connection, course: Course): Promise<void> {
  const { db } = connection;
  const column = await db.selectFrom("line_items").where("course_id", "=", course.id)
    .where("compare_at_ms", "<=", Date.now())
    .orderBy("compare_at_ms").orderBy("id")
    .selectAll().limit(1).executeTakeFirst();
  if (column === undefined) return;
  const taken = await db.updateTable("line_items")
    .set({ compare_at_ms: Date.now() + COMPARE_INTERVAL_MS })
    .where("id", "=", column.id).where("compare_at_ms", "=", column.compare_at_ms)
    .returning("id").executeTakeFirst();
  if (taken === undefined) return;
  const comparison = await tryToCompare(connection, course, { column }).catch(async (error) => {
    await updateLineItem(db, column.id, { compare_at_ms: Date.now() });
    throw error;
  });
  if (comparison === undefined) return;
  await updateLineItem(db, column.id, {
    compared_at: new Date().toISOString(),
    results_error: comparison.isCut ? CUT_MESSAGE : null,
  });
}

/**
 * Compares the cells of a student who has come back from the course. Unenrollment deletes all
 * their grades, so this stops at the first cell that is intact: usually after one request.
 */
export async function comparePerson(
  connection: Connection,
  course: Course,
  learnerId: string,
): Promise<void> {
  const { db } = connection;
  await db.updateTable("course_people").set({ has_returned: 0 })
    .where("course_id", "=", course.id).where("learner_id", "=", learnerId).execute();
  const person = await selectCoursePeople(db, course)
    .where("course_people.learner_id", "=", learnerId).executeTakeFirst();
  if (person === undefined) return;
  const { subject } = person;
  const retried = await db.updateTable("sent_scores").set({ next_try_at_ms: 0 })
    .where("learner_id", "=", learnerId)
    .where("line_item_id", "in", selectLineItemIds(db, course.id))
    .where("refusal", "=", "not a student")
    .returning("slug").execute();
  if (retried.length > 0) await touchCourse(db, course.id);
  const columns = await db.selectFrom("sent_scores")
    .innerJoin("line_items", "line_items.id", "sent_scores.line_item_id")
    .where("learner_id", "=", learnerId)
    .where("course_id", "=", course.id)
    .where("score", "is not", null)
    .where("results_error", "is", null)
    .orderBy("sent_at")
    .select(["line_items.id", "line_items.url"])
    .execute();
  for (const column of columns) {
    const comparison = await tryToCompare(connection, course, { column, subject });
    if (comparison?.findings.get(learnerId) === null) break;
  }
}

/**
 * Compares a column or a cell. If the platform refuses, records that and returns undefined, since
 * scores must keep flowing.
 *
 * @throws PlatformError during an outage.
 */
export async function tryToCompare(
  connection: Connection,
  course: Course,
  cells: { readonly column: Pick<LineItem, "id" | "url">; readonly subject?: string },
): Promise<Comparison | undefined> {
  const { db } = connection;
  try {
    return await compareCells(connection, course, cells);
  } catch (error) {
    if (!(error instanceof PlatformError) || error.isOutage) throw error;
    await db.updateTable("line_items")
      .set({ results_error: error.message, compare_at_ms: Date.now() + COMPARE_INTERVAL_MS })
      .where("course_id", "=", course.id)
      .$if(!(error instanceof ScopeRefusal), (query) => query.where("id", "=", cells.column.id))
      .execute();
    await touchCourse(db, course.id);
    return undefined;
  }
}
