import { sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";

/** Condition on a row of `memberships`: the member is staff of the cohort, or an owner. */
export const HAS_STAFF_ROLE = createStaffCondition(
  sql.ref("memberships.cohort_id"),
  sql.ref("memberships.learner_id"),
);

/**
 * Condition on a row of `memberships`: the member joined the staff, and is left out of the roster,
 * the matrix and all grades. In an archived cohort, a later change of role makes no difference.
 */
export const IS_STAFF_MEMBER = sql<boolean>`(memberships.stays_student = -1
  or memberships.stays_student = 0 and ${HAS_STAFF_ROLE})`;

/** Selects the ids of those members of a cohort who are its staff, or owners. */
export function selectStaffMemberIds(db: Database, cohortId: string) {
  return db.selectFrom("memberships").where("memberships.cohort_id", "=", cohortId)
    .where(IS_STAFF_MEMBER).select("memberships.learner_id");
}

/** Returns whether a person is staff of a cohort, or an owner. */
export async function isStaffOfCohort(
  db: Database,
  cohortId: string,
  learnerId: string,
): Promise<boolean> {
  const row = await db.selectFrom("cohorts").where("id", "=", cohortId)
    .where(createStaffCondition(cohortId, learnerId)).select("id").executeTakeFirst();
  return row !== undefined;
}

function createStaffCondition(cohortId: unknown, learnerId: unknown) {
  const isListedIn = (table: string) => sql`exists (select 1 from ${sql.table(table)} as staff
      where staff.cohort_id = ${cohortId} and staff.learner_id = ${learnerId})`;
  return sql<boolean>`(${isListedIn("cohort_instructors")} or ${isListedIn("cohort_assistants")}
    or (select role from learners as person where person.id = ${learnerId}) = 'owner')`;
}
