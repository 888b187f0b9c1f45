/** The data that classes keep of a learner who deletes their own. */
import { leaveGradesToEntry } from "@/server/classes/grades/roster_grades.ts";
import { listCohortsOfLearner } from "@/server/classes/roster/members.ts";
import type { Database } from "@/server/db/schema.ts";
import type { RosterEntry } from "@/server/classes/roster/roster.ts";
import { newId } from "../new_id.ts";

/** The data that one class keeps. */
export interface ClassRemains {
  readonly cohortId: string;
  readonly cohortName: string;
  /** The person as the roster will list them. */
  readonly entry: RosterEntry;
  /** Null if the entry must first be added, since manual grades need one. */
  readonly entryId: string | null;
  readonly grades: readonly { readonly slug: string; readonly score: number }[];
  readonly hasExtensions: boolean;
}

/** Lists the classes that would keep something if the learner deleted their data now. */
export async function listClassRemains(db: Database, learnerId: string): Promise<ClassRemains[]> {
  const grades = await db.selectFrom("overrides").where("learner_id", "=", learnerId)
    .where("withdrawn_at", "is", null).orderBy("slug")
    .select(["cohort_id", "entry_id", "slug", "score"]).execute();
  const extensions = await db.selectFrom("extensions").where("learner_id", "=", learnerId)
    .where((each) => each("entry_id", "is not", null).or("is_excuse", "=", 1))
    .select(["cohort_id", "entry_id"]).execute();
  const memberIn = new Set((await listCohortsOfLearner(db, learnerId)).map(({ id }) => id));
  const holdings = [...grades, ...extensions];
  const cohortIds = new Set([...memberIn, ...holdings.map(({ cohort_id }) => cohort_id)]);
  const remains: ClassRemains[] = [];
  for (const cohortId of cohortIds) {
    const isOfCohort = ({ cohort_id }: { cohort_id: string }) => cohort_id === cohortId;
    const keptGrades = grades.filter(isOfCohort)
      .filter(({ entry_id }) => memberIn.has(cohortId) || entry_id !== null);
    const [heldEntryId = null] = holdings.filter(isOfCohort).flatMap((each) => each.entry_id ?? []);
    const entry = await findEntry(db, { cohortId, learnerId, heldEntryId });
    const isEntryNew = !entry?.isClaimed && keptGrades.some(({ entry_id }) => entry_id === null);
    if (entry === undefined && !isEntryNew) continue;
    const { name } = await db.selectFrom("cohorts").where("id", "=", cohortId).select("name")
      .executeTakeFirstOrThrow();
    // After a merge, the entry can have a copy of an extension, which names no learner.
    const extensionOfEntry = await db.selectFrom("extensions").where("cohort_id", "=", cohortId)
      .where("entry_id", "=", entry?.id ?? null).select("id").executeTakeFirst();
    remains.push({
      cohortId,
      cohortName: name,
      entry: isEntryNew ? await describeMember(db, cohortId, learnerId) : entry!,
      entryId: isEntryNew ? null : entry!.id,
      grades: keptGrades,
      hasExtensions: extensions.some(isOfCohort) || extensionOfEntry !== undefined,
    });
  }
  return remains;
}

/** Finds the learner's roster entry, or the one that they left behind when they were removed. */
async function findEntry(
  db: Database,
  { cohortId, learnerId, heldEntryId }: {
    readonly cohortId: string;
    readonly learnerId: string;
    readonly heldEntryId: string | null;
  },
): Promise<RosterEntry & { readonly id: string; readonly isClaimed: boolean } | undefined> {
  const row = await db.selectFrom("roster").where("cohort_id", "=", cohortId)
    .where((each) => each("learner_id", "=", learnerId).or("id", "=", heldEntryId))
    .orderBy("learner_id", (by) => by.asc().nullsLast())
    .select(["id", "name", "email", "student_number as studentNumber", "section", "learner_id"])
    .executeTakeFirst();
  return row && { ...row, isClaimed: row.learner_id === learnerId };
}

/** Returns the name and address by which a member without an entry is recognized later. */
async function describeMember(
  db: Database,
  cohortId: string,
  learnerId: string,
): Promise<RosterEntry> {
  const { name, joinEmail, signInEmail, section } = await db.selectFrom("memberships")
    .innerJoin("learners", "learners.id", "memberships.learner_id")
    .leftJoin("passwords", "passwords.learner_id", "learners.id")
    .where("memberships.cohort_id", "=", cohortId)
    .where("memberships.learner_id", "=", learnerId)
    .select(["learners.name", "memberships.email as joinEmail", "passwords.email as signInEmail"])
    .select("memberships.section")
    .executeTakeFirstOrThrow();
  return { name, email: joinEmail ?? signInEmail, section };
}

/**
 * Moves a learner's manual grades to their roster entries before the learner is deleted, as part of
 * a transaction. Otherwise, deleting one's data would be a way to get rid of a grade.
 */
export async function leaveRemainsToClasses(
  transaction: Database,
  learnerId: string,
): Promise<void> {
  const now = new Date().toISOString();
  for (const { cohortId, entry, entryId } of await listClassRemains(transaction, learnerId)) {
    const id = entryId ?? newId();
    if (entryId === null) {
      const { name, email, section } = entry;
      const row = { id, cohort_id: cohortId, learner_id: learnerId, added_at: now };
      await transaction.insertInto("roster").values({ ...row, name, email, section }).execute();
    }
    await leaveGradesToEntry(transaction, { cohortId, learnerId });
    await transaction.updateTable("roster").set({ account_deleted_at: now }).where("id", "=", id)
      .execute();
  }
  await transaction.updateTable("overrides").set({ learner_id: null })
    .where("learner_id", "=", learnerId).where("entry_id", "is not", null).execute();
}
