import { hasHeld } from "@/engine/scoring/has_held.ts";
import type { CheckResult } from "@/engine/types.ts";

/** Words for the checks that did not pass. */
export const UNPASSED_TEXTS = {
  failed: "failed",
  "ran out": "ran out of time or memory",
  "not run": "not judged",
};

/**
 * Describes the results of checks: "all 6 checks passed", "5 checks passed, 1 not judged", or "1 of 6
 * checks failed, 4 not judged". Beside a failure, a count of passed checks would make the unjudged
 * ones look like failures too.
 */
export function describeResults(
  what: string,
  checks: readonly Pick<CheckResult, "verdict" | "isUnreached">[],
): string {
  const counts = Object.entries(UNPASSED_TEXTS).flatMap(([verdict, text]) => {
    const count = checks.filter((check) => check.verdict === verdict).length;
    return count === 0 ? [] : [{ count, text }];
  });
  if (counts.length === 0) {
    return `${checks.length === 2 ? "both" : `all ${checks.length}`} ${what} passed`;
  }
  const unjudgedCount = counts[0].count;
  if (checks.every(hasHeld) && checks.length - unjudgedCount > 1) {
    return `${checks.length - unjudgedCount} ${what} passed, ${unjudgedCount} not judged`;
  }
  return counts.map(({ count, text }, index) =>
    index === 0 ? `${count} of ${checks.length} ${what} ${text}` : `${count} ${text}`
  ).join(", ");
}
