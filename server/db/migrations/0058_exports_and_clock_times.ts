import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

export async function up(db: Kysely<never>): Promise<void> {
  // Exports look for the few verdicts that record an error of the grader.
  await db.schema.createIndex("grader_errors").on("verdicts").column("submission_id")
    .where(sql.ref("verdict"), "=", "our fault").execute();
  // The next start fills this in: see `followTimeZoneRules`.
  await db.schema.alterTable("cohorts").addColumn("clock_times", "text").execute();
  await db.schema.alterTable("mistakes").addColumn("analyzed_ms", "bigint").execute();
  await clearTimesWithoutSubmission(db);
}

/**
 * A standing with only a manual grade had the time of that grade as its submission times. SQLite
 * cannot drop `not null`, so new columns replace the old ones.
 */
async function clearTimesWithoutSubmission(db: Kysely<never>): Promise<void> {
  await sql`drop index standings_unfinished`.execute(db);
  const table = db.schema.alterTable("standings");
  for (const name of ["first_at", "last_at"]) {
    await table.renameColumn(name, "old_time").execute();
    // Times are compared by their bytes: see 0018_text_order.ts.
    await table.addColumn(name, isPostgres(db as never) ? sql`text collate "C"` : "text").execute();
    await sql`update standings set ${sql.ref(name)} = old_time where attempts > 0`.execute(db);
    await table.dropColumn("old_time").execute();
  }
  await sql`create index standings_unfinished on standings
    (cohort_id, slug, learner_id, stalled_attempts, last_at, counted_at, state, override_id)
    where state <> 'passed'`.execute(db);
}
