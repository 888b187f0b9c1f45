import type { Database } from "@/server/db/schema.ts";
import { countUnlistedMembers } from "../roster/count_unlisted_members.ts";
import { findDoubles, listPeople, type Person } from "../roster/list_people.ts";

/**
 * Lists a cohort's people with the addresses by which a gradebook finds them. Without a roster,
 * those are the addresses that members typed, except for any that two people have. Of these, staff
 * choose one by rejecting the others' claims.
 */
export async function listExportedPeople(
  db: Database,
  cohortId: string,
  section?: string,
): Promise<Person[]> {
  const people = await listAddressedPeople(db, cohortId);
  return people.filter((person) => section === undefined || person.section === section);
}

async function listAddressedPeople(db: Database, cohortId: string): Promise<Person[]> {
  const people = await listPeople(db, cohortId);
  if (await countUnlistedMembers(db, cohortId) > 0) return people;
  const addressed = people.map((person) =>
    person.entryId === null ? { ...person, email: person.member!.email } : person
  );
  const rejections = await db.selectFrom("memberships").where("cohort_id", "=", cohortId)
    .where("claim_rejected_at", "is not", null).select("learner_id").execute();
  const rejectedIds = new Set(rejections.map(({ learner_id }) => learner_id));
  const isRejected = ({ entryId, member }: Person): boolean =>
    entryId === null && rejectedIds.has(member!.id);
  const doubles = new Set([
    ...findDoubles(addressed).filter(isRejected),
    ...findDoubles(addressed.filter((person) => !isRejected(person))),
  ]);
  return addressed.map((person, index) => doubles.has(person) ? people[index] : person);
}
