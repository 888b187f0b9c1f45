import type { Kysely } from "kysely";

/** Adds the table that `/healthz` uses to check that writes work and that a grader is running. */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.createTable("heartbeats")
    .addColumn("name", "text", (column) => column.primaryKey())
    .addColumn("at_ms", "bigint", (column) => column.notNull())
    .addColumn("filler", "text", (column) => column.notNull())
    .execute();
}
