import type { Database, RosterTable } from "@/server/db/schema.ts";
import { type IdentifyingData, matchPeople, type PersonMatch } from "./match_people.ts";
import { normalizeEmail } from "@/server/learners/email_address.ts";
import type { PersonKey } from "./roster_entries.ts";
import { IS_STAFF_MEMBER } from "./staff_members.ts";
import { listCohortsOfLearner } from "./members.ts";

/** A roster entry, as needed for matching. */
export interface RosterRow extends IdentifyingData {
  readonly id: string;
  readonly learnerId: string | null;
  readonly section?: string | null;
}

/** A member without a roster entry. */
export interface UnlistedMember extends IdentifyingData {
  readonly id: string;
}

export function toRosterRow(row: RosterTable): RosterRow {
  const { id, name, email, student_number: studentNumber, learner_id: learnerId } = row;
  return { id, name, email, studentNumber, learnerId, section: row.section };
}

/**
 * Matches members with roster entries that nobody has claimed. Accounts may use private e-mail
 * addresses, so names and numbers count, too. Never matches a member with the entry from which an
 * instructor separated them.
 *
 * @returns the members by the id of the roster entry.
 */
export async function matchMembers(
  db: Database,
  cohortId: string,
  rows: readonly RosterRow[],
): Promise<ReadonlyMap<string, PersonMatch<UnlistedMember>>> {
  const learnerIdsOnRoster = new Set(rows.map(({ learnerId }) => learnerId));
  const entries = rows.filter(({ learnerId }) => learnerId === null);
  const entryEmails = new Set(entries.map(({ email }) => email && normalizeEmail(email)));
  const members = (await listMemberAddresses(db, cohortId))
    .filter(({ id }) => !learnerIdsOnRoster.has(id))
    .map(({ addresses, ...member }) => ({
      ...member,
      email: addresses.find((address) => entryEmails.has(address)) ?? addresses.at(0) ?? null,
    }));
  const matches = matchUnlessSeparated(entries, members);
  return new Map([...matches].map(([row, match]) => [row.id, match]));
}

type Candidate = UnlistedMember & Pick<MemberAddresses, "separatedFrom">;

function matchUnlessSeparated(
  entries: readonly RosterRow[],
  members: readonly Candidate[],
): Map<RosterRow, PersonMatch<Candidate>> {
  const matches = matchPeople(entries, members);
  const [, wrongMatch] = [...matches].find(([{ id }, { known }]) => known.separatedFrom === id) ??
    [];
  if (wrongMatch === undefined) return matches;
  // The entry may be another member's, and the member may have another entry.
  const member = wrongMatch.known;
  const others = matchUnlessSeparated(entries, members.filter((each) => each !== member));
  const freeEntries = entries.filter((each) =>
    !others.has(each) && each.id !== member.separatedFrom
  );
  return new Map([...others, ...matchPeople(freeEntries, [member])]);
}

/** A member with the addresses that they gave: when joining, and with their password. */
interface MemberAddresses {
  readonly id: string;
  readonly name: string;
  readonly addresses: readonly string[];
  /** Id of the roster entry from which an instructor separated them. */
  readonly separatedFrom: string | null;
}

/** Lists the members of a cohort except staff, in the order in which they joined. */
async function listMemberAddresses(db: Database, cohortId: string): Promise<MemberAddresses[]> {
  const rows = await db.selectFrom("memberships")
    .innerJoin("learners", "learners.id", "memberships.learner_id")
    .leftJoin("passwords", "passwords.learner_id", "learners.id")
    .where("memberships.cohort_id", "=", cohortId)
    .where(({ not }) => not(IS_STAFF_MEMBER))
    .orderBy("memberships.joined_at")
    .orderBy("learners.id")
    .select(["learners.id", "learners.name", "separated_from as separatedFrom"])
    .select(["memberships.email as joinEmail", "passwords.email as signInEmail"])
    .execute();
  return rows.map(({ joinEmail, signInEmail, ...member }) => ({
    ...member,
    addresses: [joinEmail, signInEmail].filter((address) => address !== null),
  }));
}

/** Two rows of a roster that are probably the same person. */
export interface DuplicatePerson {
  /** A roster entry that nobody has claimed, or the account that joined first. */
  readonly first: PersonKey & { readonly name: string };
  /** The member who is probably the same person. */
  readonly second: PersonKey & { readonly name: string; readonly learnerId: string };
  readonly by: PersonMatch<UnlistedMember>["matchedBy"];
}

/** Finds people who are probably listed twice: on the roster and as a member, or as two members. */
export async function findDuplicatePeople(
  db: Database,
  cohortId: string,
): Promise<DuplicatePerson[]> {
  const rows = await listRosterRows(db, cohortId);
  const matches = await matchMembers(db, cohortId, rows);
  const unclaimed = rows.flatMap(({ id, name }) => {
    const match = matches.get(id);
    return match === undefined ? [] : [{
      first: { entryId: id, learnerId: null, name },
      second: { entryId: null, learnerId: match.known.id, name: match.known.name },
      by: match.matchedBy,
    }];
  });
  return [...unclaimed, ...await findSecondAccounts(db, cohortId)];
}

/**
 * Finds members who have the address of an earlier member. That happens to a learner without a
 * password who loses their cookie and joins again.
 */
async function findSecondAccounts(
  db: Database,
  cohortId: string,
): Promise<DuplicatePerson[]> {
  const entries = new Map((await listRosterRows(db, cohortId)).map((row) => [row.learnerId, row]));
  const firstByAddress = new Map<string, MemberAddresses>();
  const describe = ({ id, name }: MemberAddresses) => {
    const entry = entries.get(id);
    return { entryId: entry?.id ?? null, learnerId: id, name: entry?.name ?? name };
  };
  const wasSeparated = (member: MemberAddresses, other: MemberAddresses) =>
    member.separatedFrom === entries.get(other.id)?.id;
  return (await listMemberAddresses(db, cohortId)).flatMap((member) => {
    const rosterEmail = entries.get(member.id)?.email;
    const addresses = [...member.addresses, ...rosterEmail ? [normalizeEmail(rosterEmail)] : []];
    const first = addresses.flatMap((address) => firstByAddress.get(address) ?? [])
      .find((other) => !wasSeparated(member, other) && !wasSeparated(other, member));
    if (first !== undefined) {
      return [{ first: describe(first), second: describe(member), by: "e-mail address" as const }];
    }
    for (const address of addresses) firstByAddress.set(address, member);
    return [];
  });
}

/** Returns the names of the cohorts in which an earlier member has this learner's address. */
export async function listCohortsWithFirstAccount(
  db: Database,
  learnerId: string,
): Promise<string[]> {
  const names: string[] = [];
  for (const { id, name } of await listCohortsOfLearner(db, learnerId)) {
    const duplicates = await findSecondAccounts(db, id);
    if (duplicates.some(({ second }) => second.learnerId === learnerId)) names.push(name);
  }
  return names;
}

async function listRosterRows(db: Database, cohortId: string): Promise<RosterRow[]> {
  const rows = await db.selectFrom("roster").where("cohort_id", "=", cohortId).orderBy("name")
    .selectAll().execute();
  return rows.map(toRosterRow);
}
