import { newId } from "@/lib/new_id.ts";
import type { Database } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { transferRosterExtensions } from "../due_times/transfer_roster_extensions.ts";
import { endMembership } from "./members.ts";
import type { RosterEntry } from "./roster.ts";

/** Identifies a person of a cohort, who is on its roster, a member, or both. */
export interface PersonKey {
  /** Id of the roster entry; null for a member who is not on the roster. */
  readonly entryId: string | null;
  /** Id of the member; null if the person has not joined. */
  readonly learnerId: string | null;
}

/**
 * Changes a person's data on the roster. Adds members who were not on it.
 *
 * @returns the id of the entry.
 */
export async function changeRosterEntry(
  db: Database,
  cohortId: string,
  person: PersonKey & { readonly entry: RosterEntry },
  actorId: string,
): Promise<string> {
  const { entry, ...key } = person;
  return await inTransaction(db, async (transaction) => {
    const id = await storeRosterEntry(transaction, cohortId, key, entry);
    const detail = { ...entry };
    await recordAudit(transaction, { actorId, action: "roster.change", subject: cohortId, detail });
    return id;
  });
}

/**
 * Merges two entries of the same person. The first one's data wins, and the second one adds missing
 * fields.
 *
 * @returns the id of the entry; undefined, with nothing changed, if both people have accounts.
 */
export async function mergePeople(
  db: Database,
  cohortId: string,
  [first, second]: readonly [PersonKey, PersonKey],
  actorId: string,
): Promise<string | undefined> {
  if (first.learnerId !== null && second.learnerId !== null) return undefined;
  const ids = [first.entryId, second.entryId].filter((id) => id !== null);
  return await inTransaction(db, async (transaction) => {
    const rows = await transaction.selectFrom("roster")
      .where("cohort_id", "=", cohortId)
      .where("id", "in", ids)
      .selectAll()
      .execute();
    const [keptEntry, other] = ids.map((id) => rows.find((row) => row.id === id));
    if (keptEntry === undefined) return undefined;
    if (other !== undefined) {
      await transaction.updateTable("extensions").set({ entry_id: keptEntry.id })
        .where("entry_id", "=", other.id).execute();
      await transaction.deleteFrom("roster").where("id", "=", other.id).execute();
    }
    const entry = {
      name: keptEntry.name,
      email: keptEntry.email ?? other?.email ?? null,
      studentNumber: keptEntry.student_number ?? other?.student_number ?? null,
    };
    const learnerId = first.learnerId ?? second.learnerId;
    await storeRosterEntry(transaction, cohortId, { entryId: keptEntry.id, learnerId }, entry);
    const detail = { ...entry, merged: other?.name };
    await recordAudit(transaction, { actorId, action: "roster.merge", subject: cohortId, detail });
    return keptEntry.id;
  });
}

/** Separates a roster entry from the account that claimed it. Both are kept. */
export async function separateAccount(
  db: Database,
  cohortId: string,
  entryId: string,
  actorId: string,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    await transaction.updateTable("roster").set({ learner_id: null })
      .where("cohort_id", "=", cohortId)
      .where("id", "=", entryId)
      .execute();
    const detail = { entry: entryId, joined: false };
    await recordAudit(transaction, { actorId, action: "roster.change", subject: cohortId, detail });
  });
}

/** Removes a person from the roster and from the cohort. Their submissions are kept. */
export async function removePerson(
  db: Database,
  cohortId: string,
  { entryId, learnerId }: PersonKey,
  actorId: string,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    if (learnerId !== null) await endMembership(transaction, { cohortId, learnerId }, actorId);
    if (entryId === null) return;
    const removedEntry = await transaction.deleteFrom("roster")
      .where("cohort_id", "=", cohortId)
      .where("id", "=", entryId)
      .returning("name")
      .executeTakeFirst();
    if (removedEntry === undefined) return;
    const detail = { name: removedEntry.name };
    await recordAudit(transaction, { actorId, action: "roster.remove", subject: cohortId, detail });
  });
}

async function storeRosterEntry(
  db: Database,
  cohortId: string,
  { entryId, learnerId }: PersonKey,
  { name, email, studentNumber = null }: RosterEntry,
): Promise<string> {
  const values = { name, email, student_number: studentNumber, learner_id: learnerId };
  const id = entryId ?? newId();
  const row = { ...values, id, cohort_id: cohortId, added_at: new Date().toISOString() };
  await db.insertInto("roster").values(row)
    .onConflict((conflict) => conflict.column("id").doUpdateSet(values))
    .execute();
  await transferRosterExtensions(db, cohortId);
  return id;
}
