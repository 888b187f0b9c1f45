import type { Kysely } from "kysely";
import { eraseTexts } from "../erase_texts.ts";
import type { Database } from "../schema.ts";

/** Erases the texts about people who deleted their data under an earlier release. */
export async function up(untyped: Kysely<never>): Promise<void> {
  const db = untyped as unknown as Database;
  const listGoneSubjects = (action: string, table: "learners" | "submissions") =>
    db.selectFrom("audit").where("action", "=", action)
      .where(({ not, exists, selectFrom }) =>
        not(exists(selectFrom(table).whereRef("id", "=", "audit.subject").select("id")))
      ).select("subject as id").execute();
  const accounts = await listGoneSubjects("account.delete", "learners");
  if (accounts.length === 0) return;
  const submissions = await listGoneSubjects("verdict.change", "submissions");
  const entries = await db.selectFrom("roster").where("account_deleted_at", "is not", null)
    .select("id").execute();
  // An imported message also lacks the recipients who were only removed from the class.
  const messages = await db.selectFrom("announcements").where("author_id", "<>", "imported")
    .where("author_id", "not in", db.selectFrom("imported_authors").select("id"))
    .select("id").execute();
  await eraseTexts(db, [...accounts, ...submissions, ...entries, ...messages].map(({ id }) => id));
}
