import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Adds the best runs of learners in the tasks of "Break it". */
export async function up(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  await db.schema.createTable("task_runs")
    .addColumn(
      "learner_id",
      id,
      (column) => column.notNull().references("learners.id").onDelete("cascade"),
    )
    .addColumn("task", "text", (column) => column.notNull())
    .addColumn("steps", "integer", (column) => column.notNull())
    .addColumn("actions", "text", (column) => column.notNull())
    .addColumn("created_at", "text", (column) => column.notNull())
    .addPrimaryKeyConstraint("task_runs_key", ["task", "learner_id"])
    .execute();
  await db.schema.createIndex("task_runs_of_learner").on("task_runs")
    .column("learner_id").execute();
}
