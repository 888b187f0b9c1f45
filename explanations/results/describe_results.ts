import type { CheckResult } from "@/engine/types.ts";

/** Words for the checks that did not pass. */
export const UNPASSED_TEXTS = {
  failed: "failed",
  "ran out": "ran out of time or memory",
  "not run": "not judged",
};

/**
 * Describes the results of checks: all passed, or how many did not, as in "1 of 6 checks failed, 4
 * not judged". A count of passed checks would make the unjudged ones look like failures.
 */
export function describeResults(
  what: string,
  checks: readonly Pick<CheckResult, "verdict">[],
): string {
  const counts = Object.entries(UNPASSED_TEXTS).flatMap(([verdict, text]) => {
    const count = checks.filter((check) => check.verdict === verdict).length;
    return count === 0 ? [] : [{ count, text }];
  });
  if (counts.length === 0) {
    return `${checks.length === 2 ? "both" : `all ${checks.length}`} ${what} passed`;
  }
  return counts.map(({ count, text }, index) =>
    index === 0 ? `${count} of ${checks.length} ${what} ${text}` : `${count} ${text}`
  ).join(", ");
}
