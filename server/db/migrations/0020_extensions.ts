import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Adds extensions: more time for single members of a cohort. */
export async function up(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  await db.schema.createTable("extensions")
    .addColumn("id", id, (column) => column.primaryKey())
    .addColumn("cohort_id", id, (column) => column.notNull().references("cohorts.id"))
    .addColumn("learner_id", id, (column) => column.notNull().references("learners.id"))
    .addColumn("slug", "text", (column) => column.notNull())
    .addColumn("days", "integer")
    .addColumn("percent", "integer")
    .addColumn("due_at", "text")
    .addColumn("reason", "text", (column) => column.notNull())
    .addColumn("author_id", id, (column) => column.notNull())
    .addColumn("created_at", "text", (column) => column.notNull())
    .execute();
  await db.schema.createIndex("extensions_of_cohort").on("extensions")
    .columns(["cohort_id", "learner_id"]).execute();
  await db.schema.createIndex("extensions_of_learner").on("extensions")
    .columns(["learner_id"]).execute();
}
