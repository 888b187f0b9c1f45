import { recordAudit } from "@/server/audit/audit.ts";
import type { Database, RosterTable } from "@/server/db/schema.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { newId } from "../../new_id.ts";
import { transferEntryHoldings } from "./entry_holdings.ts";
import {
  areDifferentRosterEntries,
  haveDifferentStudentNumbers,
  haveOnlyNumberInCommon,
  matchPeople,
  nameKey,
  shareWord,
  stripNumberSign,
  studentNumberKey,
} from "./match_people.ts";
import { linkVerifiedMembers } from "./link_entries.ts";
import { assertPeopleLimit, countCohortPeople } from "./people_limit.ts";
import { revokePersonalLink } from "./personal_links.ts";
import { assertSectionCount } from "../sections/change_sections.ts";
import {
  carrySectionTimes,
  findSectionRenames,
  type SectionChange,
} from "../sections/renamed_sections.ts";
import { memoize } from "../due_times/memoize.ts";
import { respellSection } from "../sections/section_name.ts";
import { listSections, readSectionTimes } from "../sections/sections.ts";
import type { MemberKey } from "./members.ts";
import { giveWay } from "@/server/give_way.ts";

/** A person as listed on a roster. */
export interface RosterEntry {
  readonly name: string;
  readonly email: string | null;
  readonly studentNumber?: string | null;
  readonly section?: string | null;
}

/** A stored entry, as needed for matching. */
export interface RosterRow extends RosterEntry {
  readonly id: string;
  readonly learnerId: string | null;
}

export function toRosterRow(row: RosterTable): RosterRow {
  const { id, name, email, student_number: studentNumber, learner_id: learnerId } = row;
  return { id, name, email, studentNumber, learnerId, section: row.section };
}

/** Planned change of the roster for one person in an imported file. */
export interface PlannedRosterEntry {
  readonly entry: RosterEntry;
  /**
   * Kind of change. "filled in": the person is on the roster, and gets a missing name, address,
   * student number or section. "new address": the file's address replaces the one on the roster.
   */
  readonly change: "new" | "filled in" | "new address" | "new section" | "unchanged";
  /** The address that "new address" replaces. */
  readonly oldEmail?: string;
  /** The section that the person leaves. */
  readonly oldSection?: string;
  /** Set if the person is in the cohort already, and the file names their section. */
  readonly sectionChange?: SectionChange;
  /** A contradiction between the file and the roster, which the instructor should check. */
  readonly conflict?: string;
  /** Name of the person on the roster, if the file has another name. */
  readonly knownName?: string;
}

interface ImportPlan {
  readonly entries: readonly PlannedRosterEntry[];
  /** New roster entries. */
  readonly added: readonly RosterRow[];
  /** Existing entries that the file changes, with their new data. */
  readonly updated: readonly PlannedRow[];
}

/** Returns what an import would change, without changing anything. */
export async function planRosterImport(
  db: Database,
  cohortId: string,
  entries: readonly RosterEntry[],
): Promise<readonly PlannedRosterEntry[]> {
  return (await createImportPlan(db, cohortId, entries)).entries;
}

/** Databases limit the number of parameters per statement. Each row needs eight. */
const ROWS_PER_INSERT = 500;

/**
 * Adds people to the roster. Existing entries get missing data, newer addresses and newer sections.
 *
 * @returns the number of new entries.
 */
