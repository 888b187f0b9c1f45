/**
 * Moves the things that a roster entry holds for its person: section, extensions and manual grades,
 * and the results, checkoffs and opened solutions of a deleted account.
 *
 * A row with `entry_id` belongs to that entry. Its `learner_id` names the member who has the entry.
 */
import { sql } from "kysely";
import { formatCount } from "@/lib/format_count.ts";
import type { Database } from "@/server/db/schema.ts";
import {
  leaveExtensionsToAccount,
  transferRosterExtensions,
} from "../due_times/transfer_roster_extensions.ts";
import { transferRosterGrades } from "../grades/roster_grades.ts";
import { refreshStandingsOfMembers } from "../grades/standings.ts";
import { syncSections } from "../sections/store_sections.ts";
import type { MemberKey } from "./members.ts";

/** The tables with the record of a deleted account's work. */
const RECORD_TABLES = ["kept_attempts", "checkoffs", "solution_openings"] as const;

/** All tables whose rows can belong to a roster entry. */
export const HOLDING_TABLES = ["extensions", "overrides", ...RECORD_TABLES] as const;

const HOLDING_NOUNS: Readonly<Record<typeof HOLDING_TABLES[number], string>> = {
  extensions: "extension",
  overrides: "manual grade",
  kept_attempts: "submission result",
  checkoffs: "checkoff mark",
  solution_openings: "opened solution",
};

/** Describes the holdings that no account has, and that would go with the entry: "2 extensions". */
export async function describeSoleHoldings(db: Database, entryId: string): Promise<string[]> {
  const texts: string[] = [];
  for (const table of HOLDING_TABLES) {
    const rows = await db.selectFrom(table).where("entry_id", "=", entryId)
      .where("learner_id", "is", null).selectAll().execute();
    const nouns = rows.map((row) =>
      "is_excuse" in row && row.is_excuse === 1 ? "excuse" : HOLDING_NOUNS[table]
    );
    for (const [noun, { length }] of Map.groupBy(nouns, (noun) => noun)) {
      texts.push(formatCount(length, noun));
    }
  }
  return texts;
}

/**
 * Gives members the holdings of the entries that they have claimed, as part of a transaction. Call
 * it after each change that connects members with entries.
 */
export async function transferEntryHoldings(
  transaction: Database,
  cohortId: string,
): Promise<void> {
  await syncSections(transaction, cohortId);
  await transferRosterExtensions(transaction, cohortId);
  await transferRosterGrades(transaction, cohortId);
  await transferRecords(transaction, cohortId);
  await transaction.updateTable("roster").set({ account_deleted_at: null, is_unconfirmed: 0 })
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "is not", null)
    .where((each) => each("account_deleted_at", "is not", null).or("is_unconfirmed", "=", 1))
    .execute();
}

async function transferRecords(transaction: Database, cohortId: string): Promise<void> {
  const learnerIds = new Set<string>();
  for (const table of RECORD_TABLES) {
    const { rows: claims } = await sql<Record<"id" | "learner_id", string>>`
      select distinct roster.id, roster.learner_id
      from ${sql.table(table)} as held join roster on roster.id = held.entry_id
      where held.entry_id is not null and roster.cohort_id = ${cohortId}
        and roster.learner_id is not null and held.learner_id is distinct from roster.learner_id`
      .execute(transaction);
    for (const { id, learner_id } of claims) {
      await transaction.updateTable(table).set({ learner_id }).where("entry_id", "=", id).execute();
      learnerIds.add(learner_id);
    }
  }
  if (learnerIds.size > 0) await refreshStandingsOfMembers(transaction, cohortId, [...learnerIds]);
}

/**
 * Saves the holdings of an entry that is about to be deleted, as part of a transaction. They stay
 * with the person's account, and count again if it returns.
 *
 * @param learnerId null if the person has no account. It need not have claimed the entry.
 */
export async function leaveHoldingsToAccount(
  transaction: Database,
  cohortId: string,
  person: { readonly entryId: string; readonly learnerId: string | null },
): Promise<void> {
  await leaveExtensionsToAccount(transaction, cohortId, person);
  const { entryId, learnerId } = person;
  for (const table of ["overrides", ...RECORD_TABLES] as const) {
    const update = transaction.updateTable(table).where("entry_id", "=", entryId);
    await update.set({ learner_id: learnerId }).where("learner_id", "is", null).execute();
    await update.set({ entry_id: null }).where("learner_id", "is not", null).execute();
  }
}

/** Deletes a former member's holdings in a cohort. Those of a roster entry stay with the entry. */
export async function releaseHoldings(transaction: Database, member: MemberKey): Promise<void> {
  const key = { cohort_id: member.cohortId, learner_id: member.learnerId };
  for (const table of HOLDING_TABLES) {
    await transaction.updateTable(table).set({ learner_id: null }).where((each) => each.and(key))
      .where("entry_id", "is not", null).execute();
    await transaction.deleteFrom(table).where((each) => each.and(key)).execute();
  }
}
