import type { CohortExercise, CohortExerciseChanges, StoredCohort } from "../cohorts.ts";
import { toInstant, toLocalTime } from "./zoned_time.ts";

/** Submitted times of an exercise in a cohort, in the cohort's time zone. */
export interface ExerciseTimes {
  readonly opens: string;
  readonly due: string;
  readonly isRemoved: boolean;
  /** Error message, if the times are invalid. */
  readonly error?: string;
}

/** Values for an exercise that the cohort does not use. */
export const UNUSED_EXERCISE_TIMES: ExerciseTimes = { opens: "", due: "", isRemoved: true };

/**
 * Returns the exercises that the instructor added, removed or gave new times. Unchanged exercises
 * are left out, since another instructor may have changed them after the page was loaded.
 *
 * @param slugs all exercises of the site. The field `use-SLUG` is set if the cohort uses one, and
 *   `shown-SLUG` if the cohort used it when the page was loaded.
 */
export function readChangedTimes(
  readField: (name: string) => string,
  slugs: readonly string[],
): Map<string, ExerciseTimes> {
  const submittedTimes = new Map<string, ExerciseTimes>();
  for (const slug of slugs) {
    const isRemoved = readField(`use-${slug}`) === "";
    const times = { opens: readField(`opens-${slug}`), due: readField(`due-${slug}`), isRemoved };
    const shownText = readField(`shown-${slug}`);
    if (isRemoved ? shownText !== "" : shownText !== formatExerciseTimes(times)) {
      submittedTimes.set(slug, times);
    }
  }
  return submittedTimes;
}

/**
 * Reads the form for a single exercise, with the fields `slug`, `opens` and `due`, and `deed` to
 * remove it. The site's own page no longer has such forms, but older pages and scripts send them.
 */
export function readSingleExerciseTimes(
  readField: (name: string) => string,
  slug: string,
): Map<string, ExerciseTimes> {
  const isRemoved = readField("deed") === "remove";
  return new Map([[slug, { opens: readField("opens"), due: readField("due"), isRemoved }]]);
}

/** Formats opening and due time as one text, to compare them with other times. */
export function formatExerciseTimes({ opens, due }: Pick<ExerciseTimes, "opens" | "due">): string {
  return `${opens}/${due}`;
}

/** Returns the times of a cohort's exercises as texts, by slug. */
export function formatStoredTimes(
  exercises: readonly CohortExercise[],
  timeZone: string,
): Record<string, string> {
  const format = (iso: string | null): string => iso === null ? "" : toLocalTime(iso, timeZone);
  return Object.fromEntries(exercises.map(({ slug, opens_at, due_at }) => [
    slug,
    formatExerciseTimes({ opens: format(opens_at), due: format(due_at) }),
  ]));
}

/**
 * Compares submitted times with the stored ones. Returns the changes to store. If times are
 * invalid, also returns all submitted times with their error messages.
 */
export function findTimeChanges(
  cohort: StoredCohort,
  cohortExercises: readonly CohortExercise[],
  submittedTimes: ReadonlyMap<string, ExerciseTimes>,
): { changes: CohortExerciseChanges; refused?: ReadonlyMap<string, ExerciseTimes> } {
  const changedExercises: CohortExerciseChanges["set"][number][] = [];
  const removedSlugs: string[] = [];
  const errors = new Map<string, string>();
  for (const [slug, times] of submittedTimes) {
    const storedExercise = cohortExercises.find((exercise) => exercise.slug === slug);
    if (times.isRemoved) {
      removedSlugs.push(slug);
      continue;
    }
    try {
      const { opens_at, due_at } = toInstants(times, cohort.time_zone);
      if (
        storedExercise === undefined || storedExercise.opens_at !== opens_at ||
        storedExercise.due_at !== due_at
      ) {
        changedExercises.push({ cohort_id: cohort.id, slug, opens_at, due_at });
      }
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      errors.set(slug, error.message);
    }
  }
  const changes = { set: changedExercises, removed: removedSlugs };
  if (errors.size === 0) return { changes };
  const timesWithErrors = [...submittedTimes].map(([slug, times]) =>
    [slug, { ...times, error: errors.get(slug) }] as const
  );
  return { changes, refused: new Map(timesWithErrors) };
}

/**
 * Converts local times to instants. If a local time occurs twice, the exercise opens at the first
 * and is due at the second.
 */
function toInstants({ opens, due }: ExerciseTimes, timeZone: string) {
  const opens_at = opens === "" ? null : toInstant(opens, timeZone, "earlier");
  const due_at = due === "" ? null : toInstant(due, timeZone, "later");
  if (opens_at !== null && due_at !== null && opens_at >= due_at) {
    throw new RangeError("It is due before it opens: choose a later due time.");
  }
  return { opens_at, due_at };
}
