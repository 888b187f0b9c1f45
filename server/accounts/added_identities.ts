/** The sign-ins that were connected with an existing account. An intruder may have connected them. */
import type { Database, IdentityTable } from "@/server/db/schema.ts";

/**
 * Lists an account's identities, except the one that it was created with. If it was made of two
 * accounts, either may have been an intruder's, so all are listed.
 */
export async function listAddedIdentities(db: Database, id: string): Promise<IdentityTable[]> {
  const connection = await db.selectFrom("audit").where("subject", "=", id)
    .where("action", "=", "account.connect").select("id").executeTakeFirst();
  return await db.selectFrom("identities")
    .innerJoin("learners", "learners.id", "identities.learner_id")
    .where("learner_id", "=", id)
    .$if(!connection, (query) => query.whereRef("identities.created_at", "<>", "account_since"))
    .orderBy("identities.created_at").selectAll("identities").execute();
}

/** Disconnects the added identities, except those created at the given times. */
export async function removeAddedIdentities(
  transaction: Database,
  learnerId: string,
  keptTimes: readonly string[],
): Promise<void> {
  for (const { issuer, subject, created_at } of await listAddedIdentities(transaction, learnerId)) {
    if (keptTimes.includes(created_at)) continue;
    await transaction.deleteFrom("identities").where((each) => each.and({ issuer, subject }))
      .execute();
    if (!issuer.startsWith("lti:")) continue;
    // These rows are about that person's place in the platform's courses.
    for (const table of ["cell_changes", "sent_scores", "course_people"] as const) {
      await transaction.deleteFrom(table).where("learner_id", "=", learnerId).execute();
    }
  }
}
