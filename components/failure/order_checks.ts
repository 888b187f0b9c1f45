import type { CheckResult } from "@/engine/types.ts";
import { sortChecks } from "@/explanations/results/sort_checks.ts";

/**
 * Sorts the checks of a result for a page, which opens the first one.
 *
 * @param shown the failure that the reader has seen before the verdict. It stays first, and keeps
 * its run.
 */
export function orderChecks(checks: readonly CheckResult[], shown?: CheckResult): CheckResult[] {
  const sorted = sortChecks(checks);
  const same = sorted.find(({ name, verdict }) => name === shown?.name && verdict === "failed");
  if (shown === undefined || same === undefined) return sorted;
  return [shown, ...sorted.filter((check) => check !== same)];
}
