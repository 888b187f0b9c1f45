import type { Database } from "@/server/db/schema.ts";
import { notifyOfNewDueTimes } from "./notify_due_times.ts";
import { refreshStandings } from "../grades/standings.ts";

/**
 * Gives members the extensions of the roster entries that they have claimed, as part of a
 * transaction. Call it after each change that connects members with entries. An extension that a
 * member already has for the same exercise stays, so that no score decreases.
 */
export async function transferRosterExtensions(
  transaction: Database,
  cohortId: string,
): Promise<void> {
  const claimedExtensions = await transaction.selectFrom("extensions")
    .innerJoin("roster", "roster.id", "extensions.entry_id")
    .where("extensions.cohort_id", "=", cohortId)
    .where("roster.learner_id", "is not", null)
    .select(["extensions.id", "extensions.slug", "roster.learner_id as learnerId"])
    .execute();
  if (claimedExtensions.length === 0) return;
  await notifyOfNewDueTimes(transaction, cohortId, async () => {
    for (const { id, slug, learnerId } of claimedExtensions) {
      const memberExtension = await transaction.selectFrom("extensions")
        .where("cohort_id", "=", cohortId)
        .where("learner_id", "=", learnerId)
        .where("slug", "=", slug)
        .select("id")
        .executeTakeFirst();
      if (memberExtension !== undefined) {
        await transaction.deleteFrom("extensions").where("id", "=", id).execute();
        continue;
      }
      await transaction.updateTable("extensions").set({ learner_id: learnerId, entry_id: null })
        .where("id", "=", id)
        .execute();
      await refreshStandings(transaction, { cohortId, learnerId: learnerId! });
    }
  });
}
