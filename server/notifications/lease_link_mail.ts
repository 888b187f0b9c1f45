import { createJoinUrl } from "@/server/learners/join_url.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { newId } from "../new_id.ts";
import type { LeasedMail, MailTimes } from "./mail_queue.ts";

/** Returns the next e-mail with a personal link, or undefined: see `mailPersonalLinks`. */
export async function leaseLinkMail(
  db: Database,
  { nowMs, retryMs }: MailTimes,
  siteUrl: string,
): Promise<LeasedMail | undefined> {
  const leasedUntil = new Date(nowMs + retryMs).toISOString();
  const entry = await inTransaction(db, async (transaction) => {
    const next = await transaction.selectFrom("roster")
      .innerJoin("cohorts", "cohorts.id", "roster.cohort_id")
      .where("mail_after", "<=", new Date(nowMs).toISOString())
      .where("learner_id", "is", null)
      .where("personal_code", "is not", null)
      .where("archived_at", "is", null)
      .orderBy("mail_after").limit(1)
      .select(["roster.id", "roster.name", "email", "personal_code", "cohorts.name as cohortName"])
      .$narrowType<{ email: string; personal_code: string }>()
      .executeTakeFirst();
    if (next === undefined) return undefined;
    await updateEntry(transaction, next.id, leasedUntil).execute();
    return next;
  });
  if (entry === undefined) return undefined;
  const { id, name, email, cohortName } = entry;
  const text = `Your instructor has added you to ${cohortName} on Truthlab. Open this link to ` +
    `join:\n\n${createJoinUrl(siteUrl, entry.personal_code)}\n\n` +
    "The link is yours alone, so please don't pass it on. If you already have an account, sign in " +
    "to it there. If you are not in this class, you can ignore this e-mail.";
  return {
    mail: { id: newId(), to: { name, address: email }, subject: `Join ${cohortName}`, text },
    logFields: { entry: id },
    async claim() {
      const update = updateEntry(db, id, null).where("mail_after", "=", leasedUntil);
      return (await update.executeTakeFirst()).numUpdatedRows > 0n;
    },
    async finish() {
      await updateEntry(db, id, null).execute();
    },
    async requeue(atMs) {
      await updateEntry(db, id, new Date(atMs).toISOString()).execute();
    },
  };
}

function updateEntry(db: Database, id: string, mailAfter: string | null) {
  return db.updateTable("roster").set({ mail_after: mailAfter }).where("id", "=", id);
}
