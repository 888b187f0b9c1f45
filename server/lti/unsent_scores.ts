import { type Expression, sql } from "kysely";
import { IS_STAFF_MEMBER } from "@/server/classes/roster/staff_members.ts";
import { isLate } from "@/server/classes/due_times/due_time.ts";
import {
  learnerDueTime,
  listExtensionsByMember,
} from "@/server/classes/due_times/learner_due_time.ts";
import type { Finding, RefusalCause } from "@/server/db/platform_tables.ts";
import type { Database } from "@/server/db/schema.ts";
import { type Course, isIdentityAt, selectCoursePeople } from "./courses.ts";

/** A cell of a gradebook that differs from the cohort's grades. */
export interface UnsentScore {
  readonly learnerId: string;
  /** The learner's id at the platform. */
  readonly subject: string;
  readonly slug: string;
  /** The score that the cell should have; null if it should be empty. */
  readonly score: number | null;
  /** True if the score is a zero for missing work. */
  readonly isAutomatic: boolean;
  /** Time of the submission that counts. */
  readonly countedAt: string | null;
  readonly manualGradeId: string | null;
  /** Time of the last change on the site; null if the learner has no standing. */
  readonly changedAt: string | null;
  /** Id and URL of the column; null if the site still has to add one. */
  readonly lineItemId: string | null;
  readonly url: string | null;
  /** Reason why the column's grades cannot be read; null if they can. */
  readonly resultsError: string | null;
  // The other fields are those of `SentScoreTable`. They are null before the first attempt.
  readonly sentScore: number | null;
  readonly sentSlug: string | null;
  readonly wasAutomatic: number | null;
  readonly finding: Finding | null;
  readonly foundScore: number | null;
  readonly submittedAt: string | null;
  readonly isInDoubt: number | null;
  readonly triedScore: number | null;
  readonly timestampMs: number | null;
  readonly refusal: RefusalCause | null;
  readonly error: string | null;
  readonly failures: number | null;
  readonly nextTryAtMs: number | null;
}

/** The score of a standing; null while it has no graded submission. */
const GRADED_SCORE = sql<number | null>`case
  when standings.counted_at is null and standings.override_id is null
  then null else standings.score end`;

/** True if the cell may hold an automatic zero, or a score from before its link was changed. */
const HOLDS_NO_GRADE = sql<boolean>`((sent_scores.is_automatic = 1
  or sent_scores.slug != line_items.slug)
  and (sent_scores.score is not null or sent_scores.is_in_doubt = 1))`;

/**
 * True if the cell may not have the graded score, or if its work counts from an earlier time now.
 * No score is negative, so -1 stands for an empty cell.
 */
const MAY_DIFFER = sql<boolean>`(coalesce(${GRADED_SCORE}, -1) != coalesce(sent_scores.score, -1)
  or sent_scores.is_in_doubt = 1 or standings.counted_at < sent_scores.submitted_at
  or sent_scores.finding = 'missing' or ${HOLDS_NO_GRADE})`;

const SENT_FIELDS = [
  "line_items.id as lineItemId",
  "line_items.url",
  "line_items.results_error as resultsError",
  "sent_scores.score as sentScore",
  "sent_scores.slug as sentSlug",
  "sent_scores.is_automatic as wasAutomatic",
  "sent_scores.finding",
  "sent_scores.found_score as foundScore",
  "sent_scores.submitted_at as submittedAt",
  "sent_scores.is_in_doubt as isInDoubt",
  "sent_scores.tried_score as triedScore",
  "sent_scores.timestamp_ms as timestampMs",
  "sent_scores.refusal",
  "sent_scores.error",
  "sent_scores.failures",
  "sent_scores.next_try_at_ms as nextTryAtMs",
] as const;

/** Lists the cells of a course's gradebook that the site has to write. */
export async function listUnsentScores(
  db: Database,
  course: Course,
  nowMs: number,
): Promise<UnsentScore[]> {
  const mayBeMissing = sql<boolean>`(standings.slug is null
    and cohort_exercises.due_at <= ${new Date(nowMs).toISOString()})`;
  const where = course.sends_zeros === 1
    ? sql<boolean>`(${MAY_DIFFER} or ${mayBeMissing})`
    : MAY_DIFFER;
  const cells = await listCells(db, course, { nowMs, where });
  return [...cells, ...await listLeftovers(db, course)].filter((cell) => {
    const { score, isAutomatic, finding } = cell;
    if (finding === "changed" || finding === "kept") return mayOverwrite(cell);
    if (score !== cell.sentScore || cell.isInDoubt === 1 || finding === "missing") return true;
    // The number is right, but it stands for other work now, or for none.
    return isAutomatic ? cell.wasAutomatic !== 1 : score !== null;
  });
}

/**
 * Returns whether a score may replace a value that a person entered in the gradebook. A new grade
 * may. An automatic zero, a withdrawal and a score that is only sent again may not.
 */
