import type { Check, MonitorFactory, Plan, PlanResult, Scenario } from "../suite.ts";
import type { Monitor } from "../types.ts";

/** Plans for some checks to watch in addition to their own. */
export interface Backstop {
  readonly plans: readonly Plan[];
  /** The checks that watch these plans with their own monitors. */
  readonly names?: readonly string[];
  /** By name: the checks that need another monitor there. A suite need not have them all. */
  readonly monitors?: Readonly<Partial<Record<string, MonitorFactory>>>;
}

interface MarkedScenario extends Scenario {
  readonly backstop?: Backstop;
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
  const copies = new Map(plans.map((plan) => [plan, copyPlan(plan, backstop, added)]));
  return checks.map((check): Check => {
    const create = names.includes(check.name) ? check.monitor : monitors[check.name];
    const allPlans = new Set([...check.plans, ...create ? plans : []]);
    const monitor: MonitorFactory = (runContext, scenario: MarkedScenario) => {
      if (!create || scenario.backstop !== backstop) return check.monitor(runContext, scenario);
      if (runContext.hasFailed) return new IdleMonitor();
      const created = create(runContext, scenario);
      added.add(created);
      return created;
    };
    return { ...check, monitor, plans: [...allPlans].map((plan) => copies.get(plan) ?? plan) };
  });
}

const NOT_RUN: PlanResult = { found: [], coverage: "0 random schedules (0 events)" };

class IdleMonitor implements Monitor {
  readonly observedKinds = 0;
  observe(): undefined {}
}

function copyPlan(plan: Plan, backstop: Backstop, added: WeakSet<Monitor>): Plan {
  const { scenario, scenarioOf } = plan;
  const mark = (unmarked: Scenario): MarkedScenario => ({ ...unmarked, backstop });
  const run: Plan["run"] = (runContext, monitors) => {
    const isIdle = (create: MonitorFactory) =>
      create(runContext, mark(scenario)) instanceof IdleMonitor;
    // Skip a plan that nobody watches: an exception in it would be one more failure.
    if (runContext.hasFailed && monitors.every(isIdle)) return NOT_RUN;
    const isAdded: boolean[] = [];
    const marked = monitors.map((create, index): MonitorFactory => (context, ofRun) => {
      const monitor = create(context, mark(ofRun));
      isAdded[index] = added.has(monitor);
      return monitor;
    });
    // The suite would repeat the plan for a violation that it has heard of and does not get.
    const onViolation = (monitor: Monitor) => {
      if (!added.has(monitor)) runContext.onViolation?.(monitor);
    };
    const result = plan.run({ ...runContext, onViolation }, marked);
    const hasOtherFailure = result.found.some((run, index) => run && !isAdded[index]);
    const kept = hasOtherFailure ? -1 : result.found.findIndex(Boolean);
    const found = result.found.map((run, index) =>
      isAdded[index] && index !== kept ? undefined : run
    );
    return { ...result, found };
  };
  return {
    ...plan,
    scenario: mark(scenario),
    scenarioOf: scenarioOf && ((seed) => mark(scenarioOf(seed))),
    run,
  };
}
