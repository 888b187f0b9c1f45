import { type Kysely, sql } from "kysely";

/**
 * Adds an index of the few verdicts that record an error of the grader, and the clock times of
 * cohorts. The next start fills those in: see `followTimeZoneRules`.
 */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.createIndex("grader_errors").on("verdicts").column("submission_id")
    .where(sql.ref("verdict"), "=", "our fault").execute();
  await db.schema.alterTable("cohorts").addColumn("clock_times", "text").execute();
}
