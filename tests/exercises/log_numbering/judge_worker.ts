/** A worker that runs a right program in a demo and some of the grader's plans, and judges the log of each run. */
import "@/sandbox/inner/lockdown.ts";
import { listPlans } from "@/engine/check_plans.ts";
import { recordDemo } from "@/engine/counterexamples/record_demo.ts";
import { replayCounterexample } from "@/engine/counterexamples/replay_request.ts";
import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import { recordWalk } from "@/engine/schedulers/run_scenario.ts";
import { scenarioOfRun, type ScriptedPlan, type Suite } from "@/engine/suite.ts";
import { Random } from "@/engine/world/random.ts";
import type { RecordedRun } from "@/explanations/state/cluster_state.ts";
import type { TestProgram } from "@/tools/check/grade_programs.ts";
import { openProgram } from "@/tools/check/load_program.ts";
import { judgeLog } from "./judge_log.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

const PLAN_COUNT = 8;
const ACTIONS_MAX = 400;

self.onmessage = async ({ data: program }: MessageEvent<TestProgram>) => {
  const runs = await recordRuns(program);
  self.postMessage(runs.flatMap(listVersions).filter(hasEntries).map(judgeLog));
};

async function recordRuns(program: TestProgram): Promise<RecordedRun[]> {
  const { slug, path } = program;
  const suite: Suite = await loadHiddenSuite(slug);
  const guest = (await openProgram(suite, program))();
  const random = new Random(1, path);
  const plans = random.shuffle(listPlans(suite.checks));
  const examples: Suite = (await import(`@/exercises/${slug}/examples.ts`)).suite;
  const demo = recordDemo({ suite: examples, guest, seed: 1 }, examples.demos!.at(-1)!.plan.name);
  const runs = plans.slice(0, PLAN_COUNT).map((plan, seed) => {
    const runContext = { guest, seed, slug, stats: { schedules: 0, events: 0, states: 0 } };
    const scenario = scenarioOfRun(plan, seed);
    const actions = (plan as Partial<ScriptedPlan>).record?.(runContext) ??
      recordWalk({ runContext, scenario, seed, monitors: [], eventsMax: 0 }).schedule;
    const schedule = actions.slice(0, ACTIONS_MAX);
    const claim = { check: NO_EXCEPTION.name, plan: plan.name, seed, schedule };
    const { counterexample, start } = replayCounterexample({ suite, guest, seed, claim })!;
    return { ...counterexample, start };
  });
  return [demo, ...runs];
}

/** A short run has fewer clues than a long one, and so has a run without its start. */
function listVersions(run: RecordedRun): RecordedRun[] {
  const shortened = [2, 4, 8].map((divisor) => {
    const events = run.trace.events.slice(0, run.trace.events.length / divisor);
    return { ...run, trace: { ...run.trace, events } };
  });
  return [run, { ...run, start: undefined }, ...shortened];
}

function hasEntries({ trace }: RecordedRun): boolean {
  return trace.events.some(({ effects }) => effects.some(({ kind }) => kind === "apply"));
}
