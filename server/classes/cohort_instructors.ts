import type { Database } from "@/server/db/schema.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { isAtLeast, type Role } from "../roles.ts";
import type { StoredCohort } from "./cohorts.ts";
import { sortByName } from "@/server/people/compare_names.ts";
import { type StaffChange, storeStaffRemoval } from "./removed_staff.ts";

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

/** A person whom an instructor can add to a cohort's staff, and the role that they would get. */
export interface PossibleStaffMember extends StaffMember {
  readonly kind: "instructor" | "assistant";
  readonly wasRemoved: boolean;
}

/** Lists instructors, owners, the assistants whom an owner appointed, and a cohort's removed staff. */
export async function listPossibleStaff(
  db: Database,
  cohortId: string,
): Promise<PossibleStaffMember[]> {
  const selectIds = (table: "cohort_instructors" | "cohort_assistants") =>
    db.selectFrom(table).where("cohort_id", "=", cohortId).select("learner_id");
  const rows = await db.selectFrom("learners")
    .leftJoin(
      "removed_staff as removed",
      (join) => join.onRef("removed.learner_id", "=", "id").on("removed.cohort_id", "=", cohortId),
    )
    .where("id", "not in", selectIds("cohort_instructors"))
    .where((each) =>
      each.or([
        each("learners.role", "in", ["instructor", "owner"]),
        each("learners.role", "=", "assistant").and("site_role", "is", null)
          .and("id", "not in", selectIds("cohort_assistants")),
        each("removed.role", "is not", null),
      ])
    )
    .orderBy("id").select(["id", "name", "learners.role", "removed.role as formerRole"]).execute();
  return sortByName(rows).map(({ formerRole, ...person }) => {
    const teaches = formerRole !== "assistant" && isAtLeast(person.role, "instructor");
    return {
      ...person,
      kind: teaches ? "instructor" : "assistant",
      wasRemoved: formerRole !== null,
    };
  });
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

/** Returns whether a learner is in some cohort, and only in those of this instructor. */
export async function isOnlyInCohortsOf(
  db: Database,
  learnerId: string,
  instructorId: string,
): Promise<boolean> {
  const rows = await db.selectFrom("memberships").where("memberships.learner_id", "=", learnerId)
    .leftJoin(
      "cohort_instructors as taught",
      (join) =>
        join.onRef("taught.cohort_id", "=", "memberships.cohort_id")
          .on("taught.learner_id", "=", instructorId),
    )
    .select("taught.cohort_id").execute();
  return rows.length > 0 && rows.every(({ cohort_id }) => cohort_id !== null);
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

/** Adds an instructor to a cohort. Returns false if they cannot be one, or are one already. */
export async function addCohortInstructor(
  db: Database,
  change: StaffChange,
): Promise<boolean> {
  const { cohortId, learnerId, actorId } = change;
  return await inTransaction(db, async (transaction) => {
    const candidates = await listPossibleStaff(transaction, cohortId);
    if (!candidates.some(({ id, kind }) => id === learnerId && kind === "instructor")) return false;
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
    await storeStaffRemoval(transaction, change, "instructor");
    const detail = { cohort: cohortId, removed: true };
    const entry = { actorId, action: "cohort.instructor", subject: learnerId, detail } as const;
    await recordAudit(transaction, entry);
    return true;
  });
}
