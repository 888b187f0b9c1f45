import { columnTitleOf } from "@/server/exercises/gradebook_columns.ts";
import { sql } from "kysely";
import { IS_STAFF_MEMBER } from "@/server/classes/roster/staff_members.ts";
import type { ExerciseCatalog } from "@/server/exercises/exercises.ts";
import type { Cell } from "./cells.ts";
import { compareCells } from "./compare_cells.ts";
import { storeCourseRole } from "./course_people.ts";
import { type Course, isIdentityAt, reloadCourse, touchCourse } from "./courses.ts";
import { type LineItem, listLineItems, selectLineItemIds, updateLineItem } from "./line_items.ts";
import { listParticipants } from "./participants.ts";
import { PlatformError, toPlatformError } from "./platform_client.ts";
import { findRefusalCause } from "./refusals.ts";
import type { ResultSource } from "./results.ts";
import { addColumn, type ColumnService, updateColumns } from "./update_columns.ts";
import { writeCell } from "./write_cell.ts";

/** The context of one round's tasks. Each task throws a PlatformError if it fails. */
export interface TaskContext extends ResultSource {
  readonly grading: ExerciseCatalog;
  /** Columns that this round has added. A 404 does not replace them, or it might never end. */
  readonly addedColumnIds: Set<string>;
  /** Columns that this round has read as a whole before a zero. */
  readonly readColumnIds: Set<string>;
}

/** Interval at which the site compares each column, and the delay after an error. */
const COMPARE_MS = { usual: 60 * 60_000, afterError: 5 * 60_000 };
/** Interval at which the site looks for columns that were added, duplicated or deleted. */
const COLUMNS_INTERVAL_MS = 10 * 60_000;
/** Time that a process has to add a column. After that, another process may try. */
const ADDING_MS = 60_000;

/** Sends a score. If it has no column, only finds or adds one, which queues the score again. */
export async function deliverScore(
  context: TaskContext,
  course: Course,
  cell: Cell,
): Promise<void> {
  const { addedColumnIds, readColumnIds } = context;
  if (cell.column === undefined) return await ensureColumn(context, course, cell.slug);
  const { id } = cell.column;
  // A new student's empty cell does not show that the course was reset for their term.
  const readsColumn = cell.isAutomatic && !readColumnIds.has(id);
  try {
    await writeCell(context, course, cell, readsColumn);
    if (readsColumn) readColumnIds.add(id);
  } catch (error) {
    const isMissing = toPlatformError(error).status === 404;
    if (isMissing && !addedColumnIds.has(id)) await checkIfDeleted(context, course, cell.column);
    throw error;
  }
}

/** Compares the column that has been due for longest, unless another process has taken it. */
export async function compareNextColumn(context: TaskContext, course: Course): Promise<void> {
  const { db } = context;
  const next = selectLineItemIds(db, course.id).where("is_deleted", "=", 0)
    .orderBy("compare_at_ms").orderBy("id").limit(1);
  const column = await db.updateTable("line_items")
    .set({ compare_at_ms: Date.now() + COMPARE_MS.usual })
    .where("id", "=", next).where("compare_at_ms", "<=", Date.now())
    .returningAll().executeTakeFirst();
  if (column === undefined) return;
  const outcome = await compareCells(context, { course, column }).catch(toPlatformError);
  if (!(outcome instanceof PlatformError)) {
    const noError = { results_refusal: null, results_error: null };
    return updateLineItem(db, column.id, { ...noError, compared_at: new Date().toISOString() });
  }
  // A column that is too slow must not keep pausing its platform, so it waits for its next turn.
  if (outcome.isOutage) throw outcome;
  const cause = findRefusalCause(outcome);
  const isLasting = cause !== "error" && cause === column.results_refusal;
  await updateLineItem(db, column.id, {
    results_refusal: cause,
    results_error: outcome.message,
    compare_at_ms: Date.now() + (isLasting ? COMPARE_MS.usual : COMPARE_MS.afterError),
  });
  throw outcome;
}

