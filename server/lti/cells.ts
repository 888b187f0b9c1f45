/** The cells of a course's gradebook: what each should hold, and what the site knows about it. */
import { type Expression, sql } from "kysely";
import { isLate } from "@/server/classes/due_times/due_time.ts";
import { readSchedule } from "@/server/classes/due_times/schedule.ts";
import { listPendingWork } from "@/server/classes/grades/pending_work.ts";
import { IS_STAFF_MEMBER } from "@/server/classes/roster/staff_members.ts";
import type { Database } from "@/server/db/schema.ts";
import { type Course, selectCoursePeople } from "./courses.ts";
import { type LineItem, listLineItems } from "./line_items.ts";
import { type SentScore, toSentScore } from "./sent_scores.ts";

export interface Cell {
  readonly learnerId: string;
  /** The learner's id at the platform. */
  readonly subject: string;
  readonly slug: string;
  /** Undefined if the site still has to add one. */
  readonly column: LineItem | undefined;
  /** The score that the cell should have; null if it should be empty. */
  readonly score: number | null;
  /** True if the score is a zero for missing work. */
  readonly isAutomatic: boolean;
  /** True if the score is 0, but the grader still has work that may raise it. */
  readonly isInterimZero: boolean;
  /** LTI cannot express an excuse, so the cell should be empty. */
  readonly isExcused: boolean;
  readonly dueAt: string | null;
  /** Time of the submission that counts. */
  readonly countedAt: string | null;
  /** Time of the last change on the site; null if the learner has no standing. */
  readonly changedAt: string | null;
  readonly regradedAt: string | null;
  readonly manualGradeId: string | null;
  /** Time at which the learner last joined another cohort with this exercise. */
  readonly joinedOtherAt: string | null;
  readonly sent: SentScore;
}

/** The score of a standing; null while it has no graded submission. */
const GRADED_SCORE = sql<number | null>`case
  when standings.counted_at is null and standings.override_id is null
  then null else standings.score end`;

/** True if the cell may hold an automatic zero, or a score from before its link was changed. */
const HOLDS_NO_GRADE = sql<boolean>`((sent_scores.is_automatic = 1
  or sent_scores.slug != line_items.slug)
  and (sent_scores.score is not null or sent_scores.is_in_doubt = 1))`;

/** Rules out most cells that need nothing. No score is negative, so -1 stands for an empty cell. */
const MAY_DIFFER = sql<boolean>`(coalesce(${GRADED_SCORE}, -1) != coalesce(sent_scores.score, -1)
  or sent_scores.is_in_doubt = 1 or standings.counted_at < sent_scores.submitted_at
  or sent_scores.finding is not null or sent_scores.decision is not null
  or sent_scores.found_score != sent_scores.score or ${HOLDS_NO_GRADE})`;

const IS_EXCUSED = sql<boolean>`exists (select 1 from extensions
  where extensions.cohort_id = cohorts.id and extensions.learner_id = course_people.learner_id
    and extensions.slug = exercises.slug and extensions.is_excuse = 1)`;

/** Lists the cells of a course's students that are excused, or may need a score or a decision. */
export function listOpenCells(db: Database, course: Course): Promise<Cell[]> {
  const now = new Date().toISOString();
  const dueForSection = db.selectFrom("section_due_times").where("cohort_id", "=", course.cohort_id)
    .where("due_at", "<=", now).select("slug");
  const mayNeedZero = course.sends_zeros === 0 ? sql`false` : sql`(standings.slug is null
    and (cohort_exercises.due_at <= ${now} or exercises.slug in ${dueForSection}))`;
  return listCells(db, course, sql`(${MAY_DIFFER} or ${mayNeedZero} or ${IS_EXCUSED})`);
}

/** Returns the current state of a cell; undefined if the site no longer writes to it. */
export async function reloadCell(db: Database, course: Course, { learnerId, column }: Cell) {
  const where = sql<boolean>`course_people.learner_id = ${learnerId}
    and line_items.id = ${column!.id} and cohorts.archived_at is null`;
  return (await listCells(db, course, where)).at(0);
}

/** Counts the scores of each exercise that has no column, and gets none until it has a link. */
export async function countUnlinkedScores(db: Database, course: Course) {
  if (mayAddColumns(course)) return [];
  const linked = (await listLineItems(db, course.id)).map(({ slug }) => slug);
  const scored = await db.selectFrom("standings").where("cohort_id", "=", course.cohort_id)
    .select("slug").distinct().execute();
  const slugs = scored.map(({ slug }) => slug).filter((slug) => !linked.includes(slug));
  if (slugs.length === 0) return [];
  const rows = await selectCells(db, course).clearSelect().where("exercises.slug", "in", slugs)
    .where(sql<boolean>`${GRADED_SCORE} is not null and not ${IS_EXCUSED}`)
    .groupBy(["exercises.slug", "due_at"]).clearOrderBy().orderBy("exercises.slug")
    .select(({ fn }) => ["exercises.slug", "due_at", fn.countAll().as("count")]).execute();
  return rows.map((row) => ({ ...row, count: Number(row.count) }));
}

