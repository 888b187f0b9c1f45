import { type Kysely, sql } from "kysely";
import { isPostgres } from "../in_transaction.ts";

/** Adds the deep check, and queues each learner's latest passing program in each exercise. */
export async function up(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  await db.schema.createTable("deep_checks")
    .addColumn("submission_id", id, (column) => column.primaryKey().references("submissions.id"))
    .addColumn("learner_id", id, (column) => column.notNull().references("learners.id"))
    .addColumn("slug", "text", (column) => column.notNull())
    .addColumn("is_latest", "integer", (column) => column.notNull())
    .addColumn("state", "text", (column) => column.notNull())
    .addColumn("lease_owner", "text")
    .addColumn("lease_until_ms", "bigint")
    .addColumn("deaths", "integer", (column) => column.notNull().defaultTo(0))
    .addColumn("slices", "integer", (column) => column.notNull().defaultTo(0))
    .addColumn("runs", "integer", (column) => column.notNull().defaultTo(0))
    .addColumn("program_hash", "text")
    .addColumn("grader_hash", "text")
    .addColumn("engine_hash", "text")
    .addColumn("checked_at", "text")
    .addColumn("finding_score", "double precision")
    .addColumn("finding", "text")
    .execute();
  await db.schema.createIndex("deep_checks_of_learner").on("deep_checks")
    .columns(["learner_id", "slug"]).execute();
  await db.schema.createIndex("deep_checks_of_program").on("deep_checks")
    .column("program_hash").execute();
  await db.schema.createIndex("deep_checks_waiting").on("deep_checks")
    .column("submission_id").where(sql.ref("state"), "<>", "done").execute();
  await db.schema.createIndex("deep_checks_with_finding").on("deep_checks")
    .columns(["slug", "learner_id"]).where(sql.ref("finding_score"), "is not", null).execute();
  await sql`insert into deep_checks (submission_id, learner_id, slug, is_latest, state)
    select max(id), learner_id, slug, 1, 'queued'
    from submissions join verdicts on verdicts.submission_id = submissions.id
    where verdict = 'passed'
    group by learner_id, slug`.execute(db);
}
