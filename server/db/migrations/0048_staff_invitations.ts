import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Adds links that invite assistants to a cohort. */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("cohort_assistants")
    .addColumn("is_invited", "integer", (column) => column.notNull().defaultTo(0)).execute();
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  await db.schema.createTable("staff_invitations")
    .addColumn(
      "cohort_id",
      id,
      (key) => key.primaryKey().references("cohorts.id").onDelete("cascade"),
    )
    .addColumn("code", "text", (column) => column.notNull().unique())
    .addColumn("expires_at", "text", (column) => column.notNull())
    .execute();
}
