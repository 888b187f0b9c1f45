import { listMonitoredPlans } from "../check_plans.ts";
import type { Check, MonitorFactory, Plan, PlanResult } from "../suite.ts";
import type { Monitor } from "../types.ts";

/** Plans for some checks to watch in addition to their own. */
export interface Backstop {
  readonly plans: readonly Plan[];
  /** The checks that watch these plans with their own monitors. */
  readonly names?: readonly string[];
  /** By name: the checks that need another monitor there. A suite need not have them all. */
  readonly monitors?: Readonly<Partial<Record<string, MonitorFactory>>>;
}

/**
 * Lets checks watch more plans, to catch programs that would otherwise pass. One mistake often breaks
 * several rules there, but must cost points only once. So at most one of these checks fails in these
 * plans, and only if no other check has failed by then.
 */
export function addBackstops(checks: readonly Check[], ...all: Backstop[]): readonly Check[] {
  return all.reduce(addBackstop, checks);
}

function addBackstop(checks: readonly Check[], backstop: Backstop): Check[] {
  const { plans, names = [], monitors = {} } = backstop;
  const added = new WeakSet<Monitor>();
  const asBackstop = (create: MonitorFactory): MonitorFactory => (runContext, scenario) => {
    if (runContext.hasFailed) return new IdleMonitor();
    const monitor = create(runContext, scenario);
    added.add(monitor);
    return monitor;
  };
  const copies = new Map(plans.map((plan) => [plan, failOnlyOnce(plan, added)]));
  return checks.map((check): Check => {
    const byPlan = new Map(listMonitoredPlans(check).map(({ plan, monitor }) => [plan, monitor]));
    const create = names.includes(check.name) ? check.monitor : monitors[check.name];
    if (create !== undefined) plans.forEach((plan) => byPlan.set(plan, asBackstop(create)));
    const entries = [...byPlan].map(([plan, monitor]) => ({
      plan: copies.get(plan) ?? plan,
      monitor,
    }));
    return { ...check, plans: entries };
  });
}

const NOT_RUN: PlanResult = { found: [], coverage: "0 random schedules (0 events)" };

class IdleMonitor implements Monitor {
  readonly observedKinds = 0;
  observe(): undefined {}
}

/** Copies a plan. The copy reports at most one `added` monitor, and only if no other one fails. */
function failOnlyOnce(plan: Plan, added: WeakSet<Monitor>): Plan {
  const run: Plan["run"] = (runContext, monitors) => {
    const isIdle = (create: MonitorFactory) =>
      create(runContext, plan.scenario) instanceof IdleMonitor;
    // Skip a plan that nobody watches: an exception in it would be one more failure.
    if (runContext.hasFailed && monitors.every(isIdle)) return NOT_RUN;
    const isAdded: boolean[] = [];
    const watched = monitors.map((create, index): MonitorFactory => (context, scenario) => {
      const monitor = create(context, scenario);
      isAdded[index] = added.has(monitor);
      return monitor;
    });
    // The suite would repeat the plan for a violation that it has heard of and does not get.
    const onViolation = (monitor: Monitor) => {
      if (!added.has(monitor)) runContext.onViolation?.(monitor);
    };
    const result = plan.run({ ...runContext, onViolation }, watched);
    const hasOtherFailure = result.found.some((run, index) => run && !isAdded[index]);
    const kept = hasOtherFailure ? -1 : result.found.findIndex(Boolean);
    const found = result.found.map((run, index) =>
      isAdded[index] && index !== kept ? undefined : run
    );
    return { ...result, found };
  };
  return { ...plan, run };
}
