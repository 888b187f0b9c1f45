import type { Guest } from "../world/guest.ts";
import { type CounterexampleRef, findPlan } from "./find_plan.ts";
import { replayFailure } from "./replay_failure.ts";
import { scenarioOfRun, type Suite } from "../suite.ts";
import { buildFailureReport } from "./build_failure_report.ts";
import type { CheckResult } from "../types.ts";

export type { CounterexampleRef };

/**
 * Replays the schedule of a counterexample and reports the result. Recomputes everything: the
 * trace, the message, the failing step and the slice.
 *
 * @returns a passed result if the schedule does not fail, or if the check does not exist.
 */
export function reproduceFailure(
  suite: Suite,
  guest: Guest,
  { seed, claim }: { readonly seed: number; readonly claim: CounterexampleRef },
): CheckResult {
  const found = findPlan(suite, claim);
  const { name, promise } = found?.check ?? { name: claim.check, promise: "" };
  const unconfirmed: CheckResult = {
    name,
    promise,
    verdict: "passed",
    message: "",
    counterexample: null,
    coverage: "",
  };
  if (found === undefined) return unconfirmed;
  const { check, plan } = found;
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest, seed, slug: suite.slug, stats };
  const run = replayFailure({
    runContext,
    scenario: scenarioOfRun(plan, claim.seed),
    seed: claim.seed,
    schedule: claim.schedule,
    monitor: check.monitor,
  });
  const { violation } = run;
  if (violation === undefined) return unconfirmed;
  return buildFailureReport({
    runContext,
    plan,
    check,
    seed: claim.seed,
    declaredWorld: suite.world,
    exports: suite.exports,
    run: { ...run, violation },
  });
}
