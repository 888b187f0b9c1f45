/** The links that give their holder one roster entry. A link works until the entry has an account. */
import { sql } from "kysely";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { isAmong } from "@/server/db/is_among.ts";
import type { Database, RosterTable } from "@/server/db/schema.ts";
import { writeCsv } from "@/server/http/csv.ts";
import { sortByName } from "@/server/people/compare_names.ts";
import { createJoinUrl } from "@/server/learners/join_url.ts";
import { createPersonalCode } from "./join_code.ts";
import { listRemovedAddresses } from "./list_removed_people.ts";

/** Writes the links of all entries without an account as CSV, for a mail merge. */
export async function exportPersonalLinks(
  db: Database,
  { cohortId, origin }: { readonly cohortId: string; readonly origin: string },
  actorId: string,
): Promise<string> {
  const entries = await inTransaction(db, async (transaction) => {
    await recordAudit(transaction, { actorId, action: "links.export", subject: cohortId });
    return await addCodes(transaction, await selectFreeEntries(transaction, cohortId).execute());
  });
  return writeCsv(
    ["name", "email", "student number", "section", "link"],
    sortByName(entries).map((entry) => [
      entry.name,
      entry.email,
      entry.student_number,
      entry.section,
      createJoinUrl(origin, entry.personal_code!),
    ]),
  );
}

/**
 * Queues an e-mail with the link for entries that have an address, but no account. Leaves out people
 * who have deleted their account, or were removed.
 *
 * @param recipients "new": only entries whose link has been neither sent nor downloaded.
 * @returns the number of e-mails.
 */
export async function mailPersonalLinks(
  db: Database,
  { cohortId, recipients }: { readonly cohortId: string; readonly recipients: "all" | "new" },
  actorId: string,
): Promise<number> {
  return await inTransaction(db, async (transaction) => {
    const removed = await listRemovedAddresses(transaction, cohortId);
    const free = await selectFreeEntries(transaction, cohortId)
      .where("email", "is not", null)
      .where("account_deleted_at", "is", null)
      .$if(recipients === "new", (query) => query.where("personal_code", "is", null))
      .execute();
    const entries = free.filter(({ email }) => !removed.has(email!.toLowerCase()));
    if (entries.length === 0) return 0;
    await addCodes(transaction, entries);
    await transaction.updateTable("roster").set({ mail_after: new Date().toISOString() })
      .where(isAmong(transaction, "id", entries.map(({ id }) => id))).execute();
    const detail = { people: entries.length };
    await recordAudit(transaction, { actorId, action: "links.mail", subject: cohortId, detail });
    return entries.length;
  });
}

/** Ends an entry's link before its address changes, since the link may have reached somebody else. */
export async function revokePersonalLink(
  transaction: Database,
  entryId: string,
  newEmail: string | null,
): Promise<void> {
  await transaction.updateTable("roster").set({ personal_code: null, mail_after: null })
    .where("id", "=", entryId)
    .where(sql`lower(email)`, "<>", sql`lower(${newEmail ?? ""})`)
    .execute();
}

function selectFreeEntries(db: Database, cohortId: string) {
  return db.selectFrom("roster").where("cohort_id", "=", cohortId)
    .where("learner_id", "is", null).selectAll();
}

async function addCodes(transaction: Database, entries: RosterTable[]): Promise<RosterTable[]> {
  for (const entry of entries.filter(({ personal_code }) => personal_code === null)) {
    entry.personal_code = createPersonalCode();
    await transaction.updateTable("roster").set({ personal_code: entry.personal_code })
      .where("id", "=", entry.id).execute();
  }
  return entries;
}
