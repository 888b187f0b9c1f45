import type { Database, RosterTable } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { newId } from "../../new_id.ts";
import { notifyOfNewDueTimes } from "../due_times/notify_due_times.ts";
import { removeRepeatedExtensions } from "../due_times/transfer_roster_extensions.ts";
import { removeReplacedRosterGrades } from "../grades/roster_grades.ts";
import { HOLDING_TABLES, transferEntryHoldings } from "./entry_holdings.ts";
import { linkVerifiedMembers } from "./link_entries.ts";
import { updateMembership } from "./members.ts";
import { revokePersonalLink } from "./personal_links.ts";
import type { RosterEntry } from "./roster.ts";
import { normalizeEmail } from "@/server/learners/email_address.ts";
import { refreshStandings } from "../grades/standings.ts";
import { type CohortChangeOptions, runCohortChange } from "../run_cohort_change.ts";
import { storeSection } from "../sections/store_sections.ts";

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
    if (key.entryId !== null) await revokePersonalLink(transaction, key.entryId, entry.email);
    const id = await storeRosterEntry(transaction, cohortId, key, entry);
    await linkVerifiedMembers(transaction, { cohortId });
    const detail = { entry: id };
    await recordAudit(transaction, { actorId, action: "roster.change", subject: cohortId, detail });
    return id;
  });
}

/**
 * Merges two rows of the same person. At most one may have an account. The first one's data wins,
 * and the second one adds missing fields.
 *
 * @throws LoweredScoresError if the merge lowers a score but must not. Then nothing changes.
 */
export async function mergePeople(
  db: Database,
  cohortId: string,
  [first, second]: readonly [PersonKey, PersonKey],
  options: CohortChangeOptions,
): Promise<void> {
  if (first.learnerId !== null && second.learnerId !== null) {
    throw new RangeError("Cannot merge two people who both have an account");
  }
  const person = {
    entryIds: [first.entryId, second.entryId],
    learnerId: first.learnerId ?? second.learnerId,
  };
  await runCohortChange(
    db,
    cohortId,
    options,
    (transaction) => mergeRosterEntries(transaction, cohortId, person, options.actorId),
  );
}

/**
 * Makes one roster entry of a person's entries, and links it to their account, as part of a
 * transaction. The first entry's data wins.
 */
export async function mergeRosterEntries(
  transaction: Database,
  cohortId: string,
  { entryIds, learnerId }: {
    readonly entryIds: readonly (string | null)[];
    readonly learnerId: string | null;
  },
  actorId: string,
): Promise<void> {
  const rows = await transaction.selectFrom("roster")
    .where("cohort_id", "=", cohortId)
    .where("id", "in", entryIds)
    .selectAll()
    .execute();
  const [keptEntry, other]: (RosterTable | undefined)[] = entryIds
    .flatMap((id) => rows.filter((row) => row.id === id));
  if (keptEntry !== undefined && other !== undefined) {
    await replaceEntry(transaction, other, keptEntry.id);
  }
  const person = { entryId: keptEntry?.id ?? null, learnerId };
  await removeRepeatedExtensions(transaction, cohortId, person);
  if (keptEntry === undefined) return;
  const entry = {
    name: keptEntry.name,
    email: keptEntry.email ?? other?.email ?? null,
    studentNumber: keptEntry.student_number ?? other?.student_number ?? null,
    section: keptEntry.section ?? other?.section,
  };
  await notifyOfNewDueTimes(transaction, cohortId, async () => {
    await storeRosterEntry(transaction, cohortId, person, entry);
  }, learnerId === null ? [] : [learnerId]);
  await transaction.updateTable("memberships").set({ separated_from: null })
    .where("learner_id", "=", learnerId)
    .where("separated_from", "=", keptEntry.id)
    .execute();
  const detail = { entry: keptEntry.id, merged: other?.id };
  await recordAudit(transaction, { actorId, action: "roster.merge", subject: cohortId, detail });
}

/** Deletes a roster entry. Everything that refers to it then refers to another one. */
async function replaceEntry(db: Database, entry: RosterTable, otherId: string): Promise<void> {
  for (const table of HOLDING_TABLES) {
    await db.updateTable(table).set({ entry_id: otherId }).where("entry_id", "=", entry.id)
      .execute();
  }
  await removeReplacedRosterGrades(db, otherId);
  await db.updateTable("memberships").set({ separated_from: otherId })
    .where("cohort_id", "=", entry.cohort_id).where("separated_from", "=", entry.id).execute();
  await db.deleteFrom("roster").where("id", "=", entry.id).execute();
}

/**
 * Separates a roster entry from the account that claimed it. Both are kept. The entry takes its
 * holdings and its address along, and gets a new personal link.
 *
 * @throws LoweredScoresError if the account has fewer points without the holdings, and scores must
 * not fall.
 */
export async function separateAccount(
  db: Database,
  cohortId: string,
  entryId: string,
  { actorId, ...options }: CohortChangeOptions,
): Promise<void> {
  await runCohortChange(db, cohortId, options, async (transaction) => {
    const entry = await transaction.selectFrom("roster")
      .where("cohort_id", "=", cohortId)
      .where("id", "=", entryId)
      .select(["learner_id", "email"])
      .executeTakeFirst();
    if (entry === undefined || entry.learner_id === null) return;
    const member = { cohortId, learnerId: entry.learner_id };
    await transaction.updateTable("roster").set({ learner_id: null, personal_code: null })
      .where("id", "=", entryId).execute();
    for (const table of HOLDING_TABLES) {
      await transaction.updateTable(table).set({ learner_id: null })
        .where("entry_id", "=", entryId).where("learner_id", "=", member.learnerId).execute();
    }
    await updateMembership(transaction, member, { separated_from: entryId });
    await transaction.updateTable("memberships").set({ email: null })
      .where("cohort_id", "=", cohortId)
      .where("learner_id", "=", member.learnerId)
      .where("email", "=", normalizeEmail(entry.email ?? ""))
      .execute();
    await storeSection(transaction, cohortId, { personIds: [member.learnerId], section: null });
    await refreshStandings(transaction, member);
    const detail = { entry: entryId, joined: false };
    await recordAudit(transaction, { actorId, action: "roster.change", subject: cohortId, detail });
  });
}

async function storeRosterEntry(
  db: Database,
  cohortId: string,
  { entryId, learnerId }: PersonKey,
  { name, email, studentNumber = null, section }: RosterEntry,
): Promise<string> {
  const values = { name, email, student_number: studentNumber, section, learner_id: learnerId };
  const id = entryId ?? newId();
  const row = { ...values, id, cohort_id: cohortId, added_at: new Date().toISOString() };
  await db.insertInto("roster").values(row)
    .onConflict((conflict) => conflict.column("id").doUpdateSet({ ...values, is_unconfirmed: 0 }))
    .execute();
  await transferEntryHoldings(db, cohortId);
  return id;
}