function mayAddColumns({ makes_columns, line_items_url, columns_error }: Course): boolean {
  return makes_columns === 1 && line_items_url !== null && columns_error === null;
}

async function listCells(db: Database, course: Course, where: Expression<boolean>) {
  const { cohort_id } = course;
  const rows = await selectCells(db, course).where(where)
    .$if(!mayAddColumns(course), (query) => query.where("line_items.id", "is not", null)).execute();
  const columns = new Map((await listLineItems(db, course.id)).map((item) => [item.id, item]));
  const schedule = await readSchedule(db, cohort_id, [
    ...new Set(rows.map((row) => row.learnerId)),
  ]);
  const learnerIds = rows.filter(({ graded }) => !graded).map((row) => row.learnerId);
  const pending = await listPendingWork(db, { cohortId: cohort_id, learnerIds });
  const pendingKeys = new Set(pending.map(({ learnerId, slug }) => `${learnerId} ${slug}`));
  return rows.map((row): Cell => {
    const { learnerId, exercise: slug, state } = row;
    const key = { line_item_id: row.columnId ?? "", learner_id: learnerId, cohort_id, slug };
    const sent = toSentScore(row, key);
    const dueAt = row.assignedSlug === null ? null : schedule.dueTimeOf(learnerId, slug);
    const isExcused = row.assignedSlug !== null && schedule.isExcused(learnerId, slug);
    const cell = { ...row, slug, column: columns.get(key.line_item_id), dueAt, isExcused, sent };
    if (isExcused) return { ...cell, score: null, isAutomatic: false, isInterimZero: false };
    // A zero stays until the first submission has its verdict.
    const isMissing = state === null || (state === "queued" && sent.is_automatic === 1);
    const isAutomatic = course.sends_zeros === 1 && isMissing && dueAt !== null &&
      isLate(Date.now(), dueAt);
    const score = isAutomatic ? 0 : row.graded;
    const isInterimZero = score === 0 && pendingKeys.has(`${learnerId} ${slug}`);
    return { ...cell, score, isAutomatic, isInterimZero };
  });
}

/**
 * Selects the cells of a course's students, including those of exercises without a column. If a
 * person or an exercise has left the cohort, its grades stay, so their cells are left out.
 */
function selectCells(db: Database, course: Course) {
  const slugs = db.selectFrom("cohort_exercises").where("cohort_id", "=", course.cohort_id)
    .select("slug")
    .union(db.selectFrom("line_items").where("course_id", "=", course.id).select("slug"));
  return selectCoursePeople(db, course)
    .innerJoin("cohorts", (join) => join.on("cohorts.id", "=", course.cohort_id))
    .leftJoin("memberships", (join) =>
      join.onRef("memberships.cohort_id", "=", "cohorts.id")
        .onRef("memberships.learner_id", "=", "course_people.learner_id")
        .on(({ not }) => not(IS_STAFF_MEMBER)))
    .crossJoin(slugs.as("exercises"))
    .leftJoin(
      "cohort_exercises",
      (join) =>
        join.onRef("cohort_exercises.cohort_id", "=", "memberships.cohort_id")
          .onRef("cohort_exercises.slug", "=", "exercises.slug"),
    )
    .leftJoin(
      "standings",
      (join) =>
        join.onRef("standings.cohort_id", "=", "cohort_exercises.cohort_id")
          .onRef("standings.learner_id", "=", "course_people.learner_id")
          .onRef("standings.slug", "=", "exercises.slug"),
    )
    .leftJoin(
      "line_items",
      (join) =>
        join.on("line_items.course_id", "=", course.id).on("line_items.is_deleted", "=", 0)
          .onRef("line_items.slug", "=", "exercises.slug"),
    )
    .leftJoin("sent_scores", (join) =>
      join.onRef("sent_scores.line_item_id", "=", "line_items.id")
        .onRef("sent_scores.learner_id", "=", "course_people.learner_id"))
    .where("course_people.role", "=", "student")
    .where(sql<boolean>`(cohort_exercises.slug is not null or sent_scores.decision = 'restore'
      or (${HOLDS_NO_GRADE} and sent_scores.finding is null))`)
    .orderBy("exercises.slug").orderBy("identities.subject").orderBy("line_items.id")
    .selectAll("sent_scores")
    .select(["exercises.slug as exercise", "line_items.id as columnId", "standings.state"])
    .select("cohort_exercises.slug as assignedSlug")
    .select(["standings.counted_at as countedAt", "standings.updated_at as changedAt"])
    .select([GRADED_SCORE.as("graded"), "standings.override_id as manualGradeId"])
    .select([REGRADED_AT.as("regradedAt"), JOINED_OTHER_AT.as("joinedOtherAt")]);
}

const REGRADED_AT = sql<string | null>`(select max(replaced_at) from submissions
  join verdict_history on verdict_history.submission_id = submissions.id
  where submissions.learner_id = standings.learner_id and submissions.slug = standings.slug)`;

const JOINED_OTHER_AT = sql<string | null>`(select max(other.joined_at) from memberships as other
  join cohort_exercises as shared on shared.cohort_id = other.cohort_id
  where other.learner_id = standings.learner_id and shared.slug = standings.slug
    and other.joined_at > memberships.joined_at)`;
