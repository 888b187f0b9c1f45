import type { Kysely } from "kysely";
import { eraseTexts } from "../erase_texts.ts";
import type { Database } from "../schema.ts";

/** Erases the texts about people who deleted their data under an earlier release. */
export async function up(untyped: Kysely<never>): Promise<void> {
  const db = untyped as unknown as Database;
  const subjects = db.selectFrom("audit").select("subject as id");
  const accounts = await subjects.where("action", "=", "account.delete").execute();
  if (accounts.length === 0) return;
  const submissions = await subjects.where("action", "=", "verdict.change")
    .where("subject", "not in", db.selectFrom("submissions").select("id")).execute();
  const entries = await db.selectFrom("roster").where("account_deleted_at", "is not", null)
    .select("id").execute();
  await eraseTexts(db, [...accounts, ...submissions, ...entries].map(({ id }) => id));
}
