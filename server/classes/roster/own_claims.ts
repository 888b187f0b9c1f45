/** A member's own view of the roster entries that they wait for. It shows nothing of the roster. */
import { sql } from "kysely";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { selectUnlistedMembers } from "./link_entries.ts";
import { updateMembership } from "./members.ts";

/** A cohort whose roster has free entries, while the member has no entry. */
export interface OwnClaim {
  readonly cohortId: string;
  readonly cohortName: string;
  /** The address that the member gave. */
  readonly email: string | null;
}

/** Lists the cohorts in which a learner waits for a roster entry. */
export async function listOwnClaims(db: Database, learnerId: string): Promise<OwnClaim[]> {
  return await selectUnlistedMembers(db)
    .innerJoin("cohorts", "cohorts.id", "memberships.cohort_id")
    .innerJoin("roster", "roster.cohort_id", "cohorts.id")
    .where("memberships.learner_id", "=", learnerId)
    .where("cohorts.archived_at", "is", null)
    .where("roster.learner_id", "is", null)
    .where("roster.account_deleted_at", "is", null)
    .where("roster.added_at", ">", sql<string>`coalesce(claim_rejected_at, '')`)
    .orderBy("cohorts.id")
    .select(["cohorts.id as cohortId", "cohorts.name as cohortName", "memberships.email"])
    .distinct()
    .execute();
}

/** Stores another address for a learner, in the cohorts where they wait for an entry. */
export async function claimAddress(db: Database, learnerId: string, email: string): Promise<void> {
  await inTransaction(db, async (transaction) => {
    for (const { cohortId } of await listOwnClaims(transaction, learnerId)) {
      await updateMembership(transaction, { cohortId, learnerId }, { email });
    }
  });
}
