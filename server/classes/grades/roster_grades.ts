/**
 * Keeps manual grades with a person whose account is gone.
 *
 * A manual grade belongs to an account. When the account is deleted or leaves its roster entry
 * behind, the grade gets `entry_id`. It then counts for the member who has that entry, like the
 * entry's extensions. A withdrawn grade belongs to no entry.
 */
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { leaveExtensionsToEntry } from "../due_times/transfer_roster_extensions.ts";
import type { MemberKey } from "../roster/members.ts";
import { createWithdrawal, withdrawReplacedManualGrades } from "./manual_grades.ts";
import { refreshStandings } from "./standings.ts";
import { sortByName } from "@/server/people/compare_names.ts";

/** A manual grade on an unclaimed roster entry. */
export type RosterGrade = Awaited<ReturnType<typeof listRosterGrades>>[number];

/** Lists the manual grades of a cohort's unclaimed roster entries, sorted by name. */
export async function listRosterGrades(db: Database, cohortId: string) {
  const grades = await selectRosterGrades(db, cohortId)
    .orderBy("roster.id")
    .orderBy("overrides.slug")
    .select(["overrides.id", "overrides.slug", "overrides.state", "overrides.score"])
    .select(["overrides.reason", "roster.id as entryId", "roster.name", "roster.email"])
    .select("roster.student_number as studentNumber")
    .execute();
  return sortByName(grades);
}

/** Withdraws a manual grade of an unclaimed roster entry. Returns false if there is no such grade. */
export async function withdrawRosterGrade(
  db: Database,
  { cohortId, gradeId }: { readonly cohortId: string; readonly gradeId: string },
  actorId: string,
): Promise<boolean> {
  return await inTransaction(db, async (transaction) => {
    const grade = await selectRosterGrades(transaction, cohortId)
      .where("overrides.id", "=", gradeId).selectAll("overrides").executeTakeFirst();
    if (grade === undefined) return false;
    const { learner_id: learnerId, slug, state, score } = grade;
    if (learnerId === null) {
      await transaction.deleteFrom("overrides").where("id", "=", gradeId).execute();
    } else {
      await transaction.updateTable("overrides").where("id", "=", gradeId)
        .set(createWithdrawal()).execute();
      await refreshStandings(transaction, { cohortId, learnerId, slug });
    }
    await recordAudit(transaction, {
      actorId,
      action: "grade.withdraw",
      subject: grade.entry_id!,
      detail: { cohort: cohortId, exercise: slug, from: `${state} ${score}`, to: "none" },
    });
    return true;
  });
}

function selectRosterGrades(db: Database, cohortId: string) {
  return db.selectFrom("roster")
    .innerJoin("overrides", "overrides.entry_id", "roster.id")
    .where("roster.cohort_id", "=", cohortId)
    .where("roster.learner_id", "is", null);
}

/** Lets a member's manual grades and extensions stay with their roster entry, as part of a transaction. */
export async function leaveGradesToEntry(
  transaction: Database,
  { cohortId, learnerId }: MemberKey,
): Promise<void> {
  const entry = await transaction.selectFrom("roster").where("cohort_id", "=", cohortId)
    .where("learner_id", "=", learnerId).select("id").executeTakeFirst();
  if (entry === undefined) return;
  await leaveExtensionsToEntry(transaction, cohortId, { entryId: entry.id, learnerId });
  await transaction.updateTable("overrides").set({ entry_id: entry.id })
    .where("learner_id", "=", learnerId)
    .where("cohort_id", "=", cohortId)
    .where("withdrawn_at", "is", null)
    .execute();
}

/** Leaves a merged entry one grade for each exercise, the newest, as part of a transaction. */
export async function removeReplacedRosterGrades(
  transaction: Database,
  entryId: string,
): Promise<void> {
  const grades = await transaction.selectFrom("overrides").where("entry_id", "=", entryId)
    .orderBy("id", "desc").select(["id", "slug"]).execute();
  const ids = [...Map.groupBy(grades, ({ slug }) => slug).values()]
    .flatMap(([, ...replaced]) => replaced.map(({ id }) => id));
  if (ids.length === 0) return;
  await transaction.deleteFrom("overrides").where("id", "in", ids).where("learner_id", "is", null)
    .execute();
  // The others stay with their accounts.
  await transaction.updateTable("overrides").set({ entry_id: null }).where("id", "in", ids)
    .execute();
}

/** Gives members the manual grades of the entries that they have claimed, as part of a transaction. */
export async function transferRosterGrades(transaction: Database, cohortId: string): Promise<void> {
  const grades = await transaction.selectFrom("roster")
    .innerJoin("overrides", "overrides.entry_id", "roster.id")
    .where("roster.cohort_id", "=", cohortId)
    .where("roster.learner_id", "is not", null)
    .whereRef("overrides.learner_id", "is distinct from", "roster.learner_id")
    .select(["overrides.id", "overrides.learner_id as holderId", "roster.learner_id as memberId"])
    .execute();
  for (const { id, memberId } of grades) {
    await transaction.updateTable("overrides").set({ learner_id: memberId })
      .where("id", "=", id).execute();
  }
  const learnerIds = grades.flatMap(({ holderId, memberId }) => [holderId ?? memberId!, memberId!]);
  for (const learnerId of new Set(learnerIds)) {
    await withdrawReplacedManualGrades(transaction, { cohortId, learnerId }, learnerId);
    await refreshStandings(transaction, { cohortId, learnerId });
  }
}
