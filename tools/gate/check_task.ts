/** Holds a task, its stages and its grader against each other. Only for use after lockdown. */
import { listPlans } from "@/engine/check_plans.ts";
import { PUBLIC_CHECK_SEED } from "@/engine/public_check_seed.ts";
import { runSuite } from "@/engine/run_suite.ts";
import { isRandomPlan } from "@/engine/schedulers/sort_plans_by_cost.ts";
import type { Suite } from "@/engine/suite.ts";
import { listRecipes } from "@/lib/stages/recipes.ts";
import { splitSuite } from "@/lib/stages/split_suite.ts";
import { findStage } from "@/sandbox/find_stage.ts";
import { parseStages } from "@/server/exercises/parse_stages.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { findBlindSpotsOfExercise } from "../check/find_blind_spots.ts";
import { checkVerdict, type TestProgram } from "../check/grade_programs.ts";
import { loadProgram } from "../check/load_program.ts";
import { checkLimits } from "./check_limits.ts";
import { measureReach } from "./measure_reach.ts";
import { checkPermissions, listUsers } from "./permissions.ts";
import { loadHiddenSuite, loadPublicSuite } from "@/server/exercises/load_suites.ts";

export interface TaskJob {
  readonly slug: string;
  /** Path of the README. */
  readonly path: string;
  readonly readme: string;
  /** The exercise's programs, in all languages. */
  readonly programs: readonly TestProgram[];
}

export interface TaskResult {
  /** One for each way in which the task and its two suites disagree. */
  readonly complaints: readonly string[];
  /** By right design: the share of the scripts that reach their situation. */
  readonly reach: ReadonlyMap<string, number>;
}

/** The least share of an exercise's TypeScript mutants that must fail one of its stages. */
const CAUGHT_SHARES_MIN: Readonly<Record<string, number>> = {
  "primary-backup": 0.85,
  "sharded-store": 0.85,
};

export async function checkTask(job: TaskJob): Promise<TaskResult> {
  const { slug, path, readme, programs } = job;
  const examples = await loadPublicSuite(slug);
  const suite = await loadHiddenSuite(slug);
  const guest = await loadProgram(suite, programs.find(({ kind }) => kind === "solution")!);
  const stats = { schedules: 0, events: 0, states: 0 };
  const complaints = [
    ...findBlindSpotsOfExercise(suite, examples, guest),
    ...checkPermissions(readme, programs).map((complaint) => `${path}: ${complaint}`),
    ...await checkUsersPassRun(job, examples),
    ...checkLimits(suite, { guest, seed: HIDDEN_SUITE_SEED, slug, stats }),
    ...checkLastStage(job, examples),
    ...await checkCaughtShare(job, examples),
  ];
  return { complaints, reach: await measureDesigns(job, suite) };
}

/** The designs are the right programs in TypeScript. Those in other languages are translations. */
async function measureDesigns({ programs }: TaskJob, suite: Suite): Promise<Map<string, number>> {
  const shares = new Map<string, number>();
  for (const program of programs) {
    if (program.language || !["solution", "variant"].includes(program.kind)) continue;
    const share = measureReach(suite, await loadProgram(suite, program), HIDDEN_SUITE_SEED);
    if (share !== undefined) shares.set(program.path, share);
  }
  return shares;
}

async function checkUsersPassRun(
  { readme, programs }: TaskJob,
  examples: Suite,
): Promise<string[]> {
  const complaints: string[] = [];
  for (const program of listUsers(readme, programs)) {
    const guest = await loadProgram(examples, program);
    const result = runSuite(examples, guest, { seed: PUBLIC_CHECK_SEED });
    complaints.push(...checkVerdict(program, { ...result, reason: "in Run" }));
  }
  return complaints;
}

/** Scripts cannot foresee a learner's own design, so a task with recipes ends with random runs. */
export function checkLastStage({ path, readme }: TaskJob, examples: Suite): string[] {
  if (listRecipes(readme).length === 0) return [];
  const { checks } = splitSuite(examples, parseStages(readme)).at(-1) ?? examples;
  const hasRandomRuns = listPlans(checks).some(isRandomPlan);
  return hasRandomRuns ? [] : [`${path}: its last stage has no random runs: add a few`];
}

async function checkCaughtShare(job: TaskJob, examples: Suite): Promise<string[]> {
  const shareMin = CAUGHT_SHARES_MIN[job.slug];
  if (shareMin === undefined) return [];
  const stages = parseStages(job.readme);
  const mutants = job.programs.filter(({ kind, language }) => kind === "wrong" && !language);
  const missed: string[] = [];
  for (const mutant of mutants) {
    const guest = await loadProgram(examples, mutant);
    if (findStage(examples, stages, guest) > stages.length) missed.push(mutant.path);
  }
  return missed.length <= (1 - shareMin) * mutants.length ? [] : [
    `${job.path}: ${missed.length} of ${mutants.length} mutants pass all stages: add public runs ` +
    `that catch some of them\n  ${missed.join("\n  ")}`,
  ];
}