export function mayOverwrite(cell: UnsentScore): boolean {
  if (cell.isInDoubt === 1) return true;
  if (cell.score === null || cell.isAutomatic) return false;
  return cell.score !== cell.sentScore || cell.sentSlug !== cell.slug || cell.wasAutomatic === 1;
}

/** Lists cells of the members who are students of a course, with the scores that they should have. */
export async function listCells(
  db: Database,
  course: Course,
  { nowMs, where }: { readonly nowMs: number; readonly where: Expression<boolean> },
): Promise<UnsentScore[]> {
  const cells = await selectCells(db, course).where(where).execute();
  const extensions = course.sends_zeros === 1
    ? await listExtensionsByMember(db, course.cohort_id)
    : undefined;
  return cells.map(({ opens_at, due_at, time_zone, ...cell }) => {
    if (extensions === undefined || cell.changedAt !== null) return { ...cell, isAutomatic: false };
    const exercise = { slug: cell.slug, opens_at, due_at };
    const dueAt = learnerDueTime(exercise, time_zone, extensions.get(cell.learnerId) ?? []);
    const isAutomatic = dueAt !== null && isLate(nowMs, dueAt);
    return { ...cell, isAutomatic, score: isAutomatic ? 0 : null };
  });
}

/**
 * Lists the cells to empty whose person or exercise is not in the cohort. Grades stay there, but
 * automatic zeros and another exercise's scores do not.
 */
async function listLeftovers(db: Database, course: Course): Promise<UnsentScore[]> {
  const isInCohort = sql<boolean>`exists (select 1 from memberships
    join cohort_exercises on cohort_exercises.cohort_id = memberships.cohort_id
    where memberships.cohort_id = ${course.cohort_id} and not ${IS_STAFF_MEMBER}
      and memberships.learner_id = sent_scores.learner_id
      and cohort_exercises.slug = line_items.slug)`;
  const cells = await selectCoursePeople(db, course)
    .innerJoin("sent_scores", "sent_scores.learner_id", "course_people.learner_id")
    .innerJoin("line_items", "line_items.id", "sent_scores.line_item_id")
    .where("line_items.course_id", "=", course.id)
    .where("course_people.role", "=", "student")
    .where(HOLDS_NO_GRADE)
    .where(({ not }) => not(isInCohort))
    .where(sql<boolean>`(select archived_at from cohorts where id = ${course.cohort_id}) is null`)
    .select(["line_items.slug", ...SENT_FIELDS])
    .execute();
  const nothing = { score: null, countedAt: null, manualGradeId: null, changedAt: null };
  return cells.map((cell) => ({ ...cell, ...nothing, isAutomatic: false }));
}

/** Selects the cells of a course's gradebook, including those of columns that the site may add. */
function selectCells(db: Database, course: Course) {
  const mayAddColumns = course.makes_columns === 1 && course.line_items_url !== null;
  return selectPlatformMembers(db, course)
    .where("course_people.role", "=", "student")
    .innerJoin("cohorts", "cohorts.id", "memberships.cohort_id")
    .innerJoin("cohort_exercises", "cohort_exercises.cohort_id", "memberships.cohort_id")
    .leftJoin("line_items", (join) =>
      join.on("line_items.course_id", "=", course.id)
        .onRef("line_items.slug", "=", "cohort_exercises.slug"))
    .leftJoin("standings", (join) =>
      join.onRef("standings.cohort_id", "=", "memberships.cohort_id")
        .onRef("standings.learner_id", "=", "memberships.learner_id")
        .onRef("standings.slug", "=", "cohort_exercises.slug"))
    .leftJoin("sent_scores", (join) =>
      join.onRef("sent_scores.line_item_id", "=", "line_items.id")
        .onRef("sent_scores.learner_id", "=", "memberships.learner_id"))
    .where("cohorts.archived_at", "is", null)
    .$if(!mayAddColumns, (query) => query.where("line_items.id", "is not", null))
    .orderBy("cohort_exercises.slug")
    .orderBy("identities.subject")
    .orderBy("line_items.id")
    .select([
      "cohorts.time_zone",
      "cohort_exercises.slug",
      "cohort_exercises.opens_at",
      "cohort_exercises.due_at",
      GRADED_SCORE.as("score"),
      "standings.counted_at as countedAt",
      "standings.override_id as manualGradeId",
      "standings.updated_at as changedAt",
      ...SENT_FIELDS,
    ]);
}

/** Selects the members of a course's cohort who came from its platform, except for staff. */
export function selectPlatformMembers(db: Database, course: Course) {
  return db.selectFrom("memberships")
    .innerJoin("identities", "identities.learner_id", "memberships.learner_id")
    .leftJoin("course_people", (join) =>
      join.on("course_people.course_id", "=", course.id)
        .onRef("course_people.learner_id", "=", "memberships.learner_id"))
    .where("memberships.cohort_id", "=", course.cohort_id)
    .where(isIdentityAt(course))
    .where(({ not }) => not(IS_STAFF_MEMBER))
    .select(["memberships.learner_id as learnerId", "identities.subject"]);
}
