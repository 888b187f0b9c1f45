import type { CohortExercise, CohortExerciseChanges, StoredCohort } from "../cohorts.ts";
import { SECTIONS_MAX } from "../sections/section_name.ts";
import type { SectionTimeChange } from "../sections/section_times.ts";
import { describeSectionTimes, type ExerciseTimes } from "./exercise_times.ts";
import { toInstant } from "./zoned_time.ts";

type TimesBySlug = ReadonlyMap<string, ExerciseTimes>;

/**
 * Compares submitted times with the stored ones. Returns the changes to store or, if times are
 * invalid, all submitted times with their error messages.
 */
export function findTimeChanges(
  { id, time_zone: timeZone }: StoredCohort,
  storedTimes: TimesBySlug,
  submittedTimes: TimesBySlug,
): CohortExerciseChanges | { readonly refused: TimesBySlug } {
  const checked = [...submittedTimes]
    .map(([slug, times]) => [slug, addErrors(times, timeZone)] as const);
  if (checked.some(([, times]) => times.error || times.sectionErrors?.size)) {
    return { refused: new Map(checked) };
  }
  const set: CohortExercise[] = [];
  const removed: string[] = [];
  const sectionTimes: SectionTimeChange[] = [];
  for (const [slug, { opens, due, sections, isRemoved }] of submittedTimes) {
    if (isRemoved) {
      removed.push(slug);
      continue;
    }
    const stored = storedTimes.get(slug);
    if (stored?.opens !== opens || stored.due !== due) {
      set.push({ cohort_id: id, slug, ...toInstants(opens, due, timeZone) });
    }
    for (const [section, time] of sections) {
      if (time === (stored?.sections.get(section) ?? "")) continue;
      sectionTimes.push({ section, slug, due_at: toInstants(opens, time, timeZone).due_at });
    }
  }
  return { set, removed, sectionTimes };
}

function addErrors(times: ExerciseTimes, timeZone: string): ExerciseTimes {
  if (times.isRemoved) return times;
  const error = findError(times.opens, times.due, timeZone) ?? findSectionsError(times);
  if (error !== undefined) return { ...times, error };
  const sectionErrors = new Map<string, string>();
  for (const [section, due] of times.sections) {
    const message = findError(times.opens, due, timeZone);
    if (message !== undefined) sectionErrors.set(section, message);
  }
  return { ...times, sectionErrors };
}

function findSectionsError(times: ExerciseTimes): string | undefined {
  const count = describeSectionTimes(times).length;
  if (count > 0 && times.due === "") {
    return "A section has a due time, so the class needs one too. Enter it, or clear the section's.";
  }
  if (count > SECTIONS_MAX) {
    return `At most ${SECTIONS_MAX} sections can have a due time. Clear the times of empty sections.`;
  }
}

function findError(opens: string, due: string, timeZone: string): string | undefined {
  try {
    const { opens_at, due_at } = toInstants(opens, due, timeZone);
    if (opens_at !== null && due_at !== null && opens_at >= due_at) {
      return "It is due before it opens: choose a later due time.";
    }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return error.message;
  }
}

/** If a local time occurs twice, the exercise opens at the first and is due at the second. */
function toInstants(opens: string, due: string, timeZone: string) {
  return {
    opens_at: opens === "" ? null : toInstant(opens, timeZone, "earlier"),
    due_at: due === "" ? null : toInstant(due, timeZone, "later"),
  };
}
