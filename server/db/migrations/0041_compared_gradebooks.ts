import { type Kysely, sql } from "kysely";

/** Stores what comparisons with a platform's gradebook find, and which zeros are automatic. */
export async function up(db: Kysely<never>): Promise<void> {
  const optionalColumns = [
    ["line_items", "listed_slug", "text"],
    ["line_items", "replacement", "text"],
    ["line_items", "compared_at", "text"],
    ["line_items", "results_error", "text"],
    ["sent_scores", "finding", "text"],
    ["sent_scores", "found_score", "double precision"],
  ] as const;
  for (const [table, name, type] of optionalColumns) {
    await db.schema.alterTable(table).addColumn(name, type).execute();
  }
  const numbers = [
    ["line_items", "compare_at_ms", "bigint"],
    ["sent_scores", "is_automatic", "integer"],
    ["course_people", "has_returned", "integer"],
  ] as const;
  for (const [table, name, type] of numbers) {
    await db.schema.alterTable(table)
      .addColumn(name, type, (column) => column.notNull().defaultTo(0)).execute();
  }
  await db.schema.createIndex("sent_scores_by_finding").on("sent_scores")
    .columns(["line_item_id", "finding"]).execute();
  await db.schema.createIndex("course_people_who_returned").on("course_people")
    .columns(["course_id", "has_returned"]).execute();
  await markAutomaticZeros(db);
}

/** A zero was automatic if neither a submission nor a grade by hand can have caused it. */
async function markAutomaticZeros(db: Kysely<never>): Promise<void> {
  await sql`update sent_scores set is_automatic = 1
    where (score = 0 or (is_in_doubt = 1 and tried_score = 0))
      and not exists (select 1 from submissions
        where submissions.learner_id = sent_scores.learner_id
          and submissions.slug = sent_scores.slug)
      and not exists (select 1 from overrides
        where overrides.cohort_id = sent_scores.cohort_id
          and overrides.learner_id = sent_scores.learner_id
          and overrides.slug = sent_scores.slug and overrides.withdrawn_at is null)`.execute(db);
}
