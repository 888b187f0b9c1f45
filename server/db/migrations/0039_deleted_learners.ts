import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Lets a manual grade stay with a roster entry when its learner deletes their data. */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("roster").addColumn("account_deleted_at", "text").execute();
  await allowGradesOfEntries(db);
}

async function allowGradesOfEntries(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  if (isPostgres(db as never)) {
    await sql`alter table overrides alter column learner_id drop not null`.execute(db);
  } else await makeLearnerOptionalInSqlite(db);
  await db.schema.alterTable("overrides")
    .addColumn("entry_id", id, (column) => column.references("roster.id").onDelete("cascade"))
    .execute();
  await db.schema.createIndex("overrides_of_entry").on("overrides").column("entry_id").execute();
}

/** SQLite cannot make a column optional, so the table is copied. */
async function makeLearnerOptionalInSqlite(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("overrides").renameTo("old_overrides").execute();
  await db.schema.createTable("overrides")
    .addColumn("id", "text", (column) => column.primaryKey())
    .addColumn("cohort_id", "text", (column) => column.notNull().references("cohorts.id"))
    .addColumn("learner_id", "text", (column) => column.references("learners.id"))
    .addColumn("slug", "text", (column) => column.notNull())
    .addColumn("state", "text", (column) => column.notNull())
    .addColumn("score", "integer", (column) => column.notNull())
    .addColumn("reason", "text", (column) => column.notNull())
    .addColumn("author_id", "text", (column) => column.notNull())
    .addColumn("created_at", "text", (column) => column.notNull())
    .addColumn("withdrawn_at", "text")
    .execute();
  const columns = sql`id, cohort_id, learner_id, slug, state, score, reason, author_id, created_at,
    withdrawn_at`;
  await sql`insert into overrides (${columns}) select ${columns} from old_overrides`.execute(db);
  await db.schema.dropTable("old_overrides").execute();
  await db.schema.createIndex("overrides_of_learner").on("overrides")
    .columns(["learner_id", "slug", "cohort_id"]).execute();
}
