import type { Database } from "@/server/db/schema.ts";
import type { ExerciseCatalog } from "@/server/exercises/exercises.ts";
import { tryToCompare } from "./compare_tasks.ts";
import { storeCourseRole } from "./course_people.ts";
import { type Course, selectCoursePeople, touchCourse } from "./courses.ts";
import { forgetLineItem, listLineItems, updateLineItem } from "./line_items.ts";
import { listParticipants } from "./participants.ts";
import { PlatformError } from "./platform_client.ts";
import type { PlatformConnection } from "./read_pages.ts";
import { type Cell, recordEmptyCell, sendScore } from "./send_score.ts";
import { mayOverwrite, selectPlatformMembers, type UnsentScore } from "./unsent_scores.ts";
import { addColumn, type ColumnService, updateColumns } from "./update_columns.ts";

/** The context of one round's tasks. Each task throws a PlatformError if it fails. */
export interface TaskContext extends PlatformConnection {
  readonly db: Database;
  readonly grading: ExerciseCatalog;
  /** Columns that this round has added. A 404 does not replace them, or it might never end. */
  readonly addedColumnIds: Set<string>;
}

/** Interval at which the site looks for columns that were added, duplicated or deleted. */
const COLUMNS_INTERVAL_MS = 10 * 60_000;
/** Time that a process has to add a column. After that, another process may try. */
const ADDING_MS = 60_000;

/** Sends a score. If it has no column, only finds or adds one, which queues the score again. */
export async function deliverScore(
  context: TaskContext,
  course: Course,
  score: UnsentScore,
): Promise<void> {
  const { addedColumnIds } = context;
  const { lineItemId, slug } = score;
  if (lineItemId === null) return await ensureColumn(context, course, slug);
  const cell = score as Cell;
  if (!await needsWriting(context, course, cell)) return;
  try {
    await sendScore(context, course.cohort_id, cell);
    // A person's value may have outlasted the score, as an overridden grade does in Moodle.
    const wasChanged = cell.finding === "changed" || cell.finding === "kept";
    if (wasChanged) await updateLineItem(context.db, lineItemId, { compare_at_ms: 0 });
  } catch (error) {
    const isMissing = error instanceof PlatformError && error.status === 404;
    if (isMissing && !addedColumnIds.has(lineItemId)) {
      await forgetIfDeleted(context, course, lineItemId);
    }
    throw error;
  }
}

/**
 * Reads a cell just before the site writes something that must not replace a person's value. The
 * last comparison may be an hour old.
 */
async function needsWriting(context: TaskContext, course: Course, cell: Cell): Promise<boolean> {
  if (mayOverwrite(cell) || cell.resultsError !== null) return true;
  const column = { id: cell.lineItemId, url: cell.url };
  const comparison = await tryToCompare(context, course, { column, subject: cell.subject });
  const finding = comparison?.findings.get(cell.learnerId);
  if (finding === "changed" || finding === "kept") return false;
  if (finding !== "missing" || cell.score !== null) return true;
  await recordEmptyCell(context.db, cell);
  return false;
}

/** Brings the stored columns of a course up to date. */
export async function checkColumns(context: TaskContext, course: Course): Promise<void> {
  await changeColumns(context, course, updateColumns);
}

/**
 * Finds people who are students of a course, but have not opened the site from it since they
 * enrolled. Reads the list of participants only if there can be any.
 */
export async function findStudents(context: TaskContext, course: Course): Promise<void> {
  const { db } = context;
  const candidates = [
    ...await selectPlatformMembers(db, course).where("course_people.role", "is", null).execute(),
    ...await selectCoursePeople(db, course).where("course_people.role", "=", "absent").execute(),
  ];
  if (candidates.length === 0 || course.members_url === null) return;
  const { participants } = await listParticipants(context, course.members_url);
  for (const { learnerId, subject } of candidates) {
    if (participants.get(subject)?.role !== "student") continue;
    await storeCourseRole(db, { courseId: course.id, learnerId }, "student");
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
      addedColumnIds.add(await addColumn(service, slug));
      // Only a column that has been in the list counts as deleted when it is missing there.
      await updateColumns(service);
    });
  } finally {
    await touchCourse(db, course.id, { adding_until_ms: 0 });
  }
}

/** Canvas also answers 404 for a concluded course, so the list of columns decides if there is one. */
async function forgetIfDeleted(context: TaskContext, course: Course, id: string): Promise<void> {
  if (course.line_items_url === null) {
    await forgetLineItem(context.db, id);
    await touchCourse(context.db, course.id);
  } else if (course.columns_error === null) {
    await changeColumns(context, course, (service) => updateColumns(service, id));
  }
}

/** Runs a change of a course's columns, and records its result and the time of the next check. */
async function changeColumns(
  context: TaskContext,
  course: Course,
  change: (service: ColumnService) => Promise<void>,
): Promise<void> {
  const { db, grading } = context;
  const titles = new Map((await grading.exercises()).map(({ slug, title }) => [slug, title]));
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
