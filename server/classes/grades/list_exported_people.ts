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
    .where("claim_rejected_at", "is not", null).select(["learner_id", "claim_rejected_at"])
    .execute();
  const rejectionTimes = new Map(rejections.map((row) => [row.learner_id, row.claim_rejected_at]));
  const rivals = findDoubles(addressed);
  // A rejection is a choice only between the people who were there at the time.
  const losers = rivals.filter((person) => {
    const rejectedAt = person.entryId === null && rejectionTimes.get(person.member!.id);
    if (!rejectedAt) return false;
    const earlier = rivals.filter(({ entryId, member }) =>
      entryId !== null || member!.joinedAt <= rejectedAt
    );
    return findDoubles(earlier).includes(person);
  });
  const doubles = new Set([
    ...losers,
    ...findDoubles(rivals.filter((person) => !losers.includes(person))),
  ]);
  return addressed.map((person, index) => doubles.has(person) ? people[index] : person);
}
