import type { Kysely } from "kysely";

/**
 * Adds indexes for queries over a whole class: the programs of an exercise, the changes of a
 * regrade.
 */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.createIndex("submissions_of_exercise").on("submissions")
    .columns(["slug", "learner_id", "id"]).execute();
  await db.schema.createIndex("regrade_jobs_by_change").on("regrade_jobs")
    .columns(["regrade_id", "change", "id"]).execute();
}
