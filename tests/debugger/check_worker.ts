/** A worker that finds the failing run of a wrong program, and checks the debugger and the board on it. */
import "@/sandbox/inner/lockdown.ts";
import { listPlans } from "@/engine/check_plans.ts";
import { runPlan } from "@/engine/run_plan.ts";
import { sortPlansByCost } from "@/engine/schedulers/sort_plans_by_cost.ts";
import { sortChecks } from "@/explanations/results/sort_checks.ts";
import { HIDDEN_SUITE_SEED as seed } from "@/server/submissions/grader/grader.ts";
import type { TestProgram } from "@/tools/check/grade_programs.ts";
import { openProgram } from "@/tools/check/load_program.ts";
import { describeCatch, findCatchingPlan } from "@/tools/gate/find_catching_plan.ts";
import { checkBoard } from "./check_board.ts";
import { checkDebugger, type Failure } from "./check_debugger.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

export async function findFailure(program: TestProgram): Promise<Failure> {
  const { slug, fails } = program;
  const suite = await loadHiddenSuite(slug);
  const load = await openProgram(suite, program);
  const context = { guest: load(), seed, slug, stats: { schedules: 0, events: 0, states: 0 } };
  const { checks } = describeCatch(suite, context, findCatchingPlan(suite, context, program)!);
  return { suite, seed, load, claim: checks.find(({ name }) => name === fails)!.counterexample! };
}

/** Returns the failure in the simplest public plan that has one. A slip need not cause one. */
async function findPublicFailure(program: TestProgram): Promise<Failure | undefined> {
  const { suite } = await import(`@/exercises/${program.slug}/examples.ts`);
  const load = await openProgram(suite, program);
  const stats = { schedules: 0, events: 0, states: 0 };
  const context = { guest: load(), seed, slug: program.slug, stats };
  for (const plan of sortPlansByCost(listPlans(suite.checks))) {
    const result = runPlan(suite, plan, context);
    if (result.limit) throw result.limit;
    if (!result.exception && !result.found.some(Boolean)) continue;
    const [{ counterexample: claim }] = sortChecks(
      describeCatch(suite, context, { plan, result }).checks,
    );
    if (claim) return { suite, seed, load, claim };
  }
}

self.onmessage = async ({ data }) => {
  const failure = await (data.fails ? findFailure : findPublicFailure)(data);
  const findings = failure && checkDebugger(failure);
  if (failure) checkBoard(failure).forEach((complaint) => findings.complaints.add(complaint));
  self.postMessage(findings ?? null);
};
