import { findCohort } from "@/server/classes/cohorts.ts";
import { leaveHoldingsToAccount } from "@/server/classes/roster/entry_holdings.ts";
import { matchPeople } from "@/server/classes/roster/match_people.ts";
import { endMembership, isMember } from "@/server/classes/roster/members.ts";
import { listRoster, type RosterEntry } from "@/server/classes/roster/roster.ts";
import type { Database, RosterTable } from "@/server/db/schema.ts";
import {
  checkLearnerName,
  generateLearnerName,
  normalizeName,
} from "@/server/learners/learner_name.ts";
import { findLearner } from "@/server/learners/learners.ts";
import type { Participant } from "./participants.ts";

/** A participant of a course, with their account if they have one. */
export interface CoursePerson extends Participant {
  readonly learnerId?: string;
}

/** Returns a participant's roster entry. It has a stand-in name if the platform withholds theirs. */
export function toRosterEntry(person: Participant): RosterEntry {
  const { name, email = null, studentNumber = null } = person;
  return { name: name ?? studentNumber ?? email ?? nameBySubject(person), email, studentNumber };
}

/**
 * Finds the roster entries of participants: the one that their account has, or a free one with
 * their number, address or stand-in name. A real name is not enough, since namesakes exist.
 */
export async function findRosterEntries(
  db: Database,
  cohortId: string,
  people: readonly CoursePerson[],
): Promise<Map<CoursePerson, RosterTable>> {
  const rows = await listRoster(db, cohortId);
  const claimedRows = new Map(rows.map((row) => [row.learner_id, row]));
  const findClaimed = ({ learnerId }: CoursePerson) => claimedRows.get(learnerId ?? "");
  const matches = matchPeople(
    people.filter((person) => findClaimed(person) === undefined)
      .map((person) => ({ ...toRosterEntry(person), name: nameBySubject(person), person })),
    rows.filter(({ learner_id }) => learner_id === null)
      .map((row) => ({ name: row.name, email: row.email, studentNumber: row.student_number, row })),
  );
  const freeRows = new Map([...matches].map(([{ person }, known]) => [person, known.row]));
  return new Map(people.flatMap((person) => {
    const row = findClaimed(person) ?? freeRows.get(person);
    return row === undefined ? [] : [[person, row] as const];
  }));
}

/** Replaces stand-in names on the roster, and adds missing addresses and numbers. */
export async function completeRosterEntries(
  transaction: Database,
  cohortId: string,
  people: readonly CoursePerson[],
): Promise<void> {
  for (const [person, row] of await findRosterEntries(transaction, cohortId, people)) {
    // An earlier release used the account's id as a stand-in.
    const standIns = [row.student_number, row.email, nameBySubject(person), person.learnerId];
    const isUseless = row.name === person.learnerId;
    const values = {
      name: standIns.includes(row.name) && (person.name !== undefined || isUseless)
        ? toRosterEntry(person).name
        : row.name,
      email: row.email ?? person.email ?? null,
      student_number: row.student_number ?? person.studentNumber ?? null,
    };
    if (Object.entries(values).every(([key, value]) => row[key as keyof RosterTable] === value)) {
      continue;
    }
    await transaction.updateTable("roster").set(values).where("id", "=", row.id).execute();
  }
}

/** Replaces the name that the site made up for an account, once the platform sends the real one. */
export async function replaceGeneratedName(
  transaction: Database,
  { learnerId, name = "" }: CoursePerson,
): Promise<void> {
  const realName = normalizeName(name);
  if (learnerId === undefined || checkLearnerName(realName) !== undefined) return;
  const learner = await findLearner(transaction, learnerId);
  if (learner?.name === realName || learner?.name !== await generateLearnerName(learnerId)) return;
  await transaction.updateTable("learners").set({ name: realName }).where("id", "=", learnerId)
    .execute();
}

/** Takes people who are not students out of a cohort, unless it is archived. Their work is kept. */
export async function takeOffRoster(
  transaction: Database,
  cohortId: string,
  people: readonly CoursePerson[],
  actorId: string,
): Promise<void> {
  if ((await findCohort(transaction, cohortId))?.archived_at !== null) return;
  const entries = await findRosterEntries(transaction, cohortId, people);
  for (const [{ learnerId = null }, { id, has_record }] of entries) {
    // The entry has the only copy of a deleted account's scores.
    if (learnerId === null && has_record === 1) continue;
    await leaveHoldingsToAccount(transaction, cohortId, { entryId: id, learnerId });
    await transaction.deleteFrom("roster").where("id", "=", id).execute();
  }
  for (const { learnerId } of people) {
    if (learnerId === undefined || !await isMember(transaction, cohortId, learnerId)) continue;
    await endMembership(transaction, { cohortId, learnerId }, actorId);
  }
}

function nameBySubject({ subject }: Participant): string {
  return `Student ${subject}`;
}
