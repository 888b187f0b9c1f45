/** A member's own view of the roster entries that they wait for. */
import { sql } from "kysely";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { normalizeEmail } from "@/server/learners/email_address.ts";
import { selectUnlistedMembers } from "./link_entries.ts";
import { updateMembership } from "./members.ts";

/** A cohort whose roster has free entries or the member's address, while they have no entry. */
export interface OwnClaim {
  readonly cohortId: string;
  readonly cohortName: string;
  /** True if these entries have addresses, but not the one that the member gave. */
  readonly needsAddress: boolean;
}

/** Lists the cohorts in which a learner waits for a roster entry. */
export async function listOwnClaims(db: Database, learnerId: string): Promise<OwnClaim[]> {
  const rows = await selectCurrentUnlisted(db, learnerId)
    .innerJoin("roster", "roster.cohort_id", "cohorts.id")
    .where((each) =>
      each("memberships.email", "=", ENTRY_ADDRESS)
        .or(each("roster.learner_id", "is", null).and("roster.account_deleted_at", "is", null))
    )
    .where("roster.added_at", ">", sql<string>`coalesce(claim_rejected_at, '')`)
    .groupBy(["cohorts.id", "cohorts.name"])
    .orderBy("cohorts.id")
    .select(["cohorts.id as cohortId", "cohorts.name as cohortName"])
    .select(({ fn }) => [
      fn.count("roster.email").as("addresses"),
      fn.countAll().filterWhere("memberships.email", "=", ENTRY_ADDRESS).as("matches"),
    ])
    .execute();
  return rows.map(({ addresses, matches, ...row }) => ({
    ...row,
    needsAddress: Number(addresses) > 0 && Number(matches) === 0,
  }));
}

/**
 * Stores another address for a learner, in the cohorts where they lack an entry and the roster has
 * that address. Staff then see them beside that entry. Returns false if there is no such cohort.
 */
export async function claimAddress(
  db: Database,
  learnerId: string,
  typedEmail: string,
): Promise<boolean> {
  const email = normalizeEmail(typedEmail);
  return await inTransaction(db, async (transaction) => {
    const cohorts = await selectCurrentUnlisted(transaction, learnerId)
      .innerJoin("roster", "roster.cohort_id", "cohorts.id")
      .where(ENTRY_ADDRESS, "=", email)
      .select("cohorts.id as cohortId")
      .execute();
    for (const { cohortId } of cohorts) {
      await updateMembership(transaction, { cohortId, learnerId }, { email });
    }
    return cohorts.length > 0;
  });
}

const ENTRY_ADDRESS = sql<string>`lower(roster.email)`;

function selectCurrentUnlisted(db: Database, learnerId: string) {
  return selectUnlistedMembers(db)
    .innerJoin("cohorts", "cohorts.id", "memberships.cohort_id")
    .where("memberships.learner_id", "=", learnerId)
    .where("cohorts.archived_at", "is", null);
}
