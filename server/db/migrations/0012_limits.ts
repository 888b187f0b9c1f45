import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Adds counters for rate limits, and used tickets. */
export async function up(db: Kysely<never>): Promise<void> {
  // PostgreSQL empties an unlogged table after a crash. That only resets some limits, and saves a
  // disk write per attempt.
  const limits = db.schema.createTable("limits");
  await (isPostgres(db as never) ? limits.modifyFront(sql`unlogged`) : limits)
    .addColumn("key", "text", (column) => column.primaryKey())
    .addColumn("full_at_us", "bigint", (column) => column.notNull())
    .execute();
  await db.schema.createIndex("limits_by_time").on("limits").column("full_at_us").execute();
  await db.schema.createTable("used_tickets")
    .addColumn("id", "text", (column) => column.primaryKey())
    .addColumn("until_ms", "bigint", (column) => column.notNull())
    .execute();
  await db.schema.createIndex("used_tickets_by_time").on("used_tickets").column("until_ms")
    .execute();
}
