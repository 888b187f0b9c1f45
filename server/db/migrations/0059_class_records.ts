import { type ColumnDefinitionBuilder, type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Lets a class keep its record of a student, whatever happens to their account. Changes no grade. */
export async function up(db: Kysely<never>): Promise<void> {
  const isSqlite = !isPostgres(db as never);
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isSqlite ? "text" : sql`text collate "C"`;
  await db.schema.createTable("kept_attempts")
    .addColumn("id", id, (column) => column.notNull())
    .addColumn("cohort_id", id, (column) => belongsTo("cohorts")(column).notNull())
    .addColumn("learner_id", id, (column) => column.references("learners.id"))
    .addColumn("slug", "text", (column) => column.notNull())
    .addColumn("language", "text", (column) => column.notNull())
    .addColumn("created_at", "text", (column) => column.notNull())
    .addColumn("verdict", "text", (column) => column.notNull())
    .addColumn("score", "integer", (column) => column.notNull())
    .addPrimaryKeyConstraint("kept_attempts_key", ["cohort_id", "id"])
    .execute();
  await db.schema.createIndex("kept_attempts_of_learner").on("kept_attempts")
    .columns(["learner_id", "slug"]).execute();
  await db.schema.createTable("class_submissions")
    .addColumn("submission_id", id, (column) => belongsTo("submissions")(column).notNull())
    .addColumn("cohort_id", id, (column) => belongsTo("cohorts")(column).notNull())
    .addColumn("status", "text", (column) => column.notNull())
    .addPrimaryKeyConstraint("class_submissions_key", ["submission_id", "cohort_id"])
    .execute();
  await db.schema.createTable("imported_authors")
    .addColumn("id", id, (column) => column.primaryKey())
    .addColumn("cohort_id", id, (column) => belongsTo("cohorts")(column).notNull())
    .addColumn("name", "text", (column) => column.notNull())
    .execute();

  for (const table of ["checkoffs", "solution_openings"]) {
    if (isSqlite) await makeLearnerOptionalInSqlite(db, table);
    else await sql`alter table ${sql.table(table)} alter learner_id drop not null`.execute(db);
  }
  await db.schema.alterTable("solution_openings").addColumn("cohort_id", id, belongsTo("cohorts"))
    .execute();
  for (const table of ["kept_attempts", "checkoffs", "solution_openings"]) {
    await db.schema.alterTable(table).addColumn("entry_id", id, belongsTo("roster")).execute();
    await db.schema.createIndex(`${table}_of_entry`).on(table).column("entry_id").execute();
  }
  await db.schema.alterTable("roster")
    .addColumn("is_unconfirmed", "integer", (column) => column.notNull().defaultTo(0)).execute();
  await db.schema.alterTable("roster")
    .addColumn("has_record", "integer", (column) => column.notNull().defaultTo(0)).execute();

  await sql`update memberships set stays_student = -1
    where stays_student = 0
      and cohort_id in (select id from cohorts where counts_until is not null)
      and (learner_id in (select id from learners where role = 'owner')
        or (cohort_id, learner_id) in (select cohort_id, learner_id from cohort_instructors
          union select cohort_id, learner_id from cohort_assistants))`.execute(db);
}

function belongsTo(table: string): (column: ColumnDefinitionBuilder) => ColumnDefinitionBuilder {
  return (column) => column.references(`${table}.id`).onDelete("cascade");
}

/** SQLite cannot make a column optional, so the table is copied, with its indexes. */
async function makeLearnerOptionalInSqlite(db: Kysely<never>, table: string): Promise<void> {
  const { rows: [definition, ...indexes] } = await sql<{ sql: string }>`select sql
    from sqlite_master where tbl_name = ${table} and sql is not null order by type desc`
    .execute(db);
  await db.schema.alterTable(table).renameTo("old_rows").execute();
  await sql.raw(definition.sql.replace(`"learner_id" text not null`, `"learner_id" text`))
    .execute(db);
  await sql`insert into ${sql.table(table)} select * from old_rows`.execute(db);
  await db.schema.dropTable("old_rows").execute();
  for (const index of indexes) await sql.raw(index.sql).execute(db);
}
