import { type ExpressionBuilder, sql } from "kysely";
import { type Progress, STUCK_AFTER_SUBMISSIONS } from "@/lib/matrix_view.ts";
import type { Database, Schema, StandingTable } from "@/server/db/schema.ts";
import { containsText } from "@/server/db/contains_text.ts";
import { IS_STAFF_MEMBER, selectStaffMemberIds } from "../roster/staff_members.ts";

/** Filter and sort order of a cohort's matrix of learners and exercises. */
export interface MatrixQuery {
  /** Column to sort by: one of `SORTS`, or the slug of an exercise to sort by its score. */
  readonly sort: string;
  readonly isDescending: boolean;
  /** Only members whose name, or whose name on the roster, contains this text. */
  readonly name?: string;
  /** Only members with this progress in `slug`, or in any exercise. */
  readonly progress?: Progress;
  readonly slug?: string;
  readonly offset: number;
  readonly limit: number;
}

/** The exercises of the cohort, by slug, each with its weight in a row's `points`. */
export type ExercisePoints = Readonly<Record<string, number>>;

export interface StoredMatrixRow {
  readonly id: string;
  /** Name on the roster; the learner's own name if they are not on it. */
  readonly name: string;
  /** Sum of the scores. */
  readonly totalScore: number;
  /** Sum of the scores, weighted by exercise. */
  readonly points: number;
  /** Number of passed exercises. */
  readonly passed: number;
  readonly attempts: number;
  /** Time of the latest submission. */
  readonly lastAt: string | null;
  readonly cells: readonly StoredMatrixCell[];
}

export type StoredMatrixCell =
  & Pick<
    StandingTable,
    | "slug"
    | "state"
    | "score"
    | "is_late"
    | "attempts"
    | "last_at"
    | "failing_check"
    | "failing_run"
  >
  & { readonly isByHand: boolean };

/** Returns one page of a cohort's matrix, and the total number of matching learners. */
export async function readCohortMatrix(
  db: Database,
  cohortId: string,
  query: MatrixQuery,
  points: ExercisePoints,
): Promise<{ rows: StoredMatrixRow[]; total: number }> {
  const [sums, total] = await Promise.all([
    readRowSums(db, cohortId, query, points),
    countRows(db, cohortId, query, points),
  ]);
  const ids = sums.map(({ id }) => id);
  const cells = new Map<string, StoredMatrixCell[]>(ids.map((id) => [id, []]));
  for (const { learner_id, cell } of await readCells(db, cohortId, ids)) {
    if (Object.hasOwn(points, cell.slug)) cells.get(learner_id)!.push(cell);
  }
  const rows = sums.map((row) => ({ ...row, cells: cells.get(row.id)! }));
  return { rows: rows.map((row) => ({ ...row, points: weighScores(row.cells, points) })), total };
}

type RowSums = Omit<StoredMatrixRow, "cells" | "points">;

async function readRowSums(
  db: Database,
  cohortId: string,
  query: MatrixQuery,
  points: ExercisePoints,
): Promise<RowSums[]> {
  const { sort, isDescending, offset, limit } = query;
  const slugs = Object.keys(points);
  const order = isDescending ? "desc" : "asc";
  const isSortedByExercise = slugs.includes(sort);
  const sortScore = sql<number>`max(case when standings.slug = ${sort} then standings.score end)`;
  const rows = await selectRows(db, cohortId, query, points)
    .leftJoin("standings", (join) =>
      join.onRef("standings.cohort_id", "=", "memberships.cohort_id")
        .onRef("standings.learner_id", "=", "memberships.learner_id")
        .on("standings.slug", "in", slugs))
    .groupBy(["learners.id", "learners.name", "entries.name"])
    .select((each) => [
      "learners.id",
      NAME_COLUMN.as("name"),
      // Add up hundredths, which are whole numbers, so that the sum has no rounding error.
      sql<number>`coalesce(sum(round(standings.score * 100)), 0)`.as("points"),
      sql<number>`coalesce(sum(case when standings.state = 'passed' then 1 else 0 end), 0)`
        .as("passed"),
      sql<number>`coalesce(sum(standings.attempts), 0)`.as("attempts"),
      each.fn.max("standings.last_at").as("activity"),
    ])
    .$if(
      isSortedByExercise,
      (select) =>
        select.orderBy(
          sortScore,
          (by) => isDescending ? by.desc().nullsLast() : by.asc().nullsFirst(),
        ),
    )
    .$if(
      sort === "activity",
      (select) =>
        select.orderBy(
          sql.ref("activity"),
          (by) => isDescending ? by.desc().nullsLast() : by.asc().nullsFirst(),
        ),
    )
    .$if(
      ["points", "passed", "attempts"].includes(sort),
      (select) => select.orderBy(sql.ref(sort), order),
    )
    .orderBy(sql`fold_case(${NAME_COLUMN})`, sort === "name" ? order : "asc")
    .orderBy("learners.id")
    .offset(offset)
    .limit(limit)
    .execute();
  return rows.map(({ id, name, activity, ...sums }) => ({
    id,
    name,
    totalScore: Number(sums.points) / 100,
    passed: Number(sums.passed),
    attempts: Number(sums.attempts),
    lastAt: activity,
  }));
}

