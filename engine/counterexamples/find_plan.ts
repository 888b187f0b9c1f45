import { listChecksOf, listPlans } from "../check_plans.ts";
import { NO_EXCEPTION } from "../no_exception.ts";
import type { Plan, Suite } from "../suite.ts";
import type { Counterexample } from "../types.ts";
import type { FailedCheck } from "./build_failure_report.ts";

/** Identifies a counterexample: its check, plan, seed and schedule. */
export type CounterexampleRef = Pick<Counterexample, "check" | "plan" | "seed" | "schedule">;

/**
 * Finds the check and the plan of a counterexample; undefined if the suite has no such pair. Plans
 * for the check `NO_EXCEPTION` may belong to any check or demo. Any other check has the monitor that
 * watches this plan.
 */
export function findPlan(
  suite: Suite,
  claim: Pick<CounterexampleRef, "check" | "plan">,
): { readonly check: FailedCheck; readonly plan: Plan } | undefined {
  const isClaimed = ({ name }: Plan) => name === claim.plan;
  if (claim.check === NO_EXCEPTION.name) {
    const demoPlans = suite.demos?.map(({ plan }) => plan) ?? [];
    const plan = [...listPlans(suite.checks), ...demoPlans].find(isClaimed);
    return plan && { check: NO_EXCEPTION, plan };
  }
  const checks = suite.checks.filter(({ name }) => name === claim.check);
  const plan = listPlans(checks).find(isClaimed);
  return plan && { check: listChecksOf(checks, plan)[0], plan };
}
