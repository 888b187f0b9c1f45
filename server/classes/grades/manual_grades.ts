import { newId } from "../../new_id.ts";
import { refreshStandings } from "./standings.ts";
import { hasExcuse } from "../due_times/excuses.ts";
import { notifyLearners } from "@/server/notifications/notifications.ts";
import type { Database, ManualGradeTable } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { authorName } from "@/server/people/author_names.ts";

/** Identifies a manual grade. */
export interface ManualGradeKey {
  readonly cohortId: string;
  readonly learnerId: string;
  readonly slug: string;
}

export interface NewManualGrade {
  readonly state: "passed" | "failed";
  /** Score from 0 to 100. */
  readonly score: number;
  readonly reason: string;
  readonly actorId: string;
}

/** Sets a manual grade, which replaces the grader's score until it is withdrawn. */
export async function setManualGrade(
  db: Database,
  key: ManualGradeKey,
  grade: NewManualGrade,
): Promise<void> {
  const { cohortId, learnerId, slug } = key;
  const { state, score, reason, actorId } = grade;
  await inTransaction(db, async (transaction) => {
    const previousGrade = await describeGrade(transaction, key);
    await endManualGrades(transaction, key);
    await transaction.insertInto("overrides")
      .values({
        id: newId(),
        cohort_id: cohortId,
        learner_id: learnerId,
        slug,
        state,
        score,
        reason,
        author_id: actorId,
        created_at: new Date().toISOString(),
        withdrawn_at: null,
      })
      .execute();
    await refreshStandings(transaction, key);
    await notifyOfGrade(transaction, key, `Grade set by hand: ${state}, ${score} of 100`);
    await recordAudit(transaction, {
      actorId,
      action: "grade.override",
      subject: learnerId,
      detail: {
        cohort: cohortId,
        exercise: slug,
        from: previousGrade,
        to: `${state} ${score}`,
        reason,
      },
    });
  });
}

/**
 * Withdraws a manual grade and restores the grader's score. The grade and its reason stay in the
 * history.
 */
export async function withdrawManualGrade(
  db: Database,
  key: ManualGradeKey,
  actorId: string,
): Promise<void> {
  await inTransaction(db, (transaction) => storeWithdrawal(transaction, key, actorId));
}

/**
 * Leaves a learner one manual grade for each exercise, the newest, as part of a transaction. Call it
 * after they got the grades of another account or of a roster entry.
 */
export async function withdrawReplacedManualGrades(
  transaction: Database,
  { cohortId, learnerId }: Omit<ManualGradeKey, "slug">,
  actorId: string,
): Promise<void> {
  const grades = await transaction.selectFrom("overrides")
    .where("learner_id", "=", learnerId)
    .where("cohort_id", "=", cohortId)
    .where("withdrawn_at", "is", null)
    .orderBy("id", "desc")
    .select(["id", "slug", "state", "score"])
    .execute();
  for (const [slug, [newest, ...replaced]] of Map.groupBy(grades, (each) => each.slug)) {
    for (const grade of replaced) {
      await transaction.updateTable("overrides").set(createWithdrawal()).where("id", "=", grade.id)
        .execute();
      const [from, to] = [grade, newest].map(({ state, score }) => `${state} ${score}`);
      const reason = "The same person has a newer grade set by hand";
      await recordAudit(transaction, {
        actorId,
        action: "grade.withdraw",
        subject: learnerId,
        detail: { cohort: cohortId, exercise: slug, from, to, reason },
      });
    }
  }
}

/** Returns the values of a grade that is withdrawn now. */
export function createWithdrawal(): Pick<ManualGradeTable, "withdrawn_at" | "entry_id"> {
  return { withdrawn_at: new Date().toISOString(), entry_id: null };
}

async function storeWithdrawal(db: Database, key: ManualGradeKey, actorId: string): Promise<void> {
  const previousGrade = await describeGrade(db, key);
  if (await endManualGrades(db, key) === 0) return;
  await refreshStandings(db, key);
  const newGrade = await describeGrade(db, key);
  await notifyOfGrade(db, key, "The grader's score counts again");
  await recordAudit(db, {
    actorId,
    action: "grade.withdraw",
    subject: key.learnerId,
    detail: { cohort: key.cohortId, exercise: key.slug, from: previousGrade, to: newGrade },
  });
}

async function notifyOfGrade(db: Database, key: ManualGradeKey, text: string): Promise<void> {
  const { cohortId, learnerId, slug } = key;
  const path = `/exercises/${slug}`;
  await notifyLearners(db, [learnerId], { kind: "grade", cohortId, slug, path, text });
}

async function endManualGrades(
  db: Database,
  { cohortId, learnerId, slug }: ManualGradeKey,
): Promise<number> {
  const { numUpdatedRows } = await db.updateTable("overrides")
    .set(createWithdrawal())
    .where("learner_id", "=", learnerId)
    .where("slug", "=", slug)
    .where("cohort_id", "=", cohortId)
    .where("withdrawn_at", "is", null)
    .executeTakeFirst();
  return Number(numUpdatedRows);
}

async function describeGrade(
  db: Database,
  { cohortId, learnerId, slug }: ManualGradeKey,
): Promise<string> {
  const standing = await db.selectFrom("standings")
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "=", learnerId)
    .where("slug", "=", slug)
    .select(["state", "score"])
    .executeTakeFirst();
  return standing === undefined ? "none" : `${standing.state} ${standing.score}`;
}

export type StoredManualGrade = ManualGradeTable & { readonly author: string | null };

/** Lists a learner's manual grades in a cohort, newest first, including withdrawn ones. */
export async function listManualGrades(
  db: Database,
  key: ManualGradeKey,
): Promise<StoredManualGrade[]> {
  return await selectManualGrades(db)
    .where("overrides.learner_id", "=", key.learnerId)
    .where("overrides.slug", "=", key.slug)
    .where("overrides.cohort_id", "=", key.cohortId)
    .orderBy("overrides.id", "desc")
    .execute();
}

/** Lists the manual grades that count for a learner, with the names of their cohorts. */
export async function listActiveManualGrades(
  db: Database,
  learnerId: string,
): Promise<(ManualGradeTable & { cohort: string })[]> {
  return await db.selectFrom("overrides")
    .innerJoin("cohorts", "cohorts.id", "overrides.cohort_id")
    .innerJoin(
      "memberships",
      (join) =>
        join.onRef("memberships.cohort_id", "=", "overrides.cohort_id")
          .onRef("memberships.learner_id", "=", "overrides.learner_id"),
    )
    .where("overrides.learner_id", "=", learnerId)
    .where("overrides.withdrawn_at", "is", null)
    .where(({ not }) => not(hasExcuse("overrides")))
    .orderBy("overrides.id")
    .selectAll("overrides")
    .select("cohorts.name as cohort")
    .execute();
}

function selectManualGrades(db: Database) {
  return db.selectFrom("overrides")
    .selectAll("overrides")
    .select(authorName("overrides.author_id").as("author"));
}
