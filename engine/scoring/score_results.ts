import { NO_EXCEPTION } from "../no_exception.ts";
import type { Suite } from "../suite.ts";
import type { Outcome } from "../types.ts";
import { awardPoints, type ScoredResults } from "./award_points.ts";
import { findWorstOutcome } from "./find_worst_outcome.ts";

export interface ScoredVerdict {
  readonly verdict: Outcome;
  /** From 0 to 100. */
  readonly score: number;
  /** How the score came about. Absent for a suite without `scoring`. */
  readonly scoreReason?: string;
}

/**
 * Computes verdict and score from the results of a suite's checks. A program can pass with unjudged
 * checks. If that leaves it without points, because no check or no basic run has judged it, its verdict
 * is "ran out".
 */
export function scoreResults(
  { scoring }: Pick<Suite, "scoring">,
  results: ScoredResults,
): ScoredVerdict {
  const { checks } = results;
  const points = scoring === undefined
    ? { score: computePercentPassed(results) }
    : awardPoints(scoring, results);
  const worst = findWorstOutcome(checks);
  const isUnjudged = points.score === 0 && checks.some(({ isUnreached }) => isUnreached);
  return { verdict: worst === "passed" && isUnjudged ? "ran out" : worst, ...points };
}

/** Counts only the suite's own checks. Rounds down, so that only a perfect result gets 100. */
function computePercentPassed({ checks }: ScoredResults): number {
  const own = checks.filter(({ name, isUnreached }) => name !== NO_EXCEPTION.name && !isUnreached);
  const passed = own.filter(({ verdict }) => verdict === "passed");
  return own.length === 0 ? 0 : Math.floor(100 * passed.length / own.length);
}
