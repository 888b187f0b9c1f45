import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Adds sections with their due times, excuses, and a last day for late work. */
export async function up(db: Kysely<never>): Promise<void> {
  const optionalColumns = [
    ["roster", "section", "text"],
    ["memberships", "section", "text"],
    ["cohorts", "late_days_max", "integer"],
    ["cohorts", "late_days_since", "text"],
    ["sent_scores", "was_excused", "integer"],
  ] as const;
  for (const [table, name, type] of optionalColumns) {
    await db.schema.alterTable(table).addColumn(name, type).execute();
  }
  await db.schema.alterTable("extensions")
    .addColumn("is_excuse", "integer", (column) => column.notNull().defaultTo(0)).execute();
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  await db.schema.createTable("section_due_times")
    .addColumn(
      "cohort_id",
      id,
      (column) => column.notNull().references("cohorts.id").onDelete("cascade"),
    )
    .addColumn("section", "text", (column) => column.notNull())
    .addColumn("slug", "text", (column) => column.notNull())
    .addColumn("due_at", "text", (column) => column.notNull())
    .addPrimaryKeyConstraint("section_due_times_key", ["cohort_id", "section", "slug"])
    .execute();
}
