import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Allows extensions for people on the roster who have not joined. */
export async function up(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  // SQLite cannot make a column optional, so the table is copied.
  await db.schema.alterTable("extensions").renameTo("old_extensions").execute();
  await db.schema.createTable("extensions")
    .addColumn("id", id, (column) => column.primaryKey())
    .addColumn("cohort_id", id, (column) => column.notNull().references("cohorts.id"))
    .addColumn("learner_id", id, (column) => column.references("learners.id"))
    .addColumn("entry_id", id, (column) => column.references("roster.id").onDelete("cascade"))
    .addColumn("slug", "text", (column) => column.notNull())
    .addColumn("days", "integer")
    .addColumn("percent", "integer")
    .addColumn("due_at", "text")
    .addColumn("reason", "text", (column) => column.notNull())
    .addColumn("author_id", id, (column) => column.notNull())
    .addColumn("created_at", "text", (column) => column.notNull())
    .execute();
  const columns = sql`id, cohort_id, learner_id, slug, days, percent, due_at, reason, author_id,
    created_at`;
  await sql`insert into extensions (${columns}) select ${columns} from old_extensions`.execute(db);
  await db.schema.dropTable("old_extensions").execute();
  await db.schema.createIndex("extensions_of_cohort").on("extensions")
    .columns(["cohort_id", "learner_id"]).execute();
  await db.schema.createIndex("extensions_of_learner").on("extensions")
    .columns(["learner_id"]).execute();
  await db.schema.createIndex("extensions_of_entry").on("extensions")
    .columns(["entry_id"]).execute();
}
