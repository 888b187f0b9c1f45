import type { Kysely } from "kysely";

/** Adds the time at which a learner started an exercise. Null for existing drafts. */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("drafts").addColumn("begun_at", "text").execute();
}
