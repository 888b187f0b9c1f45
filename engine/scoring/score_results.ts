import type { Check, Suite } from "../suite.ts";
import type { Outcome } from "../types.ts";
import { awardPoints, type ScoredResults } from "./award_points.ts";
import { findWorstOutcome } from "./find_worst_outcome.ts";
import { summarizeResults } from "./summarize_results.ts";

/** The declarations of a suite on which its scores depend. */
export interface ScoredSuite extends Pick<Suite, "scoring" | "passedByStarter" | "penalties"> {
  readonly checks: readonly Pick<Check, "name" | "weight">[];
}

export interface ScoredVerdict {
  readonly verdict: Outcome;
  /** From 0 to 100. */
  readonly score: number;
  /** How the score came about. Absent for a suite without `scoring`. */
  readonly scoreReason?: string;
}

/** Computes verdict and score from the results of a suite's checks. */
export function scoreResults(suite: ScoredSuite, results: ScoredResults): ScoredVerdict {
  const { checks, scoring, passedByStarter, penalties } = suite;
  return scoring === undefined
    ? summarizeResults(checks, results.checks, passedByStarter, penalties)
    : { verdict: findWorstOutcome(results.checks), ...awardPoints(scoring, results) };
}
