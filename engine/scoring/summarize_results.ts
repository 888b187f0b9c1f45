import type { Check } from "../suite.ts";
import type { CheckResult, Outcome } from "../types.ts";
import { findWorstOutcome } from "./find_worst_outcome.ts";

/**
 * Computes verdict and score for a suite without `scoring`. The score is the share of passed checks
 * by weight, among those that the starter does not pass. It falls in proportion if a program no
 * longer passes what the starter does, and by the penalty of each check that it does not pass.
 */
export function summarizeResults(
  checks: readonly WeightedCheck[],
  results: readonly Pick<CheckResult, "name" | "verdict">[],
  passedByStarter: readonly string[] = [],
  penalties: Readonly<Record<string, number>> = {},
): { readonly verdict: Outcome; readonly score: number } {
  const passed = results.filter(({ verdict }) => verdict === "passed").map(({ name }) => name);
  const scoredChecks = checks.filter(({ name }) => penalties[name] === undefined);
  const isPassedByStarter = ({ name }: WeightedCheck) => passedByStarter.includes(name);
  const [starterChecks, newChecks] = [
    scoredChecks.filter(isPassedByStarter),
    scoredChecks.filter((check) => !isPassedByStarter(check)),
  ];
  const appliedPenalties = checks.filter(({ name }) => !passed.includes(name))
    .map(({ name }) => penalties[name] ?? 0);
  const share = appliedPenalties.reduce(
    (remainingShare, penalty) => remainingShare * (1 - penalty),
    sharePassed(newChecks, passed) * sharePassed(starterChecks, passed),
  );
  return {
    verdict: findWorstOutcome(results),
    // Rounded down, so that only a perfect result gets 100. The product may be slightly too small.
    score: checks.length === 0 ? 0 : Math.floor(100 * share + ROUNDING_ERROR_MAX),
  };
}

type WeightedCheck = Pick<Check, "name" | "weight">;

const ROUNDING_ERROR_MAX = 1e-9;

/** Returns the share of passed checks by weight, or 1 if there are no checks. */
function sharePassed(checks: readonly WeightedCheck[], passed: readonly string[]): number {
  const sumWeights = (some: typeof checks) =>
    some.reduce((total, { weight = 1 }) => total + weight, 0);
  const totalWeight = sumWeights(checks);
  return totalWeight === 0
    ? 1
    : sumWeights(checks.filter(({ name }) => passed.includes(name))) / totalWeight;
}
