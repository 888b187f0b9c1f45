import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Adds the times at which learners opened solutions. Earlier openings are unknown, and cost nothing. */
export async function up(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  await db.schema.createTable("solution_openings")
    .addColumn("learner_id", id, (column) => column.notNull().references("learners.id"))
    .addColumn("slug", "text", (column) => column.notNull())
    .addColumn("opened_at", "text", (column) => column.notNull())
    .execute();
  await db.schema.createIndex("solution_openings_by_learner").on("solution_openings")
    .columns(["learner_id", "slug", "opened_at"]).execute();
}
