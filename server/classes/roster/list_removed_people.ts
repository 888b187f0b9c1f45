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

/** Lists the addresses of removed members' roster entries. Typed ones may be somebody else's. */
export async function listRemovedAddresses(db: Database, cohortId: string): Promise<Set<string>> {
  const rows = await db.selectFrom("removals").where("cohort_id", "=", cohortId)
    .where("entry", "is not", null).select("entry").execute();
  return new Set(rows.flatMap(({ entry }) => JSON.parse(entry!).email?.toLowerCase() ?? []));
}
