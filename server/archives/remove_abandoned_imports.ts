import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";

/** Deletes a learner with all their data, as part of a transaction. */
export type LearnerDeleter = (transaction: Database, learnerId: string) => Promise<void>;

/** Tables in which an import or a sample class has rows that belong to no member. */
const COHORT_TABLES = [
  "overrides",
  "extensions",
  "roster",
  "announcements",
  "cohort_exercises",
  "cohort_instructors",
] as const;

/**
 * Deletes everything that abandoned imports have stored. It is safe to interrupt, and to run in
 * several processes at once.
 */
export async function removeAbandonedImports(
  db: Database,
  deleteLearner: LearnerDeleter,
): Promise<void> {
  const cohorts = await db.selectFrom("cohorts")
    .where("import_percent", "is not", null)
    .where("import_key", "is", null)
    .select("id")
    .execute();
  for (const { id } of cohorts) {
    // The import created all members, since nobody can join its cohort.
    const members = await db.selectFrom("memberships").where("cohort_id", "=", id)
      .select("learner_id").execute();
    for (const { learner_id } of members) {
      await inTransaction(db, (transaction) => deleteLearner(transaction, learner_id));
    }
    await inTransaction(db, (transaction) => deleteCohortRows(transaction, id));
  }
}

/** Deletes a cohort whose members are already deleted. */
export async function deleteCohortRows(transaction: Database, id: string): Promise<void> {
  for (const table of COHORT_TABLES) {
    await transaction.deleteFrom(table).where("cohort_id", "=", id).execute();
  }
  await transaction.deleteFrom("cohorts").where("id", "=", id).execute();
}
