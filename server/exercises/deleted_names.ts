import { listPlans } from "@/engine/check_plans.ts";
import type { Suite } from "@/engine/suite.ts";
import { StartError } from "../start_error.ts";

/** Ends an error that a deleted name can cause in an exercise. */
export const UPGRADE_ADVICE = "If this exercise worked with an earlier Truthlab, follow " +
  '"Upgrade steps" in CHANGELOG.md. `truthlab --help` shows where that file is.';

/** Deleted fields of suites, checks and plans. Ignoring one would change verdicts or points. */
const DELETED_FIELDS = ["excludedFaults", "passedByStarter", "penalties", "survey", "weight"];

/**
 * Types cannot do this job: a site is built without checking them, and they miss a spread field.
 *
 * @throws StartError if a hidden suite has a deleted field.
 */
export function rejectDeletedFields(slug: string, suite: Suite): void {
  const parts = [suite, ...suite.checks, ...listPlans(suite.checks)];
  const fields = DELETED_FIELDS.filter((field) => parts.some((part) => field in part));
  if (fields.length === 0) return;
  throw new StartError(
    `graders/${slug}/grader.ts: Truthlab no longer has ${fields.join(", ")}. ${UPGRADE_ADVICE}`,
  );
}
