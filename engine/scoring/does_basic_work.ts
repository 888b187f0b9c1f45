import { listPlans } from "../check_plans.ts";
import { runPlan } from "../run_plan.ts";
import type { Check, Plan, RunContext, Scoring, Suite } from "../suite.ts";
import type { Guest } from "../world/guest.ts";
import { limitWork, SUITE_WORK_MAX } from "../world/limit_work.ts";

/** Extra work for the simplest runs, as a share of the suite's limit. They usually need far less. */
const WORK_SHARE = 1 / 8;

/**
 * Returns whether a program gets through the simplest runs of a suite: see `Scoring.basicWork`. They
 * run on their own, since an exception or a limit may end the suite before it reaches them.
 */
export function doesBasicWork(suite: Suite, guest: Guest, seed: number): boolean {
  const { basicWork = {}, otherBasicWork } = suite.scoring ?? {};
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest, seed, slug: suite.slug, stats };
  return [basicWork, otherBasicWork].some((work) =>
    work !== undefined && passesAll(suite, work, runContext)
  );
}

function passesAll(suite: Suite, work: Scoring["basicWork"], runContext: RunContext): boolean {
  return listBasicRuns(suite, work).every(({ check, plan }) => {
    const result = runPlan(suite, plan, runContext, {
      isWanted: ({ name }) => name === check.name,
    });
    const { found: [run], judged: [hasJudged], undecided: [doubt], exception, cutOff, limit } =
      result;
    return hasJudged && [run, doubt, exception, cutOff, limit].every((each) => each === undefined);
  });
}

/** Like `doesBasicWork`, for a program that has a limit on its work: see `SuiteOptions.workMax`. */
export function doesBasicWorkWithinLimit(
  suite: Suite,
  guest: Guest,
  { seed, workMax = SUITE_WORK_MAX }: { readonly seed: number; readonly workMax?: number },
): boolean {
  return doesBasicWork(suite, limitWork(guest, WORK_SHARE * workMax).guest, seed);
}

/** Looks up the checks and plans that a suite names as its basic work. */
export function listBasicRuns(
  { slug, checks, scoring }: Suite,
  work: Scoring["basicWork"] = scoring?.basicWork ?? {},
): { check: Check; plan: Plan }[] {
  return Object.entries(work).map(([checkName, planName]) => {
    const check = checks.find(({ name }) => name === checkName);
    const plan = check && listPlans([check]).find(({ name }) => name === planName);
    if (check === undefined || plan === undefined) {
      throw new Error(
        `${slug} has no check "${checkName}" with a plan "${planName}": fix scoring.basicWork`,
      );
    }
    return { check, plan };
  });
}
