import type { CheckResult } from "../types.ts";

/** Returns whether a check has had all its runs and found nothing, whether or not it could judge. */
export function hasHeld(check: Pick<CheckResult, "verdict" | "isUnreached">): boolean {
  return check.verdict === "passed" || (check.verdict === "not run" && check.isUnreached === true);
}
