import type { Kysely } from "kysely";

/**
 * Adds reset links for people who cannot sign in, stored as hashes. Each person has at most one.
 */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.createTable("reset_links")
    .addColumn(
      "learner_id",
      "text",
      (column) => column.primaryKey().references("learners.id").onDelete("cascade"),
    )
    .addColumn("hash", "text", (column) => column.notNull().unique())
    .addColumn("author_id", "text", (column) => column.notNull())
    .addColumn("created_at", "text", (column) => column.notNull())
    .addColumn("expires_at", "text", (column) => column.notNull())
    .execute();
}
