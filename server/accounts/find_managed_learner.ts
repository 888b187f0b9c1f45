import { siteRoleOf } from "../roles.ts";
import { managesAccount } from "./reset_links.ts";
import { findLearner, type StoredLearner } from "@/server/learners/learners.ts";
import type { AccountContext } from "./account_context.ts";

/** Finds a learner for whom the current user may create a reset link or revoke tokens and links. */
export async function findManagedLearner(
  { state: { learner, services: { db } } }: Pick<AccountContext, "state">,
  id: string,
): Promise<StoredLearner | undefined> {
  if (learner === undefined) return undefined;
  const person = await findLearner(db, id);
  const staff = { id: learner.id, role: siteRoleOf(learner) };
  return person !== undefined && await managesAccount(db, staff, person) ? person : undefined;
}
