import { sql } from "kysely";
import { LAST_NAME_SORT, type Progress } from "@/lib/matrix_view.ts";
import { isAmong } from "@/server/db/is_among.ts";
import type { Database, StandingTable } from "@/server/db/schema.ts";
import { sortByLastName } from "@/server/people/compare_names.ts";
import { findPeople } from "@/server/people/find_people.ts";
import { IS_EXCUSED_STANDING } from "../due_times/excuses.ts";
import { selectSectionMemberIds } from "../sections/sections.ts";
import { findHelpNeeds, type HelpNeeds } from "../needs_help/find_help_needs.ts";
import { listNamedMembers } from "../roster/members.ts";
import { IS_STAFF_MEMBER, selectStaffMemberIds } from "../roster/staff_members.ts";

/** Filter and sort order of a cohort's matrix of learners and exercises. */
export interface MatrixQuery {
  /** Column to sort by: one of `SORTS`, `LAST_NAME_SORT`, or the slug of an exercise to sort by its score. */
  readonly sort: string;
  readonly isDescending: boolean;
  /** Only members who match this search: see `findPeople`. */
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
  >
  & { readonly isByHand: boolean };

export interface StoredMatrix {
  readonly rows: readonly StoredMatrixRow[];
  /** Number of matching learners on all pages. */
  readonly total: number;
  /** Covers the whole cohort, whatever the filter. */
  readonly helpNeeds: HelpNeeds;
}

/** Returns one page of a cohort's matrix. */
export async function readCohortMatrix(
  db: Database,
  cohortId: string,
  query: MatrixQuery,
  points: ExercisePoints,
): Promise<StoredMatrix> {
  const matrix = { db, cohortId, slugs: Object.keys(points) };
  const helpNeeds = await findHelpNeeds(db, cohortId, { slugs: matrix.slugs });
  const members = await listMatchingMembers(matrix, query, helpNeeds);
  const shown = (await sortMembers(matrix, members, query))
    .slice(query.offset, query.offset + query.limit);
  const ids = shown.map(({ id }) => id);
  const [sums, allCells] = await Promise.all([readSums(matrix, ids), readCells(db, cohortId, ids)]);
  const cellsById = Map.groupBy(allCells, ({ learner_id }) => learner_id);
  const rows = shown.map(({ id, name }) => {
    const cells = (cellsById.get(id) ?? []).map(({ cell }) => cell)
      .filter(({ slug }) => Object.hasOwn(points, slug));
    const { points: totalScore, passed, attempts, activity: lastAt } = sums.get(id) ?? NO_SUMS;
    return {
      id,
      name,
      totalScore,
      points: weighScores(cells, points),
      passed,
      attempts,
      lastAt,
      cells,
    };
  });
  return { rows, total: members.length, helpNeeds };
}

function weighScores(cells: readonly StoredMatrixCell[], points: ExercisePoints): number {
  return Math.round(cells.reduce((sum, { slug, score }) => sum + score * points[slug], 0) / 100);
}

/** The standings of a cohort in some of its exercises. */
export interface MatrixScope {
  readonly db: Database;
  readonly cohortId: string;
  readonly slugs: readonly string[];
}

type NamedMember = Pick<StoredMatrixRow, "id" | "name">;

/** Lists the members who match a query's filter, sorted by name. */
async function listMatchingMembers(
  matrix: MatrixScope,
  { name, progress, slug }: MatrixQuery,
  helpNeeds: HelpNeeds,
): Promise<NamedMember[]> {
  const { db, cohortId } = matrix;
  const foundIds = name === undefined ? undefined : new Set(await findPeople(db, name, cohortId));
  const members = (await listNamedMembers(db, cohortId))
    .filter(({ id }) => foundIds?.has(id) ?? true);
  if (progress === undefined) return members;
  const slugs = slug === undefined ? matrix.slugs : [slug];
  const listHelpReasons = (id: string) =>
    slugs.flatMap((each) => helpNeeds.get(id)?.get(each) ?? []);
  if (progress === "stuck") return members.filter(({ id }) => listHelpReasons(id).length > 0);
  const sums = await readSums({ ...matrix, slugs });
  return members.filter(({ id }) => {
    const { begun, passed } = sums.get(id) ?? NO_SUMS;
    if (progress === "passed") return passed > 0;
    if (progress === "not begun") return begun < slugs.length;
    return begun - passed > listHelpReasons(id).filter(({ kind }) => kind !== "not begun").length;
  });
}

/** Sorts members who are in the order of their names, which then breaks ties. */
async function sortMembers(
  matrix: MatrixScope,
  members: readonly NamedMember[],
  { sort, isDescending }: MatrixQuery,
): Promise<readonly NamedMember[]> {
  const isByExercise = matrix.slugs.includes(sort);
  const column = isByExercise ? "points" : SUM_SORTS.find((each) => each === sort);
  if (column === undefined) {
    const sorted = sort === LAST_NAME_SORT ? sortByLastName(members) : members;
    return isDescending ? sorted.toReversed() : sorted;
  }
  const sums = await readSums(isByExercise ? { ...matrix, slugs: [sort] } : matrix);
  // In an exercise's column, an empty cell is lower than 0 points.
  const lowest = column === "activity" ? "" : isByExercise ? -1 : 0;
  const valueOf = ({ id }: NamedMember) => sums.get(id)?.[column] ?? lowest;
  return members.toSorted((one, other) => {
    const [first, second] = (isDescending ? [other, one] : [one, other]).map(valueOf);
    return first < second ? -1 : first > second ? 1 : 0;
  });
}

const SUM_SORTS = ["points", "passed", "attempts", "activity"] as const;

interface Sums {
  readonly points: number;
  /** Number of exercises with a standing. */
  readonly begun: number;
  readonly passed: number;
  readonly attempts: number;
  /** Time of the latest submission. */
  readonly activity: string | null;
}

export const NO_SUMS: Sums = { points: 0, begun: 0, passed: 0, attempts: 0, activity: null };

/** Adds up the standings of some members, by id, except excused ones. Default: of all members. */
export async function readSums(
  { db, cohortId, slugs }: MatrixScope,
  ids?: readonly string[],
): Promise<Map<string, Sums>> {
  if (slugs.length === 0) return new Map();
  const rows = await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .where("slug", "in", slugs)
    .where(({ not }) => not(IS_EXCUSED_STANDING))
    .$if(ids !== undefined, (query) => query.where(isAmong(db, "learner_id", ids!)))
    .groupBy("learner_id")
    .select(({ fn }) => [
      "learner_id",
      // Add up hundredths, which are whole numbers, so that the sum has no rounding error.
      sql<number>`sum(round(score * 100))`.as("hundredths"),
      fn.countAll().as("begun"),
      fn.countAll().filterWhere("state", "=", "passed").as("passed"),
      fn.sum("attempts").as("attempts"),
      fn.max("last_at").as("activity"),
    ])
    .execute();
  return new Map(rows.map((row) => [row.learner_id, {
    points: Number(row.hundredths) / 100,
    begun: Number(row.begun),
    passed: Number(row.passed),
    attempts: Number(row.attempts),
    activity: row.activity,
  }]));
}

async function readCells(db: Database, cohortId: string, ids: readonly string[]) {
  if (ids.length === 0) return [];
  const rows = await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "in", ids)
    .orderBy("learner_id")
    .orderBy("slug")
    .select(["learner_id", "slug", "state", "score", "is_late", "attempts", "last_at"])
    .select(["failing_check", "override_id"])
    .execute();
  return rows.map(({ learner_id, override_id, ...cell }) => ({
    learner_id,
    cell: { ...cell, isByHand: override_id !== null },
  }));
}

