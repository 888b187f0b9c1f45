import { HttpError } from "fresh";
import type { Database } from "@/server/db/schema.ts";
import type { FieldReader, FormValues } from "@/server/forms/posted_form.ts";
import { listCohortExercises, type StoredCohort } from "../cohorts.ts";
import { findSectionNameError, toSectionName } from "../sections/section_name.ts";
import { compareSections, readSectionTimes } from "../sections/sections.ts";
import { toLocalTime } from "./zoned_time.ts";

/** Submitted times of an exercise in a cohort, in the cohort's time zone. */
export interface ExerciseTimes {
  readonly opens: string;
  readonly due: string;
  /** Due times by section. An empty one stands for the cohort's. */
  readonly sections: ReadonlyMap<string, string>;
  readonly isRemoved: boolean;
  /** Error message, if the times are invalid. */
  readonly error?: string;
  readonly sectionErrors?: ReadonlyMap<string, string>;
}

/** Values for an exercise that the cohort does not use. */
export const UNUSED_EXERCISE_TIMES: ExerciseTimes = {
  opens: "",
  due: "",
  sections: new Map(),
  isRemoved: true,
};

/**
 * Returns the exercises that the instructor added, removed or gave new times. Unchanged exercises
 * are left out, since another instructor may have changed them after the page was loaded.
 *
 * @param slugs all exercises of the site. The field `use-SLUG` is set if the cohort uses one, and
 *   `shown-SLUG` if the cohort used it when the page was loaded.
 */
export function readChangedTimes(
  readField: FieldReader,
  slugs: readonly string[],
): Map<string, ExerciseTimes> {
  const submittedTimes = new Map<string, ExerciseTimes>();
  for (const slug of slugs) {
    const isRemoved = readField(`use-${slug}`) === "";
    const [opens, due] = [readField(`opens-${slug}`), readField(`due-${slug}`)];
    const times = { opens, due, sections: readSectionFields(readField, slug), isRemoved };
    if (readField(`shown-${slug}`) !== formatExerciseTimes(times)) submittedTimes.set(slug, times);
  }
  return submittedTimes;
}

/** Reads the posted fields `section-INDEX-SLUG`. The field `section-INDEX` names their section. */
function readSectionFields(readField: FieldReader, slug: string): Map<string, string> {
  const times = new Map<string, string>();
  for (const field of readField.names) {
    const [, nameField, fieldSlug] = /^(section-\d+)-(.+)$/.exec(field) ?? [];
    if (fieldSlug !== slug) continue;
    const section = toSectionName(readField(nameField));
    if (section === null || findSectionNameError(section) !== undefined) {
      throw new HttpError(400, "The form is incomplete: reload the page and try again.");
    }
    times.set(section, readField(field));
  }
  return times;
}

/** Returns the times of a cohort's exercises, by slug. */
export async function readStoredTimes(
  db: Database,
  cohort: StoredCohort,
): Promise<Map<string, ExerciseTimes>> {
  const format = (iso: string | null) => iso === null ? "" : toLocalTime(iso, cohort.time_zone);
  const sectionTimes = Map.groupBy(await readSectionTimes(db, cohort.id), ({ slug }) => slug);
  const exercises = await listCohortExercises(db, cohort.id);
  return new Map(exercises.map(({ slug, opens_at, due_at }) => [slug, {
    opens: format(opens_at),
    due: format(due_at),
    sections: new Map(sectionTimes.get(slug)?.map((each) => [each.section, format(each.due_at)])),
    isRemoved: false,
  }]));
}

/** Returns a text such as "Lab 1: 2026-11-03 23:59" for each section with its own due time. */
export function describeSectionTimes({ sections }: ExerciseTimes): string[] {
  return [...sections].filter(([, due]) => due !== "")
    .map(([section, due]) => `${section}: ${due.replace("T", " ")}`).toSorted(compareSections);
}

/** Formats all times of an exercise as one text, to compare them with other times. */
export function formatExerciseTimes(times: ExerciseTimes): string {
  if (times.isRemoved) return "";
  return [`${times.opens}/${times.due}`, ...describeSectionTimes(times)].join("\t");
}

/** Returns stored times as a `SeenField` takes them. */
export function toSeenTimes(stored: ReadonlyMap<string, ExerciseTimes>): FormValues {
  return Object.fromEntries([...stored].map(([slug, times]) => [slug, formatExerciseTimes(times)]));
}
