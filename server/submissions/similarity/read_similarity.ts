import { HttpError } from "fresh";
import type { LanguageName } from "@/languages/languages.ts";
import { type FinalProgram, listFinalPrograms, type SubmissionChoice } from "./final_programs.ts";
import { comparePrograms, type ProgramComparison } from "./compare_programs.ts";
import { isSiteStaff, listVisibleCohorts } from "@/server/classes/cohort_staff.ts";
import { listCohortExercises } from "@/server/classes/cohorts.ts";
import type { Database } from "@/server/db/schema.ts";
import {
  type ExerciseCatalog,
  type ExercisePage,
  listEarlierParts,
} from "@/server/exercises/exercises.ts";
import { isUntouchedCarry } from "../carried_programs.ts";
import { readExerciseIn } from "../read_exercise_in.ts";
import type { SubmissionContext } from "../load_submission.ts";
import { withRosterNames } from "@/server/people/roster_names.ts";
import { assertNotWithheld, findStudyingStaffId } from "@/server/classes/studying_staff.ts";

/** The programs to compare with each other, as selected in the URL. */
export interface SimilarityQuery {
  readonly slug: string;
  readonly which: SubmissionChoice;
  /** Id of the cohort; empty for all learners. */
  readonly cohort: string;
}

export interface SimilarityReport {
  readonly query: SimilarityQuery;
  readonly title: string;
  readonly exercises: readonly { readonly slug: string; readonly title: string }[];
  readonly cohorts: readonly { readonly id: string; readonly name: string }[];
  /** True if the user may compare the programs of all learners. */
  readonly mayCompareAll: boolean;
  /** The compared programs, by the id of their submission. */
  readonly programs: ReadonlyMap<string, FinalProgram>;
  /** Number of programs that are left out, since they are unchanged from the earlier part. */
  readonly untouchedCount: number;
  /** A program is only compared with those in its language. */
  readonly comparisons: ReadonlyMap<LanguageName, ProgramComparison>;
}

/** Compares the programs selected by the URL. Default: those of the first exercise. */
export async function findSimilarPrograms(ctx: SubmissionContext): Promise<SimilarityReport> {
  const { db, grading } = ctx.state.services;
  const params = ctx.url.searchParams;
  const cohorts = await listVisibleCohorts(ctx);
  const mayCompareAll = isSiteStaff(ctx);
  const cohort = params.get("cohort") || (mayCompareAll ? "" : cohorts[0]?.id ?? "");
  const assigned = await listCohortExercises(db, params.get("cohort") ?? "");
  const exercises = (await grading.exercises()).filter(({ slug }) =>
    assigned.length === 0 || slug === params.get("slug") ||
    assigned.some((each) => each.slug === slug)
  );
  const slug = params.get("slug") || (exercises.at(0)?.slug ?? "");
  const exercise = await grading.exercise(slug);
  const mayCompareCohort = cohort === "" ? mayCompareAll : cohorts.some(({ id }) => id === cohort);
  if (exercise === undefined || !mayCompareCohort) {
    throw new HttpError(404, "There is no such exercise, or no such class.");
  }
  if (params.get("slug")) await assertNotWithheld(ctx, { slug });
  const query = {
    slug,
    cohort,
    which: params.get("which") === "best" ? "best" : "latest",
  } as const;
  const cohortId = cohort === "" ? undefined : cohort;
  const finalPrograms = await listFinalPrograms(db, {
    slug,
    which: query.which,
    cohortId,
    studyingStaffId: findStudyingStaffId(ctx),
  });
  const written = await dropUntouchedCarries(db, finalPrograms, exercise);
  const programs = await withRosterNames(db, written, cohortId);
  return {
    query,
    title: exercise.title,
    exercises,
    cohorts,
    mayCompareAll,
    programs: new Map(programs.map((program) => [program.id, program])),
    untouchedCount: finalPrograms.length - written.length,
    comparisons: await compareByLanguage(await loadAllParts(grading, exercise), programs),
  };
}

/** Keeps every program with points, so that handing in a copy twice does not hide it. */
async function dropUntouchedCarries(
  db: Database,
  programs: readonly FinalProgram[],
  { continues }: ExercisePage,
): Promise<FinalProgram[]> {
  const kept: FinalProgram[] = [];
  for (const program of programs) {
    if (program.score > 0 || !await isUntouchedCarry(db, program.id, continues)) kept.push(program);
  }
  return kept;
}

/** A program may have grown from the starter of any earlier part. */
async function loadAllParts(
  catalog: ExerciseCatalog,
  exercise: ExercisePage,
): Promise<ExercisePage[]> {
  const earlier = listEarlierParts(await catalog.exercises(), exercise);
  const pages = await Promise.all(earlier.map(({ slug }) => catalog.exercise(slug)));
  return [exercise, ...pages.filter((page) => page !== undefined)];
}

async function compareByLanguage(
  parts: readonly ExercisePage[],
  programs: readonly FinalProgram[],
): Promise<SimilarityReport["comparisons"]> {
  const comparisons = new Map<LanguageName, ProgramComparison>();
  for (const [language, group] of Map.groupBy(programs, ({ language }) => language)) {
    const editions = await Promise.all(parts.map((part) => readExerciseIn(part, language)));
    const givenTexts = editions.flatMap(({ starter, api }) => [starter, api]);
    comparisons.set(language, await comparePrograms(group, givenTexts, language));
  }
  return comparisons;
}
