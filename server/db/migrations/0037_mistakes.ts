import { type Kysely, sql } from "kysely";
import { sha256 } from "@/files/hash_files.ts";
import { isPostgres } from "../in_transaction.ts";

/** Adds each learner's current mistakes, and announcements to those who share one. */
export async function up(db: Kysely<never>): Promise<void> {
  // Ids are compared by their bytes: see 0018_text_order.ts.
  const id = isPostgres(db as never) ? sql`text collate "C"` : "text";
  await db.schema.createTable("mistakes")
    .addColumn("submission_id", id, (column) => column.primaryKey().references("submissions.id"))
    .addColumn("learner_id", id, (column) => column.notNull().references("learners.id"))
    .addColumn("slug", "text", (column) => column.notNull())
    .addColumn("is_latest", "integer", (column) => column.notNull())
    .addColumn("verdict", "text", (column) => column.notNull())
    .addColumn("check_name", "text")
    .addColumn("program_hash", "text", (column) => column.notNull())
    .addColumn("family", "text")
    .addColumn("does", "text")
    .addColumn("version", "text")
    .addColumn("state", "text", (column) => column.notNull())
    .addColumn("lease_owner", "text")
    .addColumn("lease_until_ms", "bigint")
    .addColumn("deaths", "integer", (column) => column.notNull().defaultTo(0))
    .addColumn("shown_at", "text")
    .execute();
  await db.schema.createIndex("mistakes_of_learner").on("mistakes")
    .columns(["learner_id", "slug", "is_latest"]).execute();
  await db.schema.createIndex("mistakes_of_program").on("mistakes")
    .columns(["slug", "program_hash"]).execute();
  await db.schema.createIndex("mistakes_waiting").on("mistakes")
    .column("submission_id").where("state" as never, "<>", "done" as never)
    .where("verdict" as never, "=", "failed" as never).execute();
  await db.schema.alterTable("announcements").addColumn("mistake", "text").execute();
  await findMistakes(db as unknown as Kysely<Old>);
}

/** Columns of the tables that this migration uses. */
interface Old {
  submissions: { id: string; learner_id: string; slug: string; language: string; source: string };
  verdicts: { submission_id: string; verdict: string };
  failures: { submission_id: string; check_name: string; place: number };
  mistakes: Record<string, string | number | null>;
}

const PAGE = 200;

/** Backfill: adds the latest graded submission of each learner and exercise, unless it passed. */
async function findMistakes(db: Kysely<Old>): Promise<void> {
  const graded = db.selectFrom("submissions")
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id");
  const latest = await graded.where("verdict", "<>", "our fault")
    .groupBy(["learner_id", "slug"])
    .select((each) => each.fn.max("id").as("id"))
    .execute();
  for (let start = 0; start < latest.length; start += PAGE) {
    const rows = await graded
      .leftJoin(
        "failures",
        (join) => join.onRef("failures.submission_id", "=", "id").on("place", "=", 0),
      )
      .where("id", "in", latest.slice(start, start + PAGE).map(({ id }) => id))
      .where("verdict", "<>", "passed")
      .select([
        "id as submission_id",
        "submissions.learner_id",
        "submissions.slug",
        "language",
        "source",
      ])
      .select(["verdict", "check_name"])
      .execute();
    const mistakes = await Promise.all(rows.map(async ({ language, source, ...row }) => ({
      ...row,
      is_latest: 1,
      program_hash: await sha256(`${language}\n${source}`),
      state: "queued",
    })));
    if (mistakes.length > 0) await db.insertInto("mistakes").values(mistakes).execute();
  }
}
