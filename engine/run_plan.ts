import { listChecksOf } from "./check_plans.ts";
import { findEnding } from "./schedulers/find_ending.ts";
import type { Check, MonitorFactory, Plan, PlanResult, RunContext, Suite } from "./suite.ts";
import type { Monitor } from "./types.ts";
import { type Guest, LimitExceededError } from "./world/guest.ts";
import { UndecidedError } from "./world/undecided_error.ts";
import type { World } from "./world/world.ts";

/** The result of a plan for the checks of a suite. */
export interface PlanOutcome extends PlanResult {
  /** The checks that watched the plan, in the order of `found`: see `listChecksOf`. */
  readonly checks: readonly Check[];
  readonly judged: readonly boolean[];
  /** For each monitor, whether it has left out a test. */
  readonly skipped: readonly boolean[];
  /** For each monitor, why it gave up on a run, if it did. */
  readonly undecided: readonly (string | undefined)[];
  /** The limit that the program exceeded, if that ended the plan. */
  readonly limit?: LimitExceededError;
}

export interface RunPlanOptions {
  /** Returns whether a check of the plan watches it. Default: all do. */
  readonly isWanted?: (check: Check) => boolean;
  /** Seed for the monitors. Default: the one that the plan gives them. */
  readonly monitorSeed?: number;
  /** Returns the program for repeating the plan, if its work may be used up. Default: the same. */
  readonly renewGuest?: () => Guest;
}

/**
 * Runs a plan for all checks of a suite that have it. An exceeded limit is returned, not thrown.
 *
 * No violation is lost. A run goes on after a violation, for the other monitors, and may then exceed
 * a limit. The plan ends, or skips that run as too large. So it runs again for each monitor whose
 * violation is missing: with only that monitor, the run ends at the violation.
 */
export function runPlan(
  suite: Omit<Suite, "slug" | "exports">,
  plan: Plan,
  suiteContext: RunContext,
  options: RunPlanOptions = {},
): PlanOutcome {
  const { isWanted = () => true, monitorSeed, renewGuest = () => suiteContext.guest } = options;
  const ending = findEnding(suite, plan, {
    ...suiteContext,
    seed: monitorSeed ?? suiteContext.seed,
  });
  const runContext = { ...suiteContext, ending };
  const checks = listChecksOf(suite.checks, plan).filter(isWanted);
  const indexes = new WeakMap<Monitor, number>();
  /** The monitors that have called the program themselves, which leaves no trace in the world. */
  const askingIndexes = new Set<number>();
  const skippingIndexes = new Set<number>();
  const monitors = checks.map((check, index): MonitorFactory => {
    const watchCalls = createCallWatcher(() => askingIndexes.add(index));
    const onSkip = (): void => void skippingIndexes.add(index);
    return (context, scenario) => {
      const [guest, seed] = [watchCalls(context.guest), monitorSeed ?? context.seed];
      const monitor = check.monitor({ ...context, guest, seed, onSkip }, scenario);
      indexes.set(monitor, index);
      return monitor;
    };
  });
  const violatedIndexes = new Set<number | undefined>();
  const onViolation = (monitor: Monitor): void => void violatedIndexes.add(indexes.get(monitor));
  const judged = checks.map(() => false);
  const undecided = checks.map((): string | undefined => undefined);
  const onFinish = (world: World): void => {
    for (const monitor of world.monitors) {
      const index = indexes.get(monitor);
      if (index === undefined) continue;
      judged[index] ||= monitor.hasJudged?.() ??
        ((world.hasEffects || askingIndexes.has(index)) && world.miss === undefined);
      undecided[index] ??= world.undecided.get(monitor);
    }
    runContext.onFinish?.(world);
  };
  const result = runUntilLimit(plan, { ...runContext, onViolation, onFinish }, monitors);
  let guest: Guest | undefined;
  const found = monitors.map((monitor, index) => {
    if (result.found[index] !== undefined || !violatedIndexes.has(index)) {
      return result.found[index];
    }
    guest ??= renewGuest();
    return runUntilLimit(plan, { ...runContext, guest }, [monitor]).found[0];
  });
  result.judged?.forEach((isJudged, index) => judged[index] ||= isJudged);
  const skipped = checks.map((_, index) => skippingIndexes.has(index));
  return { ...result, checks, found, judged, skipped, undecided };
}

/** Returns a function that wraps a program, once, so that each call into it is reported. */
function createCallWatcher(onCall: () => void): (guest: Guest) => Guest {
  let last: { readonly guest: Guest; readonly wrapper: Guest } | undefined;
  return (guest) => {
    if (last?.guest === guest) return last.wrapper;
    const enter = (): void => {
      onCall();
      guest.enter();
    };
    last = { guest, wrapper: { ...guest, enter } };
    return last.wrapper;
  };
}

function runUntilLimit(
  plan: Plan,
  runContext: RunContext,
  monitors: readonly MonitorFactory[],
): PlanResult & Pick<PlanOutcome, "limit"> {
  try {
    return plan.run(runContext, monitors);
  } catch (error) {
    const part = { found: [], coverage: `a part of "${plan.name}"` };
    if (error instanceof LimitExceededError) return { ...part, limit: error };
    // A monitor has given up in the middle of a run, or in a search.
    if (error instanceof UndecidedError) return { ...part, cutOff: error.message };
    throw error;
  }
}
