/**
 * The results that a cohort keeps for itself, without their programs. They outlast a deleted account,
 * and keep later changes of a submission out of an archived cohort. They hold the grader's score, so
 * a later extension or due time still applies.
 */
import { type RawBuilder, sql } from "kysely";
import type { Outcome } from "@/lib/verdict_change.ts";
import type { Database } from "@/server/db/schema.ts";
import type { MemberKey } from "../roster/members.ts";
import { selectCountedWork } from "./uncounted_submissions.ts";

/**
 * Copies the results of a member's graded submissions that count in a cohort, as part of a
 * transaction. An earlier copy stays as it is.
 *
 * @param submissionId the only submission to copy, even with a grader error.
 *   Default: all without one.
 */
export async function keepAttempts(
  transaction: Database,
  member: MemberKey,
  submissionId?: string,
): Promise<void> {
  const attempts = selectCountedWork(transaction, member)
    .innerJoin("verdicts", "verdicts.submission_id", "submissions.id")
    .where((each) =>
      submissionId === undefined
        ? each("verdict", "<>", "our fault")
        : each("id", "=", submissionId)
    )
    .select(["id", sql.val(member.cohortId).as("cohort_id"), "learner_id", "slug", "language"])
    .select(["submissions.created_at", "verdict", "score"]);
  await transaction.insertInto("kept_attempts")
    .columns([
      "id",
      "cohort_id",
      "learner_id",
      "slug",
      "language",
      "created_at",
      "verdict",
      "score",
    ])
    .expression(attempts)
    .onConflict((conflict) => conflict.doNothing())
    .execute();
}

/** Returns SQL for a column of a row of `verdicts`, or for the value that a cohort has kept instead. */
export function selectClassResult<Column extends keyof Outcome>(
  cohortId: string | null,
  column: Column,
  table: string = "verdicts",
): RawBuilder<Outcome[Column]> {
  return sql`coalesce((select ${sql.ref(`kept.${column}`)} from kept_attempts as kept
    where kept.cohort_id = ${cohortId} and kept.id = ${sql.ref(`${table}.submission_id`)}),
    ${sql.ref(`${table}.${column}`)})`;
}

/** Selects kept attempts with the fields of a `GradedAttempt`, oldest first. */
export function selectKeptAttempts(db: Database, cohortId: string) {
  return db.selectFrom("kept_attempts").where("cohort_id", "=", cohortId).orderBy("id")
    .select(["id", "slug", "language", "created_at as createdAt", "verdict", "score"]);
}
