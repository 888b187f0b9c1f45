import { type Kysely, sql } from "kysely";

/** Adds what `listUnseenChanges` needs to tell instructors of an upgrade, once. */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("learners").addColumn("seen_changes", "text").execute();
  await db.schema.alterTable("cohorts").addColumn("new_language", "text").execute();
  await sql`update cohorts set new_language = 'python' where import_key is null
    and created_at < (select timestamp from kysely_migration where name = '0031_languages')`
    .execute(db);
}

/**
 * For a database that has just got languages: its running classes stay with TypeScript until an
 * instructor allows more. If it had them before, learners may already be writing Python.
 */
export async function keepTypeScript(db: Kysely<never>): Promise<void> {
  await sql`update cohorts set languages = 'typescript'`.execute(db);
}
