import type { Database } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Role } from "../roles.ts";
import type { StoredCohort } from "./cohorts.ts";
import { sortByName } from "@/server/people/compare_names.ts";
import { revokeInvitation } from "./staff_invitations.ts";

export interface StaffMember {
  readonly id: string;
  readonly name: string;
  readonly role: Role;
}

/** An instructor of a cohort. */
export interface CohortInstructor extends StaffMember {
  readonly addedAt: string;
}

export async function listCohortInstructors(
  db: Database,
  cohortId: string,
): Promise<CohortInstructor[]> {
  const instructors = await db.selectFrom("cohort_instructors")
    .innerJoin("learners", "learners.id", "cohort_instructors.learner_id")
    .where("cohort_id", "=", cohortId)
    .orderBy("learners.id")
    .select(["learners.id", "learners.name", "learners.role", "added_at as addedAt"])
    .execute();
  return sortByName(instructors);
}

/** Lists staff who could be added as instructors of a cohort. */
export async function listPossibleInstructors(
  db: Database,
  cohortId: string,
): Promise<StaffMember[]> {
  const staff = await db.selectFrom("learners")
    .where("role", "in", ["instructor", "owner"])
    .where(
      "id",
      "not in",
      (each) =>
        each.selectFrom("cohort_instructors").where("cohort_id", "=", cohortId).select(
          "learner_id",
        ),
    )
    .orderBy("id")
    .select(["id", "name", "role"])
    .execute();
  return sortByName(staff);
}

export async function isCohortInstructor(
  db: Database,
  cohortId: string,
  learnerId: string,
): Promise<boolean> {
  const row = await db.selectFrom("cohort_instructors")
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "=", learnerId)
    .select("added_at")
    .executeTakeFirst();
  return row !== undefined;
}

/** Returns whether a learner is in a cohort of this instructor. */
export async function isInCohortOfInstructor(
  db: Database,
  learnerId: string,
  instructorId: string,
): Promise<boolean> {
  const row = await db.selectFrom("memberships")
    .innerJoin("cohort_instructors", "cohort_instructors.cohort_id", "memberships.cohort_id")
    .where("memberships.learner_id", "=", learnerId)
    .where("cohort_instructors.learner_id", "=", instructorId)
    .select("memberships.cohort_id")
    .executeTakeFirst();
  return row !== undefined;
}

/** Returns those of the given cohorts that have this instructor. */
export async function filterCohortsOfInstructor(
  db: Database,
  cohorts: readonly StoredCohort[],
  learnerId: string,
): Promise<StoredCohort[]> {
  const rows = await db.selectFrom("cohort_instructors")
    .where("learner_id", "=", learnerId)
    .select("cohort_id")
    .execute();
  const cohortIds = new Set(rows.map(({ cohort_id }) => cohort_id));
  return cohorts.filter(({ id }) => cohortIds.has(id));
}

export interface StaffChange {
  readonly cohortId: string;
  readonly learnerId: string;
  readonly actorId: string;
}

/** Adds an instructor to a cohort. Returns false if they cannot be one, or are one already. */
export async function addCohortInstructor(
  db: Database,
  change: StaffChange,
): Promise<boolean> {
  const { cohortId, learnerId, actorId } = change;
  return await inTransaction(db, async (transaction) => {
    const candidates = await listPossibleInstructors(transaction, cohortId);
    if (!candidates.some(({ id }) => id === learnerId)) return false;
    await storeInstructor(transaction, cohortId, learnerId);
    const detail = { cohort: cohortId };
    const entry = { actorId, action: "cohort.instructor", subject: learnerId, detail } as const;
    await recordAudit(transaction, entry);
    return true;
  });
}

/**
 * Makes a person an instructor of a cohort, as part of a transaction. Does nothing if the site has
 * no learner with this id.
 */
export async function storeInstructor(
  transaction: Database,
  cohortId: string,
  learnerId: string,
): Promise<void> {
  await transaction.insertInto("cohort_instructors")
    .columns(["cohort_id", "learner_id", "added_at"])
    .expression(
      transaction.selectFrom("learners").where("id", "=", learnerId)
        .select((each) => [
          each.val(cohortId).as("cohort_id"),
          "id as learner_id",
          each.val(new Date().toISOString()).as("added_at"),
        ]),
    )
    .execute();
}

/** Removes an instructor from a cohort. Returns false if they were not one. */
export async function removeCohortInstructor(
  db: Database,
  change: StaffChange,
): Promise<boolean> {
  const { cohortId, learnerId, actorId } = change;
  return await inTransaction(db, async (transaction) => {
    const { numDeletedRows } = await transaction.deleteFrom("cohort_instructors")
      .where("cohort_id", "=", cohortId)
      .where("learner_id", "=", learnerId)
      .executeTakeFirst();
    if (numDeletedRows === 0n) return false;
    // They could return with the link.
    await revokeInvitation(transaction, cohortId, actorId);
    const detail = { cohort: cohortId, removed: true };
    const entry = { actorId, action: "cohort.instructor", subject: learnerId, detail } as const;
    await recordAudit(transaction, entry);
    return true;
  });
}
