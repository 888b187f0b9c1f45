/** Moves the things that a roster entry holds for its person: section, extensions and manual grades. */
import type { Database } from "@/server/db/schema.ts";
import {
  leaveExtensionsToAccount,
  transferRosterExtensions,
} from "../due_times/transfer_roster_extensions.ts";
import { transferRosterGrades } from "../grades/roster_grades.ts";
import { syncSections } from "../sections/store_sections.ts";

/**
 * Gives members the holdings of the entries that they have claimed, as part of a transaction. Call
 * it after each change that connects members with entries.
 */
export async function transferEntryHoldings(
  transaction: Database,
  cohortId: string,
): Promise<void> {
  await syncSections(transaction, cohortId);
  await transferRosterExtensions(transaction, cohortId);
  await transferRosterGrades(transaction, cohortId);
  await transaction.updateTable("roster").set({ account_deleted_at: null })
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "is not", null)
    .where("account_deleted_at", "is not", null)
    .execute();
}

/**
 * Saves the holdings of an entry that is about to be deleted, as part of a transaction. They stay
 * with the person's account, and count again if it returns.
 *
 * @param learnerId null if the person has no account. It need not have claimed the entry.
 */
export async function leaveHoldingsToAccount(
  transaction: Database,
  cohortId: string,
  person: { readonly entryId: string; readonly learnerId: string | null },
): Promise<void> {
  await leaveExtensionsToAccount(transaction, cohortId, person);
  const { entryId, learnerId } = person;
  await transaction.updateTable("overrides").set({ learner_id: learnerId, hides_reason: 1 })
    .where("entry_id", "=", entryId).where("learner_id", "is", null).execute();
  await transaction.updateTable("overrides").set({ entry_id: null })
    .where("entry_id", "=", entryId).where("learner_id", "is not", null).execute();
}
