import { type Kysely, sql } from "kysely";

/** Adds an index of the few verdicts that record an error of the grader. */
export async function up(db: Kysely<never>): Promise<void> {
  await db.schema.createIndex("grader_errors").on("verdicts").column("submission_id")
    .where(sql.ref("verdict"), "=", "our fault").execute();
}
