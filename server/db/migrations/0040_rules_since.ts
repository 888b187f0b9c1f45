import { type Kysely, sql } from "kysely";

/**
 * Records since when rules about languages and opening times hold. Existing ones hold from the
 * upgrade on, so that no stored score falls.
 */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("cohorts").addColumn("languages_since", "text").execute();
  await db.schema.alterTable("cohort_exercises").addColumn("closed_since", "text").execute();
  await db.schema.alterTable("submissions").addColumn("missing_languages", "text").execute();
  const now = new Date().toISOString();
  await sql`update cohorts set languages_since = ${now}`.execute(db);
  await sql`update cohort_exercises set closed_since = ${now}`.execute(db);
}
