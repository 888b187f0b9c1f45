import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Lets a course of a learning platform give a role in its own cohort only. */
export async function up(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  await db.schema.alterTable("learners").addColumn("site_role", "text").execute();
  await db.schema.createTable("cohort_assistants")
    .addColumn("cohort_id", id, (column) => column.notNull().references("cohorts.id"))
    .addColumn("learner_id", id, (column) => column.notNull().references("learners.id"))
    .addColumn("added_at", "text", (column) => column.notNull())
    .addPrimaryKeyConstraint("cohort_assistants_key", ["cohort_id", "learner_id"])
    .execute();
  await db.schema.createIndex("cohort_assistants_of_learner").on("cohort_assistants")
    .column("learner_id").execute();
}
