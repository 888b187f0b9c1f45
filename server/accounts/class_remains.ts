/** The data that classes keep of a learner who deletes their own. */
import { selectOpeningsInCohort } from "@/server/classes/grades/solution_openings.ts";
import { selectCountedWork } from "@/server/classes/grades/uncounted_submissions.ts";
import { HOLDING_TABLES, releaseHoldings } from "@/server/classes/roster/entry_holdings.ts";
import { describeMember, leaveRecordToEntry } from "@/server/classes/roster/leave_record.ts";
import { isMember, type MemberKey } from "@/server/classes/roster/members.ts";
import type { RosterEntry } from "@/server/classes/roster/roster.ts";
import type { Database } from "@/server/db/schema.ts";

/** The data that one class keeps. */
export interface ClassRemains {
  readonly cohortId: string;
  readonly cohortName: string;
  /** The person as the roster will list them. */
  readonly entry: RosterEntry;
  /** False if the deletion adds that entry. */
  readonly isListed: boolean;
  /** Set if the learner has been removed from the class, and has left this entry behind. */
  readonly leftEntryId: string | undefined;
  readonly grades: readonly { readonly slug: string; readonly score: number }[];
  /** The exercises whose solution they opened without having passed. */
  readonly openedSlugs: readonly string[];
  readonly hasCheckoffs: boolean;
  readonly hasExtensions: boolean;
}

/** Lists the classes that would keep something if the learner deleted their data now. */
export async function listClassRemains(db: Database, learnerId: string): Promise<ClassRemains[]> {
  const remains: ClassRemains[] = [];
  for (const { id: cohortId, name, archived_at } of await listCohortsWithData(db, learnerId)) {
    const member = { cohortId, learnerId };
    const isEnrolled = await isMember(db, cohortId, learnerId);
    const entry = await findEntry(db, member, isEnrolled);
    if (entry === undefined && !isEnrolled) continue;
    const record = await readRecord(db, member, { entryId: entry?.id ?? null, isEnrolled });
    const hasRecord = record.grades.length + record.openedSlugs.length > 0 ||
      record.hasCheckoffs || record.hasExtensions;
    // In an archived class, even a row without work is a final grade.
    if (entry === undefined && !hasRecord && archived_at === null) continue;
    remains.push({
      ...record,
      cohortId,
      cohortName: name,
      // The member must not learn whether the roster has the address that they typed.
      entry: entry ?? { ...await describeMember(db, member), email: null },
      isListed: entry !== undefined,
      leftEntryId: isEnrolled ? undefined : entry!.id,
    });
  }
  return remains;
}

/** Counts the submissions that would count in a learner's classes, but have no score yet. */
export async function countUngradedWork(db: Database, learnerId: string): Promise<number> {
  const ids = new Set<string>();
  for (const { id: cohortId } of await listCohortsWithData(db, learnerId)) {
    if (!await isMember(db, cohortId, learnerId)) continue;
    const rows = await selectCountedWork(db, { cohortId, learnerId })
      .leftJoin("verdicts", "verdicts.submission_id", "submissions.id")
      .where((each) => each("verdict", "is", null).or("verdict", "=", "our fault"))
      .select("id").execute();
    for (const { id } of rows) ids.add(id);
  }
  return ids.size;
}

/**
 * Leaves a learner's record to their roster entries before the learner is deleted, as part of a
 * transaction. Otherwise, deleting one's data would be a way to get rid of a grade or a penalty.
 *
 * @returns the ids of the entries.
 */
export async function leaveRemainsToClasses(
  transaction: Database,
  learnerId: string,
): Promise<string[]> {
  const entryIds: string[] = [];
  for (const { cohortId, leftEntryId } of await listClassRemains(transaction, learnerId)) {
    const id = leftEntryId ?? await leaveRecordToEntry(transaction, { cohortId, learnerId });
    const values = { account_deleted_at: new Date().toISOString(), personal_code: null };
    await transaction.updateTable("roster").set(values).where("id", "=", id).execute();
    entryIds.push(id);
  }
  for (const { id: cohortId } of await listCohortsWithData(transaction, learnerId)) {
    await releaseHoldings(transaction, { cohortId, learnerId });
  }
  return entryIds;
}

function listCohortsWithData(db: Database, learnerId: string) {
  const selectIds = (table: "memberships" | typeof HOLDING_TABLES[number]) =>
    db.selectFrom(table).where("learner_id", "=", learnerId).select("cohort_id")
      .$castTo<{ cohort_id: string | null }>();
  const ids = selectIds("memberships").union(HOLDING_TABLES.map(selectIds));
  return db.selectFrom("cohorts").where("id", "in", ids).orderBy("name").orderBy("id")
    .select(["id", "name", "archived_at"]).execute();
}

/** Finds a member's roster entry, or the one that a removed learner left behind. */
function findEntry(db: Database, { cohortId, learnerId }: MemberKey, isEnrolled: boolean) {
  const entries = db.selectFrom("roster").where("cohort_id", "=", cohortId)
    .select(["id", "name", "email", "student_number as studentNumber", "section"]);
  if (isEnrolled) return entries.where("learner_id", "=", learnerId).executeTakeFirst();
  const [first, ...others] = HOLDING_TABLES
    .map((table) => db.selectFrom(table).where("learner_id", "=", learnerId).select("entry_id"));
  return entries.where("id", "in", first.union(others).$castTo<{ entry_id: string }>())
    .executeTakeFirst();
}

async function readRecord(
  db: Database,
  { cohortId, learnerId }: MemberKey,
  { entryId, isEnrolled }: { readonly entryId: string | null; readonly isEnrolled: boolean },
) {
  const selectKept = (table: "overrides" | "checkoffs" | "extensions") =>
    db.selectFrom(table).where("cohort_id", "=", cohortId).where((each) =>
      each("entry_id", "=", entryId).or("learner_id", "=", isEnrolled ? learnerId : null)
    );
  const manualGrades = await selectKept("overrides").where("withdrawn_at", "is", null)
    .orderBy("slug").select(["slug", "score"]).execute();
  const slugs = db.selectFrom("cohort_exercises").where("cohort_id", "=", cohortId).select("slug");
  const earned = await db.selectFrom("standings").where("cohort_id", "=", cohortId)
    .where("learner_id", "=", learnerId).where("slug", "in", slugs)
    .where("override_id", "is", null).where("counted_at", "is not", null)
    .orderBy("slug").select(["slug", "score"]).execute();
  const openings = await selectOpeningsInCohort(db, cohortId)
    .where("opening.learner_id", "=", learnerId).execute();
  return {
    grades: [...earned, ...manualGrades],
    openedSlugs: [...new Set(openings.map(({ slug }) => slug))],
    hasCheckoffs: await selectKept("checkoffs").select("id").executeTakeFirst() !== undefined,
    hasExtensions: await selectKept("extensions").select("id").executeTakeFirst() !== undefined,
  };
}
