import { HttpError } from "fresh";
import { type LanguageName, LANGUAGES } from "@/languages/languages.ts";
import { type FinalProgram, listFinalPrograms, type ProgramScope } from "./final_programs.ts";
import { comparePrograms, type ProgramComparison } from "./compare_programs.ts";
import { isOwner, listVisibleCohorts } from "@/server/classes/cohort_staff.ts";
import { listCohortExercises } from "@/server/classes/cohorts.ts";
import type { Database } from "@/server/db/schema.ts";
import type { ExerciseEntry, ExercisePage } from "@/server/exercises/exercises.ts";
import { isUntouchedCarry } from "../carried_programs.ts";
import { type OurProgram, readGivenCode, readOurPrograms } from "./our_programs.ts";
import {
  closeIfCostly,
  readVisitorSolutionAccess,
  type SolutionAccess,
} from "../solutions/solution_access.ts";
import type { SubmissionContext } from "../load_submission.ts";
import { withRosterNames } from "@/server/people/roster_names.ts";
import { assertNotWithheld, findStudyingStaffId } from "@/server/classes/studying_staff.ts";

/** The programs to compare with each other, as selected in the URL. */
export interface SimilarityQuery {
  readonly slug: string;
  /** Id of the cohort; empty for all learners. */
  readonly cohort: string;
}

export interface SimilarityReport {
  readonly query: SimilarityQuery;
  readonly scope: ProgramScope;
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
  /** Our programs, by id. Show their code only if `solutionAccess` allows it. */
  readonly ours: ReadonlyMap<string, OurProgram>;
  readonly solutionAccess: SolutionAccess;
}

/** Compares the programs selected by the URL. Default: those of the first exercise. */
export async function findSimilarPrograms(ctx: SubmissionContext): Promise<SimilarityReport> {
  const { db, grading } = ctx.state.services;
  const params = ctx.url.searchParams;
  const cohorts = await listVisibleCohorts(ctx);
  const mayCompareAll = isOwner(ctx);
  const cohort = params.get("cohort") || (mayCompareAll ? "" : cohorts[0]?.id ?? "");
  const assigned = await listCohortExercises(db, params.get("cohort") ?? "");
  const allExercises = await grading.exercises();
  const exercises = allExercises.filter(({ slug }) =>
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
  const cohortId = cohort === "" ? undefined : cohort;
  const scope = { slug, cohortId, studyingStaffId: findStudyingStaffId(ctx) };
  const finalPrograms = await listFinalPrograms(db, scope);
  const written = await dropUntouchedCarries(db, finalPrograms, exercise);
  const programs = await withRosterNames(db, written, cohortId);
  const access = await readVisitorSolutionAccess(ctx.state, slug);
  return {
    query: { slug, cohort },
    scope,
    title: exercise.title,
    exercises,
    cohorts,
    mayCompareAll,
    programs: new Map(programs.map((program) => [program.id, program])),
    untouchedCount: finalPrograms.length - written.length,
    ...await compareByLanguage(allExercises, exercise, programs),
    solutionAccess: closeIfCostly(access, "Open it from the exercise's page first."),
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

async function compareByLanguage(
  exercises: readonly ExerciseEntry[],
  exercise: ExerciseEntry,
  programs: readonly FinalProgram[],
): Promise<Pick<SimilarityReport, "comparisons" | "ours">> {
  const comparisons = new Map<LanguageName, ProgramComparison>();
  const oursById = new Map<string, OurProgram>();
  for (const { name: language } of LANGUAGES) {
    const group = programs.filter((program) => program.language === language);
    const given = await readGivenCode(exercises, exercise, language);
    const ours = await readOurPrograms(exercises, exercise, language);
    for (const program of ours) oursById.set(program.id, program);
    comparisons.set(language, await comparePrograms(group, given, { language, ours }));
  }
  return { comparisons, ours: oursById };
}
