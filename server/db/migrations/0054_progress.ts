import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Adds the progress that the browsers of an account share. */
export async function up(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  await db.schema.createTable("progress")
    .addColumn(
      "learner_id",
      id,
      (column) => column.notNull().primaryKey().references("learners.id").onDelete("cascade"),
    )
    .addColumn("entries", "text", (column) => column.notNull())
    .execute();
}
