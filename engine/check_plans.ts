/** Reads `Check.plans`, whose entries may bring their own monitors. */
import type { Check, MonitoredPlan, Plan } from "./suite.ts";

/** Lists the plans of some checks, in their order. A plan that they share appears once. */
export function listPlans(checks: readonly Pick<Check, "plans">[]): Plan[] {
  return [...new Set(checks.flatMap(({ plans }) => plans.map(planOf)))];
}

/** Lists a check's plans, each with the monitor that watches it. */
export function listMonitoredPlans({ plans, monitor }: Check): MonitoredPlan[] {
  return plans.map((entry) => isPlan(entry) ? { plan: entry, monitor } : entry);
}

/** Lists the checks that have a plan. The `monitor` of each is the one that watches this plan. */
export function listChecksOf(checks: readonly Check[], plan: Plan): Check[] {
  return checks.flatMap((check) => {
    const entry = check.plans.find((each) => planOf(each) === plan);
    if (entry === undefined) return [];
    return isPlan(entry) ? check : { ...check, monitor: entry.monitor };
  });
}

/** Returns whether a check watches a plan only as a backstop. */
export function isBackstopOf({ plans }: Check, plan: Plan): boolean {
  return plans.some((entry) => !isPlan(entry) && entry.plan === plan && entry.isBackstop);
}

/** Returns a check with only some of its plans, which keep their monitors. */
export function filterPlans(check: Check, isKept: (plan: Plan) => boolean): Check {
  return { ...check, plans: check.plans.filter((entry) => isKept(planOf(entry))) };
}

function planOf(entry: Plan | MonitoredPlan): Plan {
  return isPlan(entry) ? entry : entry.plan;
}

function isPlan(entry: Plan | MonitoredPlan): entry is Plan {
  return "scenario" in entry;
}