export async function importRoster(
  db: Database,
  cohortId: string,
  entries: readonly RosterEntry[],
  actorId: string,
): Promise<number> {
  return await inTransaction(db, async (transaction) => {
    const plan = await createImportPlan(transaction, cohortId, entries);
    const { added, updated } = plan;
    const sectionChanges = plan.entries.flatMap(({ sectionChange }) => sectionChange ?? []);
    const renames = await findSectionRenames(transaction, cohortId, sectionChanges);
    const addedAt = new Date().toISOString();
    const rows = added.map(({ id, name, email, studentNumber, section }): RosterTable => ({
      id,
      cohort_id: cohortId,
      name,
      email,
      student_number: studentNumber ?? null,
      section: section ?? null,
      learner_id: null,
      added_at: addedAt,
    }));
    for (let start = 0; start < rows.length; start += ROWS_PER_INSERT) {
      await transaction.insertInto("roster").values(rows.slice(start, start + ROWS_PER_INSERT))
        .execute();
    }
    for (const { change, row: { id, name, email, studentNumber, section } } of updated) {
      if (change === "new address") await revokePersonalLink(transaction, id, email);
      await transaction.updateTable("roster").where("id", "=", id)
        .set({ name, email, student_number: studentNumber, section }).execute();
    }
    await transferEntryHoldings(transaction, cohortId);
    await carrySectionTimes(transaction, cohortId, renames, actorId);
    await linkVerifiedMembers(transaction, { cohortId });
    if (entries.some(({ section }) => section)) await assertSectionCount(transaction, cohortId);
    const moved = plan.entries.filter(({ oldSection }) => oldSection !== undefined).length;
    const detail = { people: rows.length, ...moved > 0 && { moved } };
    await recordAudit(transaction, { actorId, action: "roster.import", subject: cohortId, detail });
    return rows.length;
  });
}

/** Lists all entries of a cohort's roster, sorted by name. */
export async function listRoster(db: Database, cohortId: string): Promise<RosterTable[]> {
  return await db.selectFrom("roster")
    .where("cohort_id", "=", cohortId)
    .orderBy("name")
    .orderBy("id")
    .selectAll()
    .execute();
}

/**
 * Links a member to the roster entry that matches trusted data, such as a learning platform's, and
 * adds missing data to it. Adds an entry if there is none. Part of a transaction.
 */
export async function placeOnRoster(
  transaction: Database,
  { cohortId, learnerId }: MemberKey,
  entry: RosterEntry,
): Promise<void> {
  const rows = (await listRoster(transaction, cohortId)).map(toRosterRow);
  const unclaimedEntries = rows.filter((row) => row.learnerId === null);
  const existingEntry = rows.find((row) => row.learnerId === learnerId) ??
    matchPeople([entry], unclaimedEntries, areDifferentRosterEntries).get(entry);
  const data = {
    name: existingEntry?.name ?? entry.name,
    email: existingEntry?.email ?? entry.email,
    student_number: existingEntry?.studentNumber ?? entry.studentNumber ?? null,
    section: existingEntry?.section ?? entry.section ?? null,
    learner_id: learnerId,
  };
  if (existingEntry !== undefined) {
    await transaction.updateTable("roster").set(data).where("id", "=", existingEntry.id).execute();
  } else {
    const row = { ...data, id: newId(), cohort_id: cohortId, added_at: new Date().toISOString() };
    await transaction.insertInto("roster").values(row).execute();
  }
  await transferEntryHoldings(transaction, cohortId);
}

async function createImportPlan(
  db: Database,
  cohortId: string,
  fileEntries: readonly RosterEntry[],
): Promise<ImportPlan> {
  const timed = (await readSectionTimes(db, cohortId)).map(({ section }) => section);
  const names = [...new Set([...await listSections(db, cohortId), ...timed])];
  const respell = memoize((section: string) => respellSection(section, names));
  const entries = fileEntries.map((entry) =>
    entry.section ? { ...entry, section: respell(entry.section) } : entry
  );
  const rows = (await listRoster(db, cohortId)).map(toRosterRow);
  const matches = matchPeople(entries, rows, areDifferentRosterEntries, haveOnlyNumberInCommon);
  await giveWay();
  const index = indexRoster(rows);
  const plannedEntries = entries.map((entry) => {
    const row = matches.get(entry);
    return row === undefined ? planNewEntry(entry, index) : planKnownEntry(entry, row, index);
  });
  await giveWay();
  const added = plannedEntries.filter(({ change }) => change === "new").map(({ row }) => row);
  const peopleCount = await countCohortPeople(db, cohortId);
  assertPeopleLimit(peopleCount, peopleCount + added.length);
  const sections = new Map(rows.map(({ id, section }) => [id, section]));
  return {
    entries: plannedEntries.map(({ row, ...planned }) => {
      const oldSection = sections.get(row.id);
      const to = planned.entry.section;
      return {
        ...planned,
        ...planned.change !== "new" && to && { sectionChange: { from: oldSection ?? null, to } },
        ...oldSection && row.section && oldSection !== row.section && { oldSection },
        ...nameKey(row.name) !== nameKey(planned.entry.name) && { knownName: row.name },
      };
    }),
    added,
    updated: plannedEntries.filter(({ change }) => change !== "new" && change !== "unchanged"),
  };
}

