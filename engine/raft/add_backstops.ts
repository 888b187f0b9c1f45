import { filterPlans } from "../check_plans.ts";
import type { Check, MonitorFactory, Plan } from "../suite.ts";

/** Plans for some checks to watch in addition to their own. */
export interface Backstop {
  readonly plans: readonly Plan[];
  /** The checks that watch these plans with their own monitors. */
  readonly names?: readonly string[];
  /** By name: the checks that need another monitor there. A suite need not have them all. */
  readonly monitors?: Readonly<Partial<Record<string, MonitorFactory>>>;
}

/** Lets checks watch more plans as backstops: see `MonitoredPlan.isBackstop`. */
export function addBackstops(checks: readonly Check[], ...all: Backstop[]): readonly Check[] {
  return all.reduce(addBackstop, checks);
}

function addBackstop(checks: readonly Check[], backstop: Backstop): Check[] {
  const { plans, names = [], monitors = {} } = backstop;
  return checks.map((check): Check => {
    const monitor = names.includes(check.name) ? check.monitor : monitors[check.name];
    if (monitor === undefined) return check;
    const own = filterPlans(check, (plan) => !plans.includes(plan)).plans;
    const added = plans.map((plan) => ({ plan, monitor, isBackstop: true }));
    return { ...check, plans: [...own, ...added] };
  });
}
