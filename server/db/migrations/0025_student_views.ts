import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Adds test students, as whom staff see the site. */
export async function up(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  await db.schema.createTable("student_views")
    .addColumn("learner_id", id, (column) => column.primaryKey().references("learners.id"))
    .addColumn("cohort_id", id, (column) => column.notNull().references("cohorts.id"))
    .addColumn("staff_id", id, (column) => column.notNull())
    .execute();
  await db.schema.createIndex("student_views_of_staff").on("student_views")
    .columns(["staff_id", "cohort_id"]).execute();
}
