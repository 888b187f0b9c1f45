import { replayScenario } from "../schedulers/run_scenario.ts";
import type { Plan, RunPrefix } from "../suite.ts";
import type { Schedule } from "../types.ts";
import { LimitExceededError } from "../world/guest.ts";
import { deriveSeed } from "../world/random.ts";
import { WorkBudget } from "./work_budget.ts";

/** Number of continuations without faults to try after each prefix of the schedule. */
const CONTINUATIONS_TRIED = 4;
/** Length of a continuation in virtual milliseconds, for scenarios without `settleMs`. */
const CONTINUATION_MS = 2_000;
/** Maximum length of a schedule to analyze. Most shrunk schedules are far shorter. */
const SCHEDULE_LENGTH_MAX = 60;
/** Maximum work of all continuations. After that, the earliest step so far is the result. */
const CONTINUATION_WORK_MAX = 20_000;

interface FailedRun extends RunPrefix {
  /** Step number of each action of the schedule. */
  readonly steps: readonly number[];
  /** Proves that a failure is inevitable. Undefined if no plan of the check searches. */
  readonly isInevitable?: Plan["isInevitable"];
}

/** The step after which a failure could no longer be avoided. */
export interface PointOfNoReturn {
  readonly step: number;
  /**
   * True if a search proved that every continuation fails. False if only some continuations were
   * tried, and all of them failed.
   */
  readonly isProved: boolean;
}

/**
 * Finds the first step of a failing schedule after which the failure happens even without further
 * faults: all links heal, all nodes run, and messages arrive in order. Before that step, the
 * program would still have recovered.
 *
 * Continuations are sampled. If the check has a plan that searches, a small search then tries all
 * of them, with one more firing for each timer: if it completes and every path fails, the failure
 * is proved inevitable.
 *
 * @returns undefined if the run can still succeed after the second-to-last action.
 */
export function findPointOfNoReturn(options: FailedRun): PointOfNoReturn | undefined {
  const { schedule, steps, runContext, scenario, seed, monitor, isInevitable } = options;
  if (schedule.length > SCHEDULE_LENGTH_MAX) return undefined;
  let length = schedule.length;
  const budget = new WorkBudget(CONTINUATION_WORK_MAX);
  // Go backwards until a prefix can still succeed.
  while (length > 1 && alwaysFailsAfter(options, schedule.slice(0, length - 1), budget)) length--;
  if (length === schedule.length) return undefined;
  const prefix = { runContext, scenario, seed, monitor, schedule: schedule.slice(0, length) };
  const isProved = isInevitable?.(prefix) ?? false;
  return { step: steps[length - 1], isProved };
}

function alwaysFailsAfter(
  options: FailedRun,
  prefix: Schedule,
  budget: WorkBudget,
): boolean {
  const { runContext, scenario, seed, monitor } = options;
  const forMs = scenario.settleMs || CONTINUATION_MS;
  const schedule = [...prefix, { kind: "settle", forMs, atMs: 0 } as const];
  for (let attempt = 0; attempt < CONTINUATIONS_TRIED; attempt++) {
    if (budget.isSpent) return false;
    // The seed determines message delays, so another seed gives another continuation.
    const runSeed = attempt === 0 ? seed : deriveSeed(seed, "future", attempt);
    try {
      const runMonitor = monitor(runContext, scenario);
      const run = replayScenario({
        runContext,
        scenario,
        seed: runSeed,
        schedule,
        monitor: runMonitor,
        eventsMax: 0,
      });
      budget.spend(run.world.work);
      if (run.violation === undefined) return false;
    } catch (error) {
      if (error instanceof LimitExceededError) return false;
      throw error;
    }
  }
  return true;
}
