import { listPlans } from "@/engine/check_plans.ts";
import { runPlan } from "@/engine/run_plan.ts";
import { sortPlansByCost } from "@/engine/schedulers/sort_plans_by_cost.ts";
import type { Check, RunContext, Suite } from "@/engine/suite.ts";
import type { Guest } from "@/engine/world/guest.ts";

/** Returns an error for each check that never sees its situation with the solution. */
export function findUnjudgedChecks(suite: Suite, solution: Guest, seed: number): string[] {
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest: solution, seed, slug: suite.slug, stats };
  const open = new Set(suite.checks.map(({ name }) => name));
  const isOpen = ({ name }: Check): boolean => open.has(name);
  for (const plan of sortPlansByCost(listPlans(suite.checks))) {
    if (!listPlans(suite.checks.filter(isOpen)).includes(plan)) continue;
    const { checks, judged, found } = runPlan(suite, plan, runContext, { isWanted: isOpen });
    // Grading reports a check that the solution fails.
    checks.forEach(({ name }, index) => (judged[index] || found[index]) && open.delete(name));
  }
  return suite.checks.filter(isOpen).map((check) =>
    `the check ${check.name} judges nothing with the solution, so it would pass any program: ` +
    explain(check, runContext)
  );
}

function explain(check: Check, runContext: RunContext): string {
  const [plan] = listPlans([check]);
  if (plan === undefined) return "it has no plan";
  const monitor = check.monitor(runContext, plan.scenario);
  if (monitor.hasJudged?.() === undefined) {
    return "its scripts miss their situation, or the nodes do nothing. Give it a run in which they act";
  }
  const cause = monitor.describeProgress?.() === undefined
    ? "its monitor never sees its situation"
    : "its monitor never sees a task and its deadline";
  return `${cause}. Check that its callbacks match the solution's commands and answers, and that ` +
    "a plan leads there";
}