function weighScores(cells: readonly StoredMatrixCell[], points: ExercisePoints): number {
  return Math.round(cells.reduce((sum, { slug, score }) => sum + score * points[slug], 0) / 100);
}

async function countRows(
  db: Database,
  cohortId: string,
  query: MatrixQuery,
  points: ExercisePoints,
): Promise<number> {
  const { count } = await selectRows(db, cohortId, query, points)
    .select((each) => each.fn.countAll().as("count"))
    .executeTakeFirstOrThrow();
  return Number(count);
}

/** SQL for a member's name in `selectRows`: the name on the roster, otherwise the learner's own. */
const NAME_COLUMN = sql<string>`coalesce(entries.name, learners.name)`;

function selectRows(db: Database, cohortId: string, query: MatrixQuery, points: ExercisePoints) {
  const { name, progress, slug } = query;
  return db.selectFrom("memberships")
    .innerJoin("learners", "learners.id", "memberships.learner_id")
    .where("memberships.cohort_id", "=", cohortId)
    .where(({ not }) => not(IS_STAFF_MEMBER))
    .$if(
      progress !== undefined,
      (select) =>
        select.where((each) =>
          hasProgress(each, progress!, slug === undefined ? Object.keys(points) : [slug])
        ),
    )
    .leftJoin(
      (each) =>
        each.selectFrom("roster")
          .where("cohort_id", "=", cohortId)
          .where("learner_id", "is not", null)
          .groupBy("learner_id")
          .select(({ fn }) => ["learner_id", fn.min("name").as("name")])
          .as("entries"),
      (join) => join.onRef("entries.learner_id", "=", "learners.id"),
    )
    .$if(
      name !== undefined,
      (select) =>
        select.where(({ or }) =>
          or([containsText("learners.name", name!), containsText("entries.name", name!)])
        ),
    );
}

function hasProgress(
  each: ExpressionBuilder<Schema, "memberships" | "learners">,
  progress: Progress,
  slugs: readonly string[],
) {
  const ownStandings = each.selectFrom("standings")
    .whereRef("standings.cohort_id", "=", "memberships.cohort_id")
    .whereRef("standings.learner_id", "=", "memberships.learner_id")
    .where("standings.slug", "in", slugs)
    .select(sql<number>`1`.as("one"));
  switch (progress) {
    case "passed":
      return each.exists(ownStandings.where("standings.state", "=", "passed"));
    case "stuck":
      return each.exists(
        ownStandings.where("standings.state", "<>", "passed")
          .where("standings.failing_run", ">=", STUCK_AFTER_SUBMISSIONS),
      );
    case "working":
      return each.exists(
        ownStandings.where("standings.state", "<>", "passed").where(
          "standings.failing_run",
          "<",
          STUCK_AFTER_SUBMISSIONS,
        ),
      );
    case "not begun":
      // Match members who have not started at least one of the exercises.
      return each(
        ownStandings.clearSelect().select(({ fn }) => fn.countAll<number>().as("count")),
        "<",
        slugs.length,
      );
  }
}

async function readCells(db: Database, cohortId: string, ids: readonly string[]) {
  if (ids.length === 0) return [];
  const rows = await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "in", ids)
    .orderBy("learner_id")
    .orderBy("slug")
    .select(["learner_id", "slug", "state", "score", "is_late", "attempts", "last_at"])
    .select(["failing_check", "failing_run", "override_id"])
    .execute();
  return rows.map(({ learner_id, override_id, ...cell }) => ({
    learner_id,
    cell: { ...cell, isByHand: override_id !== null },
  }));
}

/** Counts members by progress, for each exercise. */
export async function countMembersByProgress(
  db: Database,
  cohortId: string,
): Promise<Map<string, { passed: number; stuck: number; begun: number }>> {
  const rows = await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "not in", selectStaffMemberIds(db, cohortId))
    .groupBy("slug")
    .select((each) => [
      "slug",
      each.fn.countAll().as("begun"),
      each.fn.countAll().filterWhere("state", "=", "passed").as("passed"),
      each.fn.countAll().filterWhere("failing_run", ">=", STUCK_AFTER_SUBMISSIONS)
        .filterWhere("state", "<>", "passed").as("stuck"),
    ])
    .execute();
  return new Map(
    rows.map(({ slug, begun, passed, stuck }) => [
      slug,
      { begun: Number(begun), passed: Number(passed), stuck: Number(stuck) },
    ]),
  );
}

/**
 * Returns a version of a cohort's matrix: a text that changes with every result, and when a learner
 * joins or leaves.
 */
export async function readCohortRevision(db: Database, cohortId: string): Promise<string> {
  const newestChange = await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .groupBy("updated_at")
    .orderBy("updated_at", "desc")
    .limit(1)
    .select((each) => ["updated_at", each.fn.countAll().as("count")])
    .executeTakeFirst();
  const { members } = await db.selectFrom("memberships")
    .where("cohort_id", "=", cohortId)
    .where(({ not }) => not(IS_STAFF_MEMBER))
    .select((each) => each.fn.countAll().as("members"))
    .executeTakeFirstOrThrow();
  return `${members} ${newestChange?.updated_at} ${newestChange?.count}`;
}
