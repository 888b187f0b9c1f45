/** What staff should know about a course's gradebook. */
import { listCohortInstructors } from "@/server/classes/cohort_instructors.ts";
import { isLate } from "@/server/classes/due_times/due_time.ts";
import { listCohortsOfLearner } from "@/server/classes/roster/members.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { RefusalCause } from "@/server/db/platform_tables.ts";
import type { Database } from "@/server/db/schema.ts";
import { notifyLearners, withdrawNotifications } from "@/server/notifications/notifications.ts";
import { findRosterName } from "@/server/people/roster_names.ts";
import { countUnlinkedScores } from "./cells.ts";
import { type Course, listCourses } from "./courses.ts";
import { isUnreadable, listLineItems, selectLineItemIds } from "./line_items.ts";
import { planCourse, type PlannedCell } from "./plan_cells.ts";

/** A score that has not reached the gradebook because something is wrong. */
export interface FailedCell extends PlannedCell {
  readonly problem: RefusalCause;
  /** The platform's answer. */
  readonly error: string;
}

export type GradebookReport = Awaited<ReturnType<typeof readReport>>;

/** Number of refusals or outages after which staff are notified. Most end sooner by themselves. */
const LASTING = { failures: 3, outages: 8 };

export async function readReport(db: Database, course: Course) {
  const { stop, cells } = await planCourse(db, course);
  const columns = await listLineItems(db, course.id);
  const waiting = cells.filter(({ plan }) => !["nothing", "send", "kept"].includes(plan));
  /** For each exercise that may count twice, its columns. */
  const doubled = [...Map.groupBy(columns, ({ slug }) => slug).values()]
    .filter((same) => same.length > 1 && same.some((each) => each.is_double_accepted === 0));
  const rescaled = columns.filter(({ earlier_maximum }) => earlier_maximum !== null);
  const failed = cells.flatMap((cell) => findFailure(course, cell) ?? []);
  const unlinked = await countUnlinkedScores(db, course);
  const hasGradeService = course.line_items_url !== null || columns.length > 0;
  // Before its due time, an exercise's link may be still to come.
  const needingLink = unlinked.filter(({ due_at }) =>
    hasGradeService && (due_at === null || isLate(Date.now(), due_at))
  );
  return {
    ...{ stop, cells, columns, waiting, doubled, rescaled, failed, unlinked, needingLink },
    excused: cells.filter(({ isExcused, column }) => isExcused && column !== undefined),
    failureCount: needingLink.reduce((sum, { count }) => sum + count, failed.length),
    /** Cells that have accepted a score, and show another number. */
    converted: cells.filter(({ sent }) => sent.finding === null && sent.found_score !== sent.score),
    questionCount: waiting.length + doubled.length + rescaled.length + Number(stop === "reset"),
  };
}

/** Returns the number of scores that are held or have failed, as the sender last counted them. */
export async function countWaitingScores(db: Database, cohortId: string): Promise<number> {
  return (await listCourses(db, cohortId)).filter(({ archivedAt }) => archivedAt === null)
    .reduce((sum, course) => sum + course.waiting_count, 0);
}

/** Counts the open questions and failed scores of a cohort's courses. Fast if there are none. */
export async function countGradebookWork(db: Database, cohortId: string) {
  const counts = { questions: 0, failures: 0 };
  for (const course of await listCourses(db, cohortId)) {
    const refused = await db.selectFrom("sent_scores").where("refusal", "is not", null)
      .where("line_item_id", "in", selectLineItemIds(db, course.id))
      .select("slug").limit(1).executeTakeFirst();
    const problem = refused ?? course.outage_error;
    if (course.archivedAt !== null || (course.notices === null && problem === null)) continue;
    const report = await readReport(db, course);
    counts.questions += report.questionCount;
    counts.failures += report.failureCount;
  }
  return counts;
}

