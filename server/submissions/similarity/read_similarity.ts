import { HttpError } from "fresh";
import PQueue from "p-queue";
import { DEFAULT_LANGUAGE, type LanguageName, LANGUAGES } from "@/languages/languages.ts";
import {
  type FinalProgram,
  findPrograms,
  listFinalPrograms,
  type ProgramScope,
} from "./final_programs.ts";
import {
  comparePair,
  comparePrograms,
  type PairComparison,
  type ProgramComparison,
  SAMPLE_SIZE,
} from "./compare_programs.ts";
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
import { RequestError } from "@/server/http/request_error.ts";

/** The programs to compare with each other, as selected in the URL. */
export interface SimilarityQuery {
  readonly slug: string;
  /** Id of the cohort; empty for all learners. */
  readonly cohort: string;
}

interface SimilaritySelection {
  readonly query: SimilarityQuery;
  readonly scope: ProgramScope;
  readonly exercise: ExercisePage;
  readonly allExercises: readonly ExerciseEntry[];
  readonly exercises: readonly { readonly slug: string; readonly title: string }[];
  readonly cohorts: readonly { readonly id: string; readonly name: string }[];
  /** True if the user may compare the programs of all learners. */
  readonly mayCompareAll: boolean;
  readonly solutionAccess: SolutionAccess;
}

export interface SimilarityReport extends SimilaritySelection {
  /** The compared programs, by the id of their submission. */
  readonly programs: ReadonlyMap<string, FinalProgram>;
  /** Number of programs that are left out, since they are unchanged from the earlier part. */
  readonly untouchedCount: number;
  /** A program is only compared with those in its language. */
  readonly comparisons: ReadonlyMap<LanguageName, ProgramComparison>;
  /** Our programs, by id. Show their code only if `solutionAccess` allows it. */
  readonly ours: ReadonlyMap<string, OurProgram>;
}

export interface PairReport extends SimilaritySelection, PairComparison {
  readonly one: FinalProgram;
  readonly other: FinalProgram | OurProgram;
}

/** Maximum number of lists that are being made or waiting. They take turns, to save memory. */
export const COMPARISONS_MAX = 4;
const RETRY_AFTER_SECONDS = 10;
const comparisonQueue = new PQueue({ concurrency: 1 });

/** Compares the programs selected by the URL. Default: those of the first exercise. */
export async function findSimilarPrograms(ctx: SubmissionContext): Promise<SimilarityReport> {
  const selection = await readSelection(ctx);
  if (comparisonQueue.pending + comparisonQueue.size >= COMPARISONS_MAX) {
    const message = `The site is already working on ${COMPARISONS_MAX} comparisons. ` +
      "Try again in a moment.";
    throw new RequestError(429, "too-many", message, RETRY_AFTER_SECONDS);
  }
  return await comparisonQueue.add(() => compareAll(ctx.state.services.db, selection));
}

/** Compares the two programs that the URL names. A saved link works even if they no longer count. */
export async function findSimilarPair(ctx: SubmissionContext): Promise<PairReport> {
  const { db } = ctx.state.services;
  const selection = await readSelection(ctx);
  const { scope, exercise, allExercises, solutionAccess } = selection;
  const [oneId, otherId] = ["one", "other"].map((name) => ctx.url.searchParams.get(name) ?? "");
  const found = await findPrograms(db, scope, [oneId, otherId]);
  const programs = await withRosterNames(db, found, scope.cohortId);
  const one = programs.find(({ id }) => id === oneId);
  const language = one?.language ?? DEFAULT_LANGUAGE.name;
  const ours = await readOurPrograms(allExercises, exercise, language);
  const other = [...ours, ...programs].find(({ id }) => id === otherId);
  if (other !== undefined && "title" in other && !solutionAccess.isOpen) {
    throw new HttpError(403, `The solution is closed. ${solutionAccess.reason}`);
  }
  if (one === undefined || other?.language !== language) {
    throw new HttpError(404, "These two programs cannot be compared.");
  }
  const { written: sample } = await readPrograms(db, selection, { language, limit: SAMPLE_SIZE });
  const given = await readGivenCode(allExercises, exercise, language);
  const comparison = await comparePair([one, other], given, { language, ours, sample });
  return { ...selection, ...comparison, one, other };
}

async function readSelection(ctx: SubmissionContext): Promise<SimilaritySelection> {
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
  const access = await readVisitorSolutionAccess(ctx.state, slug);
  return {
    query: { slug, cohort },
    scope,
    exercise,
    allExercises,
    exercises,
    cohorts,
    mayCompareAll,
    solutionAccess: closeIfCostly(access, "Open it from the exercise's page first."),
  };
}

/** Keeps every program with points, so that handing in a copy twice does not hide it. */
async function readPrograms(
  db: Database,
  { scope, exercise }: SimilaritySelection,
  { language, limit = Infinity }: { readonly language: LanguageName; readonly limit?: number },
): Promise<{ written: FinalProgram[]; untouchedCount: number }> {
  const written: FinalProgram[] = [];
  let untouchedCount = 0;
  for await (const program of listFinalPrograms(db, { ...scope, language })) {
    const { id, score } = program;
    if (score > 0 || !await isUntouchedCarry(db, id, exercise.continues)) written.push(program);
    else untouchedCount++;
    if (written.length === limit) break;
  }
  return { written, untouchedCount };
}

async function compareAll(db: Database, selection: SimilaritySelection): Promise<SimilarityReport> {
  const { scope, exercise, allExercises } = selection;
  const report = {
    programs: new Map<string, FinalProgram>(),
    untouchedCount: 0,
    comparisons: new Map<LanguageName, ProgramComparison>(),
    ours: new Map<string, OurProgram>(),
  };
  for (const { name: language } of LANGUAGES) {
    const { written, untouchedCount } = await readPrograms(db, selection, { language });
    const programs = await withRosterNames(db, written, scope.cohortId);
    const given = await readGivenCode(allExercises, exercise, language);
    const ours = await readOurPrograms(allExercises, exercise, language);
    for (const program of programs) report.programs.set(program.id, program);
    for (const program of ours) report.ours.set(program.id, program);
    report.untouchedCount += untouchedCount;
    report.comparisons.set(language, await comparePrograms(programs, given, { language, ours }));
  }
  return { ...selection, ...report };
}
