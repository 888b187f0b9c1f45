import { HttpError } from "fresh";
import { compareColumns } from "@/server/exercises/gradebook_columns.ts";
import { readSchedule } from "../due_times/schedule.ts";
import {
  type CohortContext,
  compareByDueTime,
  listCohortExerciseEntries,
  loadCohort,
} from "../load_cohort.ts";
import { listDueExercises } from "./list_due_exercises.ts";
import { listExportedPeople } from "./list_exported_people.ts";

/** Value of the field `exercise` that selects the result of `listDueExercises`. */
export const DUE_EXERCISES = "due";
/** Value of the field `exercise` that selects all exercises with a due time. */
export const EXERCISES_WITH_DUE_TIME = "with-due-time";

/**
 * Loads the people and exercises that the parameters `section` and `exercise` select.
 *
 * @throws HttpError 404 if the cohort has no such section or exercise, and 409 if none is due yet.
 */
export async function loadExportScope(ctx: CohortContext) {
  const { db } = ctx.state.services;
  const cohort = await loadCohort(ctx);
  const schedule = await readSchedule(db, cohort.id);
  const section = ctx.url.searchParams.get("section") || undefined;
  const choice = ctx.url.searchParams.get("exercise") || undefined;
  const slug = choice === DUE_EXERCISES || choice === EXERCISES_WITH_DUE_TIME ? undefined : choice;
  const people = await listExportedPeople(db, cohort.id, section);
  if (section !== undefined && people.length === 0) {
    throw new HttpError(404, "This class has no such section.");
  }
  const candidates = (await listCohortExerciseEntries(ctx, cohort.id)).filter((each) =>
    choice === EXERCISES_WITH_DUE_TIME
      ? each.due_at !== null
      : slug === undefined || each.slug === slug
  ).sort((one, other) => compareByDueTime(one, other) || compareColumns(one, other));
  const exercises = choice === DUE_EXERCISES
    ? await listDueExercises(db, { cohort, people, schedule }, candidates)
    : candidates;
  if (choice === DUE_EXERCISES && exercises.length === 0) {
    throw new HttpError(
      409,
      "No exercise is due for everybody yet. Choose the exercises to export.",
    );
  }
  if (slug !== undefined && exercises.length === 0) {
    throw new HttpError(404, "This class does not include that exercise.");
  }
  const fileSuffix = [slug, ...section?.match(/[a-z\d]+/gi) ?? []]
    .map((part) => part === undefined ? "" : `-${part}`).join("");
  const detail = { exercise: choice ?? "all", section };
  return { cohort, schedule, people, exercises, slug, section, fileSuffix, detail };
}
