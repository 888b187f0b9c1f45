import type { Database } from "@/server/db/schema.ts";
import { writeCsv } from "@/server/http/csv.ts";
import { studentNumberKey } from "./match_people.ts";
import { listMembers, type Member } from "./members.ts";
import { listRoster } from "./roster.ts";
import { readSectionsOfPeople } from "../sections/sections.ts";
import { selectStaffMemberIds } from "./staff_members.ts";
import { sortByName } from "@/server/people/compare_names.ts";
import { createPersonMatcher } from "@/server/people/search_text.ts";

/** A person who is a member of a cohort, on its roster, or both. */
export interface Person {
  /** Name on the roster; the learner's own name if they are not on it. */
  readonly name: string;
  readonly email: string | null;
  readonly studentNumber: string | null;
  readonly section?: string | null;
  /** Id of the roster entry; null for a member without one. */
  readonly entryId: string | null;
  /** Null if the person has not joined. */
  readonly member: Member | null;
  /** Time at which the person deleted their data, unless they have returned. */
  readonly accountDeletedAt?: string | null;
  /** True if that deletion erased their scores, so that a missing score does not mean missing work. */
  readonly hasErasedScores?: boolean;
}

/** Says why a person has no account in the cohort. */
export function describeAbsence({ accountDeletedAt }: Person): string {
  return accountDeletedAt ? "deleted their data" : "not joined yet";
}

/** Returns a person's id within a cohort: that of the roster entry, or otherwise of the member. */
export function personKey({ entryId, member }: Pick<Person, "entryId" | "member">): string {
  return entryId ?? member!.id;
}

/** Returns what tells a person from a namesake: an address or the student number, if known. */
export function findIdentifier({ email, studentNumber, member }: Person): string | null {
  return email ?? studentNumber ?? member?.email ?? null;
}

/** Lists all people of a cohort except staff, sorted by name. */
export async function listPeople(db: Database, cohortId: string): Promise<Person[]> {
  const [entries, members, staff, sections] = await Promise.all([
    listRoster(db, cohortId),
    listMembers(db, cohortId),
    selectStaffMemberIds(db, cohortId).execute(),
    readSectionsOfPeople(db, cohortId),
  ]);
  const membersById = new Map(members.map((member) => [member.id, member]));
  const memberIdsOnRoster = new Set(entries.map(({ learner_id }) => learner_id));
  const studentEntries = entries.filter(({ learner_id }) =>
    !staff.some((member) => member.learner_id === learner_id)
  );
  const people: Person[] = [
    ...studentEntries.map((
      { id, name, email, student_number, learner_id, account_deleted_at, has_record },
    ) => ({
      name,
      email,
      studentNumber: student_number,
      section: sections.get(learner_id ?? id) ?? null,
      entryId: id,
      member: membersById.get(learner_id ?? "") ?? null,
      accountDeletedAt: account_deleted_at,
      hasErasedScores: Boolean(account_deleted_at) && has_record === 0,
    })),
    ...members.filter(({ id }) => !memberIdsOnRoster.has(id))
      .map((member) => ({
        name: member.name,
        email: null,
        studentNumber: null,
        section: sections.get(member.id) ?? null,
        entryId: null,
        member,
      })),
  ];
  return sortByName(people);
}

/** Returns the people who match a search: see `createPersonMatcher`. */
export function filterPeople<Each extends Person>(people: readonly Each[], search: string): Each[] {
  const matches = createPersonMatcher(search);
  return people.filter(({ name, email, studentNumber, member }) =>
    matches([name, email, studentNumber, member?.name, member?.email])
  );
}

/** Finds people who have the address or student number of somebody else in the list. */
export function findDoubles(people: readonly Person[]): Person[] {
  const keysOf = ({ email, studentNumber }: Person) => [
    ...email ? [`address ${email.toLowerCase()}`] : [],
    ...studentNumber ? [`number ${studentNumberKey(studentNumber)}`] : [],
  ];
  const uses = Map.groupBy(people.flatMap(keysOf), (key) => key);
  return people.filter((person) => keysOf(person).some((key) => uses.get(key)!.length > 1));
}

/** Writes a roster as CSV. */
export function writeRoster(people: readonly Person[]): string {
  return writeCsv(
    ["name", "email", "shown as", "joined", "student number", "section"],
    people.map(({ name, email, member, studentNumber, section }) => [
      name,
      email,
      member?.name,
      member?.joinedAt,
      studentNumber,
      section,
    ]),
  );
}
