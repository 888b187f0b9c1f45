import { formatCount } from "@/lib/format_count.ts";
import type { CohortExerciseEntry } from "@/server/classes/load_cohort.ts";
import { describeWaiting, listOpenClaims } from "@/server/classes/roster/open_claims.ts";
import { matrixUrl } from "@/lib/matrix_view.ts";
import { needsCheckoff, readCheckoffStates } from "@/server/classes/checkoffs/checkoff_states.ts";
import type { Schedule } from "@/server/classes/due_times/schedule.ts";
import { createListUrl } from "@/server/http/list_url.ts";
import type { Database } from "@/server/db/schema.ts";
import { countGradebookWork } from "@/server/lti/gradebook_report.ts";
import { describeFailedScores } from "@/server/lti/refusals.ts";
import { countClassFindings } from "@/server/submissions/deep_checks/class_findings.ts";
import { findRegrade, listOpenRegrades } from "@/server/submissions/regrades/regrades.ts";

/** Something that waits for a cohort's staff, and the page on which they can deal with it. */
export interface WaitingWork {
  readonly text: string;
  readonly href: string;
  /** True if a grade is wrong or missing until somebody acts. */
  readonly isUrgent?: boolean;
}

/** A cohort, or one of its sections. */
export interface OverviewScope {
  readonly cohortId: string;
  readonly section: string | undefined;
  readonly exercises: readonly CohortExerciseEntry[];
  readonly schedule: Schedule;
}

/**
 * Lists what waits for staff, the urgent first. Assistants only get what they can do. Gradebooks,
 * regrades, findings and open claims concern the whole cohort, whatever the section.
 */
export async function listWaitingWork(
  db: Database,
  scope: OverviewScope,
  isInstructor: boolean,
): Promise<WaitingWork[]> {
  const { cohortId, exercises } = scope;
  const checkoffs = await listWaitingCheckoffs(db, scope);
  const claims = await listWaitingMembers(db, cohortId);
  if (!isInstructor) return [...claims, ...checkoffs];
  return [
    ...await listGradebookWork(db, cohortId),
    ...claims,
    ...await listFinishedDryRuns(db, cohortId, exercises),
    ...await listFindings(db, cohortId, exercises),
    ...checkoffs,
    ...await listMissingPeople(db, scope),
  ];
}

async function listGradebookWork(db: Database, cohortId: string): Promise<WaitingWork[]> {
  const href = `/teach/cohorts/${cohortId}/exports`;
  const { failures, questions } = await countGradebookWork(db, cohortId);
  const text = `${formatCount(questions, "decision")} to make about the gradebook`;
  return [
    ...failures === 0 ? [] : [{ text: describeFailedScores(failures), href, isUrgent: true }],
    ...questions === 0 ? [] : [{ text, href, isUrgent: true }],
  ];
}

async function listFinishedDryRuns(
  db: Database,
  cohortId: string,
  exercises: readonly CohortExerciseEntry[],
): Promise<WaitingWork[]> {
  const open = (await listOpenRegrades(db)).filter(({ cohort_id }) => cohort_id === cohortId);
  const regrades = await Promise.all(open.map(({ id }) => findRegrade(db, id)));
  return regrades.flatMap((regrade) => {
    if (regrade?.state !== "running" || regrade.tried < regrade.all) return [];
    const title = exercises.find(({ slug }) => slug === regrade.slug)?.title ?? regrade.slug;
    return { text: `A regrade to apply or cancel: ${title}`, href: `/teach/regrade/${regrade.id}` };
  });
}

/** Lists one entry for all members whose latest passing program the deep check has broken. */
async function listFindings(
  db: Database,
  cohortId: string,
  exercises: readonly CohortExerciseEntry[],
): Promise<WaitingWork[]> {
  const counts = await countClassFindings(db, cohortId, exercises.map(({ slug }) => slug));
  const last = exercises.findLast(({ slug }) => counts.has(slug));
  if (last === undefined) return [];
  const total = formatCount([...counts.values()].reduce((sum, count) => sum + count), "finding");
  const others = counts.size > 1 ? ` and ${formatCount(counts.size - 1, "other exercise")}` : "";
  return [{
    text: `${total} of the deep check: ${last.title}${others}`,
    href: `/teach/cohorts/${cohortId}/exercises/${last.slug}#findings`,
  }];
}

/** Lists one entry for the checkoffs of all exercises in which somebody has a mark. */
async function listWaitingCheckoffs(db: Database, scope: OverviewScope): Promise<WaitingWork[]> {
  const { cohortId, section = "", exercises, schedule } = scope;
  const learnerIds = schedule.personIds.filter((id) =>
    !section || schedule.sectionOf(id) === section
  );
  const states = await readCheckoffStates(db, cohortId, { schedule, learnerIds });
  const counts = exercises.map(({ slug }) =>
    [...states.get(slug)?.values() ?? []].filter(needsCheckoff).length
  );
  const waiting = exercises.filter((_, index) => counts[index] > 0);
  if (waiting.length === 0) return [];
  const total = formatCount(counts.reduce((sum, count) => sum + count), "checkoff");
  const [first] = waiting;
  return [{
    text: waiting.length === 1
      ? `${total} to hold: ${first.title}`
      : `${total} to hold, in ${waiting.length} exercises`,
    href: createListUrl(`/teach/cohorts/${cohortId}/checkoffs`, { exercise: first.slug, section }),
  }];
}

async function listWaitingMembers(db: Database, cohortId: string): Promise<WaitingWork[]> {
  const { length } = await listOpenClaims(db, cohortId);
  if (length === 0) return [];
  return [{ text: describeWaiting(length), href: `/teach/cohorts/${cohortId}/people/claims` }];
}

async function listMissingPeople(
  db: Database,
  { cohortId, section }: OverviewScope,
): Promise<WaitingWork[]> {
  const row = await db.selectFrom("roster")
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "is", null)
    .where("account_deleted_at", "is", null)
    .$if(section !== undefined, (query) => query.where("section", "=", section!))
    .select((each) => each.fn.countAll().as("count"))
    .executeTakeFirstOrThrow();
  const count = Number(row.count);
  if (count === 0) return [];
  const text = count === 1
    ? "1 person on the roster has not joined"
    : `${count.toLocaleString("en")} people on the roster have not joined`;
  return [{ text, href: matrixUrl(cohortId, { section, progress: "not joined" }) }];
}
