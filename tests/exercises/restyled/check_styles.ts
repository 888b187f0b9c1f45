import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { listPlans } from "@/engine/check_plans.ts";
import { sortPlansByCost } from "@/engine/schedulers/sort_plans_by_cost.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { restyle, type Style, STYLES } from "@/tests/support/restyle/restyle.ts";
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms, type TestProgram } from "@/tools/check/grade_programs.ts";
import { loadProgram } from "@/tools/check/load_program.ts";
import { findCatchingPlan } from "@/tools/gate/find_catching_plan.ts";
import { findFailure } from "@/tools/hunt/find_failure.ts";
import { shufflePrograms } from "@/tools/score/sample_programs.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

interface Sample {
  readonly seed: string;
  /** Default: all exercises. */
  readonly slugs?: readonly string[];
  /** Numbers of programs for each style. */
  readonly right: number;
  readonly wrong: number;
  /** Mutants, as `slug name`, that the searches alone must catch in every style. */
  readonly searched: readonly string[];
}

/** Defines one test for each style: right programs must still pass, and wrong ones fail their check. */
export async function defineStyleTests(language: LanguageName, sample: Sample) {
  const programs = (await readExerciseFolders(sample.slugs, language)).flatMap(listTestPrograms);
  for (const style of STYLES) {
    Deno.test(`${sample.seed} sample: ${language} programs keep their verdicts with ${style}`, async () => {
      const shuffled = await shufflePrograms(programs, () => sample.seed + style);
      const draw = (kinds: RegExp, count: number) =>
        shuffled.values().filter(({ kind }) => kinds.test(kind))
          .flatMap((program) => listRestyled(program, style)).take(count);
      const drawn = [...draw(/solution|variant/, sample.right), ...draw(/wrong/, sample.wrong)];
      const searched = programs
        .filter(({ slug, path }) => sample.searched.includes(`${slug} ${path.split(" ").at(-1)}`))
        .flatMap((program) => listRestyled(program, style));

      assert.equal(drawn.length, sample.right + sample.wrong);
      assert.equal(searched.length, sample.searched.length);
      for (const program of drawn) await assertVerdict(program);
      for (const program of searched) await assertFoundBySearch(program);
    });
  }
}

function listRestyled(program: TestProgram, style: Style) {
  const source = restyle(program.source, style, program.language);
  return source === undefined ? [] : [{ ...program, source }];
}

async function assertVerdict(program: TestProgram) {
  const { suite, runContext } = await load(program);
  const { kind, path } = program;
  const plans = sortPlansByCost(listPlans(suite.checks));
  if (kind === "wrong") assert.ok(findCatchingPlan(suite, runContext, program), path);
  else assert.equal(findFailure(suite, plans, runContext)?.plan.name, undefined, path);
}

async function assertFoundBySearch(program: TestProgram) {
  const { suite, runContext } = await load(program);
  const searches = listPlans(suite.checks).filter(({ kind }) => kind === "search");
  const failure = findFailure(suite, searches, runContext);
  assert.ok(failure !== undefined && "schedule" in failure, program.path);
}

async function load(program: TestProgram) {
  const { slug } = program;
  const suite = await loadHiddenSuite(slug);
  const guest = await loadProgram(suite, program);
  const stats = { schedules: 0, events: 0, states: 0 };
  return { suite, runContext: { guest, seed: HIDDEN_SUITE_SEED, slug, stats } };
}
