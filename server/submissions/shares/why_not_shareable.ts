import {
  type CohortRule,
  listCohortRules,
  listSolutionRules,
} from "@/server/classes/cohort_rules.ts";
import type { Database } from "@/server/db/schema.ts";
import { isLate } from "@/server/classes/due_times/due_time.ts";
import { isStaffForWork } from "@/server/classes/cohort_staff.ts";
import type { RequestContext } from "@/server/learners/request_context.ts";
import type { StoredShare } from "./shares.ts";
import { whyWithheld } from "@/server/classes/studying_staff.ts";

/**
 * Returns why a learner may not share a program for an exercise, or undefined. Others in their
 * cohorts may still work on it, and the program may be a solution.
 */
export async function whyNotShareable(
  db: Database,
  { learnerId, slug }: { readonly learnerId: string; readonly slug: string },
  nowMs: number = Date.now(),
): Promise<string | undefined> {
  const cohortRules = await listCohortRules(db, learnerId, slug);
  if (cohortRules.length === 0) return undefined;
  // Use the cohort's rule without this learner's extension, since the exercise may be due later for
  // others.
  const rules = await listSolutionRules(db, slug);
  return cohortRules.map(({ cohortId, cohortName }) =>
    describeSharingRule(cohortName, rules.find((rule) => rule.cohortId === cohortId)!, nowMs)
  ).find((reason) => reason !== undefined);
}

/**
 * Returns whether the visitor may read a link's program. Since it was shared, the class's rules may
 * have changed, or its owner may have joined another class.
 */
export async function mayReadSharedProgram(
  ctx: RequestContext,
  { learner_id: learnerId, slug }: StoredShare,
): Promise<boolean> {
  const reason = await whyNotShareable(ctx.state.services.db, { learnerId, slug });
  return reason === undefined || learnerId === ctx.state.learner?.id ||
    (await isStaffForWork(ctx, { learnerId, slug }) &&
      await whyWithheld(ctx, { learnerId, slug }) === undefined);
}

function describeSharingRule(
  cohortName: string,
  { solutionsOpen, dueAt }: Pick<CohortRule, "solutionsOpen" | "dueAt">,
  nowMs: number,
): string | undefined {
  if (solutionsOpen === "never") {
    return `In ${cohortName}, programs for this exercise cannot be shared.`;
  }
  const isOpen = dueAt === null ? solutionsOpen === "passed" : isLate(nowMs, dueAt);
  if (isOpen) return undefined;
  return dueAt === null
    ? `In ${cohortName}, you can share your program only after a due time, and this exercise has none yet.`
    : `In ${cohortName}, you can share your program after the due time of the exercise.`;
}
