import type { Database, RosterTable } from "@/server/db/schema.ts";
import { type IdentifyingData, matchPeople, type PersonMatch } from "./match_people.ts";

/** A roster entry, as needed for matching. */
export interface RosterRow extends IdentifyingData {
  readonly id: string;
  readonly learnerId: string | null;
}

/** A member without a roster entry. */
export interface UnlistedMember extends IdentifyingData {
  readonly id: string;
}

export function toRosterRow(row: RosterTable): RosterRow {
  const { id, name, email, student_number: studentNumber, learner_id: learnerId } = row;
  return { id, name, email, studentNumber, learnerId };
}

/**
 * Matches members with roster entries that nobody has claimed. Accounts may use private e-mail
 * addresses, so names and numbers count, too.
 *
 * @returns the members by the id of the roster entry.
 */
export async function matchMembers(
  db: Database,
  cohortId: string,
  rows: readonly RosterRow[],
): Promise<ReadonlyMap<string, PersonMatch<UnlistedMember>>> {
  const learnerIdsOnRoster = new Set(rows.map(({ learnerId }) => learnerId));
  const members: UnlistedMember[] = await db.selectFrom("memberships")
    .innerJoin("learners", "learners.id", "memberships.learner_id")
    .leftJoin("passwords", "passwords.learner_id", "learners.id")
    .where("memberships.cohort_id", "=", cohortId)
    .orderBy("learners.id")
    .select(["learners.id", "learners.name", "passwords.email"])
    .execute();
  const matches = matchPeople(
    rows.filter(({ learnerId }) => learnerId === null),
    members.filter(({ id }) => !learnerIdsOnRoster.has(id)),
  );
  return new Map([...matches].map(([row, match]) => [row.id, match]));
}

/** A roster entry and a member who are probably the same person. */
export interface DuplicatePerson {
  readonly entry: RosterRow;
  readonly member: UnlistedMember;
  readonly by: PersonMatch<UnlistedMember>["matchedBy"];
}

/** Finds people who are probably listed twice: on the roster, and as a member. */
export async function findDuplicatePeople(
  db: Database,
  cohortId: string,
): Promise<DuplicatePerson[]> {
  const rows = (await db.selectFrom("roster").where("cohort_id", "=", cohortId).orderBy("name")
    .selectAll().execute()).map(toRosterRow);
  const matches = await matchMembers(db, cohortId, rows);
  return rows.flatMap((entry) => {
    const match = matches.get(entry.id);
    return match === undefined ? [] : [{ entry, member: match.known, by: match.matchedBy }];
  });
}
