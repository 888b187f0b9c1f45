import type { Kysely } from "kysely";

/**
 * Adds student numbers, and the late rule that a cohort had before it stopped accepting late work.
 * For cohorts that already refuse late work, both columns for it stay empty, since their earlier
 * rule is unknown.
 */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("roster").addColumn("student_number", "text").execute();
  await db.schema.alterTable("cohorts").addColumn("late_refused_since", "text").execute();
  await db.schema.alterTable("cohorts").addColumn("late_percent_before", "integer").execute();
}
