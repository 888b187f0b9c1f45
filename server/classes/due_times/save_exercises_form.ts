import type { Database } from "@/server/db/schema.ts";
import type { FieldReader, FormValues } from "@/server/forms/posted_form.ts";
import { type ReplacedValue, saveForm } from "@/server/forms/save_form.ts";
import { changeCohortExercises, findCohort } from "../cohorts.ts";
import type { ScoreLoss } from "../grades/lowered_scores.ts";
import { readConsent, tryCohortChange } from "../grades/LoweredScores.tsx";
import { actorIdOf, type CohortContext, listExercisesWithStandIns } from "../load_cohort.ts";
import {
  type ExerciseTimes,
  formatExerciseTimes,
  readChangedTimes,
  readStoredTimes,
  toSeenTimes,
} from "./exercise_times.ts";
import { findTimeChanges } from "./find_time_changes.ts";

/** Exercises and times that the instructor must correct or confirm before they are saved. */
export interface UnsavedExercises {
  /** Times that the form shows instead of the stored ones, by slug. */
  readonly unsavedTimes: ReadonlyMap<string, ExerciseTimes>;
  /** The stored times that they would replace. */
  readonly seen: FormValues;
  /** True if some of the times are invalid. */
  readonly isRefused?: boolean;
  /** Scores that saving would lower or drop. */
  readonly lowered?: readonly ScoreLoss[];
}

/** Saves which exercises a cohort uses, and their times. Saves nothing if it returns something. */
export async function saveExercisesForm(
  ctx: CohortContext,
  cohortId: string,
  readField: FieldReader,
): Promise<UnsavedExercises | undefined> {
  const { db } = ctx.state.services;
  const exercises = await listExercisesWithStandIns(ctx, cohortId);
  const titles = new Map(exercises.map(({ slug, title }) => [slug, title]));
  const posted = readChangedTimes(readField, [...titles.keys()]);
  return await saveForm(db, {
    readField,
    pageUrl: `/teach/cohorts/${cohortId}/exercises`,
    savesEditsOnly: true,
    async list(transaction) {
      const { seen, submitted } = await readVersions(transaction, cohortId, posted);
      return submitted.map(([slug, times]): ReplacedValue => ({
        name: slug,
        label: titles.get(slug)!,
        stored: seen[slug] ?? "",
        typed: formatExerciseTimes(times),
        describe: describeTimes,
        log: { actions: ["cohort.exercise"], subject: `${cohortId}/${slug}` },
      }));
    },
    async save(transaction, values): Promise<UnsavedExercises | undefined> {
      const { cohort, stored, seen, submitted } = await readVersions(transaction, cohortId, posted);
      const unsavedTimes = new Map(
        submitted.filter(([slug, times]) => values[slug] === formatExerciseTimes(times)),
      );
      const changes = findTimeChanges(cohort, stored, unsavedTimes);
      if ("refused" in changes) return { unsavedTimes: changes.refused, seen, isRefused: true };
      const options = { actorId: actorIdOf(ctx), ...readConsent(readField) };
      const lowered = await tryCohortChange(() =>
        changeCohortExercises(transaction, cohortId, changes, options)
      );
      return lowered && { unsavedTimes, seen, lowered };
    },
  });
}

/** Reads the stored times, and adds to the posted ones those of sections that the form lacks. */
async function readVersions(
  db: Database,
  cohortId: string,
  posted: ReadonlyMap<string, ExerciseTimes>,
) {
  const cohort = (await findCohort(db, cohortId))!;
  const stored = await readStoredTimes(db, cohort);
  const submitted = [...posted].map(([slug, times]): [string, ExerciseTimes] => {
    const sections = new Map([...stored.get(slug)?.sections ?? [], ...times.sections]);
    return [slug, { ...times, sections }];
  });
  return { cohort, stored, seen: toSeenTimes(stored), submitted };
}

function describeTimes(value: string): string {
  if (value === "") return "Not in this class";
  const [own, ...sections] = value.split("\t");
  const [opens, due] = own.replaceAll("T", " ").split("/");
  return [`Opens: ${opens || "immediately"}`, `Due: ${due || "never"}`, ...sections].join("\n");
}
