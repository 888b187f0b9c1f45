import { NO_EXCEPTION } from "@/engine/run_suite.ts";
import { sortPlansByCost } from "@/engine/schedulers/sort_plans_by_cost.ts";
import type { Plan, RunContext, Suite } from "@/engine/suite.ts";

export interface ExpectedFailure {
  /** Name of the check that the program must fail. */
  readonly fails?: string;
  /** Name of the plan that caught it last. It only changes the order of the plans. */
  readonly lastPlan?: string;
}

/**
 * Runs a check's plans until one catches the program. A stored schedule would be no faster, and would
 * only show that the program is wrong, not that the grader still finds it.
 */
export function findCatchingPlan(
  suite: Suite,
  runContext: RunContext,
  { fails, lastPlan }: ExpectedFailure,
): Plan | undefined {
  // An exception counts in the runs of any check.
  const mustThrow = fails === NO_EXCEPTION.name;
  const checks = suite.checks.filter(({ name }) => mustThrow || name === fails);
  const plans = sortPlansByCost(checks.flatMap((check) => check.plans));
  for (const plan of new Set([...plans.filter(({ name }) => name === lastPlan), ...plans])) {
    const monitors = checks.filter((check) => check.plans.includes(plan))
      .map(({ monitor }) => monitor);
    const { found, exception } = plan.survey?.(runContext, monitors) ??
      plan.run(runContext, monitors);
    if ((mustThrow ? exception : found[0]) !== undefined) return plan;
  }
}
