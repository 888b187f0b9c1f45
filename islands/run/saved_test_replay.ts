import { listChecksOf, listPlans } from "@/engine/check_plans.ts";
import { reproduceFailure } from "@/engine/counterexamples/reproduce_failure.ts";
import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import type { Plan, Suite } from "@/engine/suite.ts";
import type { CheckResult } from "@/engine/types.ts";
import { type Guest, LimitExceededError } from "@/engine/world/guest.ts";
import { SAVED_TEST_PREFIX, type SavedCounterexample } from "./protocol.ts";

/**
 * Replays the schedule of a saved test. If the test comes from a public check, that check decides
 * whether the test passes.
 *
 * Other tests come from hidden checks, which the page does not have. For these, the schedule runs
 * in the first public scenario that has the same nodes, with all public checks of that scenario.
 * Such a test can fail, but not pass.
 */
export function replaySavedTest(
  suite: Suite,
  guest: Guest,
  { test, number }: { readonly test: SavedCounterexample; readonly number: number },
): CheckResult {
  const emptyResult: CheckResult = {
    name: `${SAVED_TEST_PREFIX}${number}`,
    promise: test.promise,
    verdict: "not run",
    message: "",
    counterexample: null,
    coverage: "",
  };
  const target = findReplayTarget(suite, test);
  if (target === undefined) {
    const message = `Not run: no public check has the nodes ${test.nodes.join(", ")}.`;
    return { ...emptyResult, message };
  }
  const { plan, checks, isOwnCheck } = target;
  const coverage = "A saved schedule.";
  try {
    for (const check of checks) {
      const claim = { ...test, check, plan: plan.name };
      const result = reproduceFailure(suite, guest, { seed: test.seed, claim });
      if (result.verdict !== "failed") continue;
      const { verdict, message } = result;
      // Keep the saved schedule, by which the page recognizes the test.
      const counterexample = { ...result.counterexample!, schedule: test.schedule };
      return { ...emptyResult, verdict, message, counterexample, coverage };
    }
    return isOwnCheck
      ? { ...emptyResult, verdict: "passed", coverage }
      : { ...emptyResult, message: HIDDEN_CHECK_MESSAGE };
  } catch (error) {
    if (!(error instanceof LimitExceededError)) throw error;
    const { message, position } = error;
    return { ...emptyResult, verdict: "ran out", message, coverage, ...position && { position } };
  }
}

const HIDDEN_CHECK_MESSAGE =
  "This test is from a hidden check, which cannot run in the browser. Save the test again from " +
  "your own submission, or submit your program.";

interface ReplayTarget {
  readonly plan: Plan;
  readonly checks: readonly string[];
  readonly isOwnCheck: boolean;
}

function findReplayTarget(suite: Suite, test: SavedCounterexample): ReplayTarget | undefined {
  const plans = listPlans(suite.checks);
  const samePlan = plans.find(({ name }) => name === test.plan);
  const hasCheck = test.check === NO_EXCEPTION.name ||
    listChecksOf(suite.checks, samePlan!).some(({ name }) => name === test.check);
  if (samePlan !== undefined && hasCheck) {
    // Also check for exceptions. They end the run, maybe before the test's own check can fail.
    const checks = [...new Set([test.check, NO_EXCEPTION.name])];
    return { plan: samePlan, checks, isOwnCheck: true };
  }
  const plan = plans.find(({ scenario }) => test.nodes.every((id) => scenario.nodes.includes(id)));
  if (plan === undefined) return undefined;
  const planChecks = listChecksOf(suite.checks, plan);
  return {
    plan,
    checks: [NO_EXCEPTION.name, ...planChecks.map(({ name }) => name)],
    isOwnCheck: false,
  };
}