/** A planned change, with the roster entry as it will be stored. */
type PlannedRow = PlannedRosterEntry & { readonly row: RosterRow };

function indexRoster(rows: readonly RosterRow[]) {
  return {
    byNumber: new Map(rows.map((row) => [studentNumberKey(row.studentNumber), row])),
    byEmail: new Map(rows.map((row) => [row.email?.toLowerCase(), row])),
    byName: new Map(rows.map((row) => [nameKey(row.name), row])),
  };
}

type RosterIndex = ReturnType<typeof indexRoster>;

function planNewEntry(entry: RosterEntry, { byNumber, byName }: RosterIndex): PlannedRow {
  const planned = {
    entry,
    change: "new",
    row: { ...entry, id: newId(), learnerId: null },
  } as const;
  const numberOwner = entry.studentNumber && byNumber.get(studentNumberKey(entry.studentNumber));
  if (numberOwner) {
    const conflict = `${numberOwner.name} on the roster has the same student number. ` +
      "If they are one person, merge them after the import. Otherwise, correct the number.";
    return { ...planned, conflict };
  }
  const namesake = byName.get(nameKey(entry.name));
  if (namesake === undefined) return planned;
  const details = [namesake.email, namesake.studentNumber].filter(Boolean).join(", ");
  const conflict = `The roster already has someone of this name${details && ` (${details})`}. ` +
    "If they are one person, merge them after the import.";
  return { ...planned, conflict };
}

function planKnownEntry(entry: RosterEntry, known: RosterRow, index: RosterIndex): PlannedRow {
  const emailOwner = entry.email === null
    ? undefined
    : index.byEmail.get(entry.email.toLowerCase());
  const row = {
    ...known,
    // An address stands in for the name of a person from a list without names.
    name: known.name === known.email ? entry.name : known.name,
    email: emailOwner === undefined ? entry.email ?? known.email : known.email,
    studentNumber: chooseStudentNumber(entry, known),
    section: entry.section ?? known.section,
  };
  const conflict = findConflict(entry, known, emailOwner);
  const planned = { entry, row, ...conflict !== undefined && { conflict } };
  if (known.email !== null && row.email !== known.email) {
    return { ...planned, change: "new address", oldEmail: known.email };
  }
  if (known.section && row.section !== known.section) return { ...planned, change: "new section" };
  const isUnchanged = row.name === known.name && row.email === known.email &&
    row.studentNumber === known.studentNumber && row.section === known.section;
  return { ...planned, change: isUnchanged ? "unchanged" : "filled in" };
}

/** Keeps a known number, but restores the leading zeros that a spreadsheet had dropped from it. */
function chooseStudentNumber(entry: RosterEntry, known: RosterRow): string | null {
  const [listed, stored] = [entry, known].map(({ studentNumber }) =>
    stripNumberSign(studentNumber ?? "")
  );
  const isFuller = listed.length > stored.length && !haveDifferentStudentNumbers(entry, known);
  return (isFuller ? listed : stored) || null;
}

/** @param emailOwner the person on the roster who has the entry's address, if any. */
function findConflict(
  entry: RosterEntry,
  known: RosterRow,
  emailOwner: RosterRow | undefined,
): string | undefined {
  if (haveDifferentStudentNumbers(entry, known)) {
    return `The roster keeps the student number ${known.studentNumber}. You can edit it there.`;
  }
  if (emailOwner !== undefined && emailOwner.email?.toLowerCase() !== known.email?.toLowerCase()) {
    return `${emailOwner.name} on the roster has the address ${entry.email}, so it is not stored again.`;
  }
  if (
    known.name !== known.email && entry.name !== entry.email && !shareWord(entry.name, known.name)
  ) {
    return `This is taken for ${known.name} on the roster, and is not added. If they are two ` +
      "people, correct the address or student number.";
  }
}