/**
 * Finds members who have enrolled in a course without opening the site from it, and students whose
 * grades are missing because they have left. Reads the participants only if there can be any.
 */
export async function followEnrollments(context: TaskContext, course: Course): Promise<void> {
  const { db } = context;
  const memberIds = db.selectFrom("memberships").where("cohort_id", "=", course.cohort_id)
    .where(({ not }) => not(IS_STAFF_MEMBER)).select("learner_id");
  const losingIds = db.selectFrom("sent_scores").where("finding", "=", "missing")
    .where("line_item_id", "in", selectLineItemIds(db, course.id)).select("learner_id");
  const candidates = await db.selectFrom("identities").where(isIdentityAt(course))
    .leftJoin("course_people", (join) =>
      join.on("course_id", "=", course.id)
        .onRef("course_people.learner_id", "=", "identities.learner_id"))
    .where(sql<boolean>`(role = 'absent' or (role is null and identities.learner_id in ${memberIds})
      or (role = 'student' and identities.learner_id in ${losingIds}))`)
    .select(["identities.learner_id as learnerId", "subject", "role"]).execute();
  if (candidates.length === 0 || course.members_url === null) return;
  const { participants, isCut } = await listParticipants(context, course.members_url);
  for (const { learnerId, subject, role } of candidates) {
    const [key, listed] = [{ courseId: course.id, learnerId }, participants.get(subject)];
    if (listed?.role === "student") await storeCourseRole(db, key, "student");
    else if (role === "student" && !listed && !isCut) await storeCourseRole(db, key, "absent");
  }
}

/** Finds or adds an exercise's column, unless another process is adding one to the course. */
async function ensureColumn(context: TaskContext, course: Course, slug: string): Promise<void> {
  const { db, addedColumnIds } = context;
  const reserved = await db.updateTable("courses").set({ adding_until_ms: Date.now() + ADDING_MS })
    .where("id", "=", course.id)
    .where("adding_until_ms", "<=", Date.now())
    .returning("id")
    .executeTakeFirst();
  if (reserved === undefined) return;
  try {
    await changeColumns(context, course, async (service) => {
      await updateColumns(service);
      if ((await listLineItems(db, course.id)).some((item) => item.slug === slug)) return;
      if ((await reloadCourse(db, course.id))?.makes_columns !== 1) return;
      addedColumnIds.add(await addColumn(service, slug));
      // Only a column that has been in the list counts as deleted when it is missing there.
      await updateColumns(service);
    });
  } finally {
    await touchCourse(db, course.id, { adding_until_ms: 0 });
  }
}

/** Canvas also answers 404 for a concluded course, so the list of columns decides if there is one. */
async function checkIfDeleted(context: TaskContext, course: Course, { id, slug }: LineItem) {
  if (course.line_items_url === null) {
    // An exercise's last column stays, so that staff hear of its scores.
    const columns = await listLineItems(context.db, course.id);
    if (!columns.some((other) => other.slug === slug && other.id !== id)) return;
    await updateLineItem(context.db, id, { is_deleted: 1 });
    await touchCourse(context.db, course.id);
  } else if (course.columns_error === null) {
    await changeColumns(context, course, (service) => updateColumns(service, id));
  }
}

/** Runs a change of a course's columns, and records its result and the time of the next check. */
export async function changeColumns(
  context: TaskContext,
  course: Course,
  change: (service: ColumnService) => Promise<void>,
): Promise<void> {
  const { db, grading } = context;
  const titles = new Map(
    (await grading.exercises()).map((each) => [each.slug, columnTitleOf(each)]),
  );
  await touchCourse(db, course.id, { columns_due_at_ms: Date.now() + COLUMNS_INTERVAL_MS });
  try {
    await change({ ...context, course, url: course.line_items_url!, titles });
    await touchCourse(db, course.id, { columns_error: null });
  } catch (error) {
    if (!(error instanceof PlatformError)) throw error;
    const failure = error.isOutage ? { columns_due_at_ms: 0 } : { columns_error: error.message };
    await touchCourse(db, course.id, failure);
    throw error;
  }
}
