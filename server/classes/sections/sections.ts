/**
 * Reads a cohort's sections. A section has no row of its own: it is a name stored with each person.
 * A member and their roster entry always have the same one: see `syncSections`.
 */
import { isAmong } from "@/server/db/is_among.ts";
import type { Database, SectionDueTimeTable } from "@/server/db/schema.ts";
import { IS_STAFF_MEMBER } from "../roster/staff_members.ts";

/**
 * Returns each person's section, by the id of the member, or of the roster entry of somebody who has
 * not joined.
 *
 * @param learnerIds the members to read. Default: every student, joined or not.
 */
export async function readSectionsOfPeople(
  db: Database,
  cohortId: string,
  learnerIds?: readonly string[],
): Promise<Map<string, string | null>> {
  const members = await db.selectFrom("memberships")
    .where("cohort_id", "=", cohortId)
    .where(({ not }) => learnerIds ? isAmong(db, "learner_id", learnerIds) : not(IS_STAFF_MEMBER))
    .select(["learner_id as id", "section"])
    .execute();
  const entries = learnerIds ? [] : await db.selectFrom("roster")
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "is", null)
    .select(["id", "section"])
    .execute();
  return new Map([...members, ...entries].map(({ id, section }) => [id, section ?? null]));
}

/** Sorts "Lab 2" before "Lab 10". */
export const compareSections: (one: string, other: string) => number =
  new Intl.Collator("en", { numeric: true }).compare;

/** Lists the names of a cohort's sections, sorted. */
export async function listSections(db: Database, cohortId: string): Promise<string[]> {
  const sections = new Set((await readSectionsOfPeople(db, cohortId)).values());
  return [...sections].filter((section) => section !== null).toSorted(compareSections);
}

/** Selects the ids of the members in a section. */
export function selectSectionMemberIds(db: Database, cohortId: string, section: string) {
  return db.selectFrom("memberships").where("memberships.cohort_id", "=", cohortId)
    .where("memberships.section", "=", section).select("memberships.learner_id");
}

/** Lists sections' own due times, including those of empty sections. */
export function readSectionTimes(db: Database, cohortId: string): Promise<SectionDueTimeTable[]> {
  return db.selectFrom("section_due_times").where("cohort_id", "=", cohortId).selectAll().execute();
}
