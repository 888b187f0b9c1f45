import type { Database } from "@/server/db/schema.ts";
import { sortByName } from "@/server/people/compare_names.ts";

/** A former member who can be readmitted. */
export interface RemovedPerson {
  readonly learnerId: string;
  readonly name: string;
  readonly email: string | null;
  readonly removedAt: string;
}

/** Lists the removed members of a cohort, sorted by name. */
export async function listRemovedPeople(db: Database, cohortId: string): Promise<RemovedPerson[]> {
  const rows = await db.selectFrom("removals")
    .innerJoin("learners", "learners.id", "removals.learner_id")
    .where("cohort_id", "=", cohortId)
    .select(["learner_id as learnerId", "name", "email", "entry", "removed_at as removedAt"])
    .execute();
  return sortByName(rows.map(({ entry, ...person }) => {
    const { name, email } = entry === null ? person : JSON.parse(entry);
    return { ...person, name, email };
  }));
}

export async function listRemovedAddresses(db: Database, cohortId: string): Promise<Set<string>> {
  const people = await listRemovedPeople(db, cohortId);
  return new Set(people.flatMap(({ email }) => email?.toLowerCase() ?? []));
}
