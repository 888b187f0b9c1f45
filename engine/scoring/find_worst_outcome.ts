import type { CheckResult, Outcome } from "../types.ts";

/** Returns the worst outcome: "failed", then "ran out", then "passed". */
export function findWorstOutcome(results: readonly Pick<CheckResult, "verdict">[]): Outcome {
  if (results.some(({ verdict }) => verdict === "failed")) return "failed";
  return results.some(({ verdict }) => verdict === "ran out") ? "ran out" : "passed";
}