/** Numbers of members in an exercise. */
export interface ProgressCounts {
  readonly begun: number;
  readonly passed: number;
  /** Those who need help, whether or not they have begun. */
  readonly stuck: number;
}

/**
 * Counts members by progress, for each exercise.
 *
 * @param helpNeeds those of the whole cohort, if the caller has them already.
 */
export async function countMembersByProgress(
  db: Database,
  cohortId: string,
  helpNeeds?: HelpNeeds,
): Promise<Map<string, ProgressCounts>> {
  const standings = await countStandings(db, cohortId);
  const counts = new Map(standings.map(({ slug, ...each }) => [slug, { ...each, stuck: 0 }]));
  for (const reasons of (helpNeeds ?? await findHelpNeeds(db, cohortId)).values()) {
    for (const slug of reasons.keys()) {
      if (!counts.has(slug)) counts.set(slug, { begun: 0, passed: 0, stuck: 0 });
      counts.get(slug)!.stuck++;
    }
  }
  return counts;
}

/**
 * Counts the members who have begun and passed each exercise that somebody has begun. Leaves out
 * those who are excused from it.
 *
 * @param section default: the whole cohort.
 */
export async function countStandings(
  db: Database,
  cohortId: string,
  section?: string,
): Promise<{ slug: string; begun: number; passed: number }[]> {
  const rows = await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "not in", selectStaffMemberIds(db, cohortId))
    .where(({ not }) => not(IS_EXCUSED_STANDING))
    .$if(
      section !== undefined,
      (query) => query.where("learner_id", "in", selectSectionMemberIds(db, cohortId, section!)),
    )
    .groupBy("slug")
    .select((each) => [
      "slug",
      each.fn.countAll().as("begun"),
      each.fn.countAll().filterWhere("state", "=", "passed").as("passed"),
    ])
    .execute();
  return rows.map(({ slug, begun, passed }) => ({
    slug,
    begun: Number(begun),
    passed: Number(passed),
  }));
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
