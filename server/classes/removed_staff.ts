/** Keeps removed staff out of a cohort until an instructor adds them again. */
import type { Database, RemovedStaffTable } from "@/server/db/schema.ts";
import { revokeInvitations } from "./staff_invitations.ts";

export interface StaffChange {
  readonly cohortId: string;
  readonly learnerId: string;
  readonly actorId: string;
}

/** Records a removal, and revokes the invitations that the person could use with another account. */
export async function storeStaffRemoval(
  transaction: Database,
  { cohortId: cohort_id, learnerId: learner_id, actorId }: StaffChange,
  role: RemovedStaffTable["role"],
): Promise<void> {
  const known = role === "instructor" ? { cohort_id } : { cohort_id, was_shared: 1 } as const;
  await revokeInvitations(transaction, known, actorId);
  // An instructor who leaves may have been the only one, so their platform can bring them back.
  if (learner_id === actorId) return;
  await transaction.insertInto("removed_staff").values({ cohort_id, learner_id, role })
    .onConflict((conflict) => conflict.doNothing()).execute();
}

export async function isRemovedStaff(
  db: Database,
  cohortId: string,
  learnerId: string,
): Promise<boolean> {
  const row = await db.selectFrom("removed_staff").where("cohort_id", "=", cohortId)
    .where("learner_id", "=", learnerId).select("role").executeTakeFirst();
  return row !== undefined;
}

export const REMOVED_STAFF_MESSAGE =
  "You were removed from the staff of this class. One of its instructors can add you again in the " +
  "class's settings.";
