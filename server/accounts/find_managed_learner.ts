import { siteRoleOf } from "../roles.ts";
import { canManageAccount } from "./reset_links.ts";
import { findLearner, type StoredLearner } from "@/server/learners/learners.ts";
import { isInCohortOfInstructor } from "@/server/classes/cohort_instructors.ts";
import type { AccountContext } from "./account_context.ts";

/**
 * Finds a learner for whom the current user may create a reset link or revoke tokens and links.
 * Owners may do that for everyone, instructors of the site for learners in their own cohorts.
 */
export async function findManagedLearner(
  { state: { learner, services: { db } } }: Pick<AccountContext, "state">,
  id: string,
): Promise<StoredLearner | undefined> {
  if (learner === undefined) return undefined;
  const person = await findLearner(db, id);
  if (person === undefined || !canManageAccount(siteRoleOf(learner), person.role)) return undefined;
  if (learner.role === "owner") return person;
  return await isInCohortOfInstructor(db, id, learner.id) ? person : undefined;
}
