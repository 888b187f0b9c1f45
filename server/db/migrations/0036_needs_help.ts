import { type Kysely, sql } from "kysely";
import { countStalledAttempts, listPassedChecks } from "../attempt_progress.ts";
import type { Database } from "../schema.ts";

/** Verdicts are large, so only a few are read at once. */
const VERDICTS_PER_BATCH = 100;

/** Records which checks each submission passed, and counts the attempts without progress. */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.alterTable("submissions").addColumn("passed_checks", "text").execute();
  await db.schema.alterTable("standings")
    .addColumn("stalled_attempts", "integer", (column) => column.notNull().defaultTo(0)).execute();
  await fillPassedChecks(db as unknown as Database);
  await fillStalledAttempts(db as unknown as Database);
  await sql`create index standings_unfinished on standings
    (cohort_id, slug, learner_id, stalled_attempts, last_at, counted_at, state, override_id)
    where state <> 'passed'`.execute(db);
  await db.schema.createIndex("roster_by_member").on("roster")
    .columns(["learner_id", "cohort_id", "id"]).execute();
}

async function fillPassedChecks(db: Database): Promise<void> {
  for (let last = "";;) {
    const rows = await db.selectFrom("verdicts")
      .where("submission_id", ">", last)
      .where("verdict", "<>", "passed")
      .orderBy("submission_id")
      .limit(VERDICTS_PER_BATCH)
      .select(["submission_id as id", "json"])
      .execute();
    if (rows.length === 0) return;
    for (const [passed_checks, same] of Map.groupBy(rows, ({ json }) => listPassedChecks(json))) {
      if (passed_checks === null) continue;
      await db.updateTable("submissions").set({ passed_checks })
        .where("id", "in", same.map(({ id }) => id)).execute();
    }
    last = rows.at(-1)!.id;
  }
}

async function fillStalledAttempts(db: Database): Promise<void> {
  const standings = await db.selectFrom("standings").where("passed_at", "is", null)
    .select(["cohort_id", "learner_id", "slug"]).execute();
  for (const { cohort_id, learner_id, slug } of standings) {
    const attempts = await db.selectFrom("submissions")
      .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
      .where("learner_id", "=", learner_id)
      .where("slug", "=", slug)
      .orderBy("submissions.id")
      .select(["verdict", "score", "passed_checks as passedChecks"])
      .execute();
    await db.updateTable("standings").set({ stalled_attempts: countStalledAttempts(attempts) })
      .where("cohort_id", "=", cohort_id)
      .where("learner_id", "=", learner_id)
      .where("slug", "=", slug)
      .execute();
  }
}
