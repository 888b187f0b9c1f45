import type { Kysely } from "kysely";

/** Adds an index, so that deleting a learner no longer reads everybody's failures. */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.createIndex("failures_of_learner").on("failures").column("learner_id").execute();
}
