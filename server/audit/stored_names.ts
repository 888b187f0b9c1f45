/**
 * Deals with names that entries of the audit log hold instead of ids: those of tokens, and those
 * that releases up to 1.2 stored. Entries never change, so the names stay in the database.
 */
import type { Database } from "@/server/db/schema.ts";
import type { StoredAuditEntry } from "./audit.ts";

/** The detail that would identify the account that an entry is about, by action. */
const NAME_OF_SUBJECT: Readonly<Record<string, string>> = {
  "account.merge": "merged",
  "token.make": "name",
  "token.revoke": "name",
};

/** Leaves out a name that would tie a deleted account's id to a person. */
export function hideNamesOfDeleted(entry: StoredAuditEntry): StoredAuditEntry {
  if (entry.subjectName !== null || !Object.hasOwn(NAME_OF_SUBJECT, entry.action)) return entry;
  const { [NAME_OF_SUBJECT[entry.action]]: _name, ...detail } = entry.detail;
  return { ...entry, detail };
}

/** Returns whether an earlier release has stored the name of any learner in the log. */
export async function hasStoredNames(db: Database): Promise<boolean> {
  const row = await db.selectFrom("audit")
    .where((each) =>
      each.or([
        each("action", "=", "account.merge").and("detail", "like", '%"merged":%'),
        each("action", "in", ["roster.change", "roster.merge", "roster.remove", "token.make"])
          .and("detail", "like", '%"name":%'),
      ])
    )
    .select("id").limit(1).executeTakeFirst();
  return row !== undefined;
}