/** Returns a line for each thing that staff should hear of; null if there is none. */
export function listNotices({ outages }: Course, report: GradebookReport): string | null {
  const lasting = report.failed.filter(({ sent }) =>
    sent.failures >= LASTING.failures || outages >= LASTING.outages
  );
  // The ends of ids are random, and keep a long list small.
  const nameOf = ({ learnerId, column, slug }: PlannedCell) =>
    learnerId.slice(-6) + (column?.id.slice(-6) ?? slug);
  const notices = new Set([
    ...report.waiting.map((cell) => nameOf(cell) + (cell.plan === "new score" ? cell.score : "")),
    ...report.needingLink.map(({ slug }) => `unlinked ${slug}`),
    ...lasting.map((cell) => `failed ${nameOf(cell)}`),
    ...report.doubled.flat().map(({ id }) => `doubled ${id}`),
    ...report.rescaled.map(({ id }) => `rescaled ${id}`),
    ...report.converted.map(({ column }) => `converted ${column?.id}`),
    ...report.columns.some(isUnreadable) ? ["unreadable"] : [],
    ...report.stop === "reset" ? ["reset"] : [],
  ]);
  return [...notices].join("\n") || null;
}

/** Notifies a course's instructors of new notices, unless their last notification is still unread. */
export async function notifyStaff(db: Database, course: Course, notices: string | null) {
  if (notices === course.notices) return;
  const hasNews = !new Set(notices?.split("\n")).isSubsetOf(new Set(course.notices?.split("\n")));
  const { cohort_id: cohortId } = course;
  const topic = { kind: "gradebook", path: `/teach/cohorts/${cohortId}/exports` } as const;
  await inTransaction(db, async (transaction) => {
    await transaction.updateTable("courses").set({ notices }).where("id", "=", course.id).execute();
    const isSettled = (await listCourses(transaction, cohortId))
      .every((each) => each.notices === null);
    if (!hasNews && !isSettled) return;
    for (const { id } of await listRecipients(transaction, cohortId)) {
      const unread = await transaction.selectFrom("notifications").where("read_at", "is", null)
        .where((each) => each.and({ ...topic, learner_id: id })).select("id").executeTakeFirst();
      if (isSettled || unread === undefined) await withdrawNotifications(transaction, id, topic);
      if (isSettled || unread !== undefined) continue;
      const text = `The gradebook of ${course.title} needs your attention`;
      await notifyLearners(transaction, [id], { ...topic, cohortId, slug: null, text });
    }
  });
}

/**
 * Tells instructors of a student's scores that a gradebook lacks, before the student's account is
 * deleted. The site then no longer knows who they are on the platform, and cannot send them.
 */
export async function notifyOfUnsentScores(db: Database, learnerId: string): Promise<void> {
  for (const { id: cohortId } of await listCohortsOfLearner(db, learnerId)) {
    for (const course of await listCourses(db, cohortId)) {
      const unsent = (await planCourse(db, course)).cells.filter((cell) =>
        cell.learnerId === learnerId && cell.score !== null &&
        !["nothing", "kept"].includes(cell.plan)
      );
      if (unsent.length === 0 || course.archivedAt !== null) continue;
      const name = await findRosterName(db, learnerId, cohortId);
      const text = `${name} deleted their account, and ${course.title} is missing ` +
        `${unsent.length} of their scores. Enter them there by hand`;
      const path = `/teach/cohorts/${cohortId}/people`;
      const ids = (await listRecipients(db, cohortId)).map(({ id }) => id);
      await notifyLearners(db, ids, { kind: "gradebook", cohortId, slug: null, path, text });
    }
  }
}

async function listRecipients(db: Database, cohortId: string): Promise<{ id: string }[]> {
  const instructors = await listCohortInstructors(db, cohortId);
  if (instructors.length > 0) return instructors;
  return await db.selectFrom("learners").where("role", "=", "owner").select("id").execute();
}

function findFailure({ outage_error }: Course, cell: PlannedCell): FailedCell | undefined {
  const { refusal, error } = cell.sent;
  // Nobody sees the cell of a person who has left, so staff need not hear that it is not emptied.
  if (cell.plan !== "send" || (refusal === "not a student" && cell.score === null)) {
    return undefined;
  }
  if (refusal !== null) return { ...cell, problem: refusal, error: error! };
  return outage_error === null ? undefined : { ...cell, problem: "outage", error: outage_error };
}
