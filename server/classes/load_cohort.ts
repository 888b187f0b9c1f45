import { HttpError } from "fresh";
import { findCohort, listCohortExercises, type StoredCohort } from "./cohorts.ts";
import type { CohortExerciseTable, Database } from "@/server/db/schema.ts";
import { readForm } from "@/server/http/read_body.ts";
import type { RequestContext } from "@/server/learners/request_context.ts";
import type { ExerciseCatalog, ExerciseEntry } from "@/server/exercises/exercises.ts";
import { type FieldReader, toFieldReader } from "@/server/forms/posted_form.ts";

export type CohortContext = RequestContext<{ readonly grading: ExerciseCatalog }>;

/**
 * Loads the cohort of the URL.
 *
 * @throws HttpError 404 if not found.
 */
export async function loadCohort(
  ctx: CohortContext,
  db: Database = ctx.state.services.db,
): Promise<StoredCohort> {
  const cohort = await findCohort(db, ctx.params.id);
  if (cohort === undefined) throw new HttpError(404, "There is no such class.");
  return cohort;
}

/**
 * Returns the id of the signed-in account, for the audit log. Only call it in routes that `ROUTE_ACCESS`
 * closes to visitors without an account.
 */
export function actorIdOf(ctx: CohortContext): string {
  return ctx.state.learner!.id;
}

export interface CohortExerciseEntry extends CohortExerciseTable {
  readonly title: string;
  readonly unit: string;
  readonly order: number;
  readonly isMissing?: boolean;
}

/** An exercise of the site, or the stand-in for one that a cohort uses and the site lacks. */
type ExerciseOrStandIn = ExerciseEntry & Pick<CohortExerciseEntry, "isMissing">;

/** Lists the site's exercises, and stand-ins for a cohort's others, so that their grades still show. */
export async function listExercisesWithStandIns(
  ctx: CohortContext,
  cohortId: string,
): Promise<ExerciseOrStandIn[]> {
  const { db, grading } = ctx.state.services;
  return addStandIns(await grading.exercises(), await listCohortExercises(db, cohortId));
}

function addStandIns(
  exercises: readonly ExerciseEntry[],
  used: readonly CohortExerciseTable[],
): ExerciseOrStandIn[] {
  const missing = used.filter(({ slug }) => exercises.every((each) => each.slug !== slug));
  return [...exercises, ...missing.map(({ slug }) => ({ ...STAND_IN, slug, title: slug }))];
}

const STAND_IN = {
  unit: "Missing",
  order: 0,
  summary: "The site lacks this exercise. Its grades count until you remove it from the class.",
  minutes: 0,
  needs: [],
  isMissing: true,
} as const;

/** Returns the exercises of a cohort by due time, and otherwise in the order of the course. */
export async function listCohortExerciseEntries(
  ctx: CohortContext,
  cohortId: string,
): Promise<CohortExerciseEntry[]> {
  const { db, grading } = ctx.state.services;
  const [exercises, cohortExercises] = await Promise.all([
    grading.exercises(),
    listCohortExercises(db, cohortId),
  ]);
  return addStandIns(exercises, cohortExercises).flatMap(
    ({ slug, title, unit, order, isMissing }) => {
      const entry = cohortExercises.find((exercise) => exercise.slug === slug);
      return entry === undefined ? [] : [{ ...entry, title, unit, order, isMissing }];
    },
  ).sort(compareByDueTime);
}

/** Sorts by the cohort's due times, so that all sections get one order. Undated exercises come last. */
export function compareByDueTime(one: CohortExerciseTable, other: CohortExerciseTable): number {
  return (one.due_at ?? "never").localeCompare(other.due_at ?? "never");
}

/**
 * Reads a posted form. Returns a function that returns the trimmed text of a field, or "" if the
 * form does not have it.
 */
export async function createFieldReader(request: Request): Promise<FieldReader> {
  return toFieldReader(await readForm(request));
}
