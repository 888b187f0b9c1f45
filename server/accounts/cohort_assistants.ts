/** Adds and removes a cohort's assistants, with the role that their accounts need. */
import { HttpError } from "fresh";
import { recordAudit } from "@/server/audit/audit.ts";
import {
  addCohortInstructor,
  listCohortInstructors,
  listPossibleStaff,
} from "@/server/classes/cohort_instructors.ts";
import {
  isRemovedStaff,
  REMOVED_STAFF_MESSAGE,
  type StaffChange,
  storeStaffRemoval,
} from "@/server/classes/removed_staff.ts";
import { listPeople } from "@/server/classes/roster/list_people.ts";
import { isMember } from "@/server/classes/roster/members.ts";
import { type Invitation, listInvitations } from "@/server/classes/staff_invitations.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { normalizeEmail } from "@/server/learners/email_address.ts";
import { notifyLearners } from "@/server/notifications/notifications.ts";
import type { Role } from "../roles.ts";
import { lowerCohortRole, raiseCohortRole } from "./account_queries.ts";
import { findPasswordOfLearner } from "./credentials.ts";

/**
 * Returns the invitation with this code, for a person who may accept it.
 *
 * @param email the address for a new account. Default: that of the person's account.
 * @throws HttpError 404 if the link does not work, and 403 for a student of the cohort, or
 * somebody who was removed from its staff.
 */
export async function loadInvitation(
  db: Database,
  code: string,
  learnerId: string,
  email?: string,
): Promise<Invitation> {
  const [invitation] = await listInvitations(db, "code", code);
  if (invitation === undefined) {
    throw new HttpError(
      404,
      "This link is incomplete, has expired or has been used. Ask the instructor for a new one.",
    );
  }
  const { cohortId, cohortName } = invitation;
  if (await isRemovedStaff(db, cohortId, learnerId)) {
    throw new HttpError(403, REMOVED_STAFF_MESSAGE);
  }
  const address = email ?? (await findPasswordOfLearner(db, learnerId))?.email;
  if (
    await isMember(db, cohortId, learnerId) ||
    (address && await isStudentAddress(db, cohortId, address))
  ) {
    throw new HttpError(
      403,
      `You are listed as a student of ${cohortName}, so you cannot be its assistant. ` +
        "If you do not study there, ask the instructor to remove you from the list first.",
    );
  }
  return invitation;
}

async function isStudentAddress(db: Database, cohortId: string, address: string): Promise<boolean> {
  const addresses = (await listPeople(db, cohortId)).flatMap((
    { email, member },
  ) => [email, member?.email]);
  return addresses.some((each) => each && normalizeEmail(each) === normalizeEmail(address));
}

/** Uses up an invitation, and returns the highest role of the person. A new one ends their sessions. */
export async function acceptInvitation(
  db: Database,
  code: string,
  learnerId: string,
): Promise<Role> {
  return await inTransaction(db, async (transaction) => {
    const { cohortId, cohortName } = await loadInvitation(transaction, code, learnerId);
    await transaction.deleteFrom("staff_invitations").where("code", "=", code).execute();
    const instructors = await listCohortInstructors(transaction, cohortId);
    await notifyLearners(transaction, instructors.map(({ id }) => id), {
      kind: "staff",
      cohortId,
      slug: null,
      path: `/teach/cohorts/${cohortId}/settings`,
      text: "An assistant has accepted an invitation",
    });
    return await addAssistant(
      transaction,
      { cohortId, learnerId, actorId: learnerId },
      `Invited to ${cohortName}`,
    );
  });
}

async function addAssistant(
  transaction: Database,
  { cohortId, learnerId, actorId }: StaffChange,
  reason: string,
): Promise<Role> {
  const added_at = new Date().toISOString();
  await transaction.insertInto("cohort_assistants")
    .values({ cohort_id: cohortId, learner_id: learnerId, added_at, is_invited: 1 })
    .onConflict((conflict) => conflict.doNothing()).execute();
  const entry = { actorId, subject: learnerId, detail: { cohort: cohortId } };
  await recordAudit(transaction, { ...entry, action: "assistant.add" });
  return await raiseCohortRole(transaction, learnerId, "assistant", reason);
}

/**
 * Adds a colleague to a cohort's staff, or readmits a removed one.
 *
 * @returns false if `listPossibleStaff` does not offer the person.
 */
export async function addStaffMember(db: Database, change: StaffChange): Promise<boolean> {
  const { cohortId, learnerId } = change;
  return await inTransaction(db, async (transaction) => {
    const person = (await listPossibleStaff(transaction, cohortId)).find(({ id }) =>
      id === learnerId
    );
    if (person === undefined) return false;
    await transaction.deleteFrom("removed_staff")
      .where("cohort_id", "=", cohortId).where("learner_id", "=", learnerId).execute();
    if (person.kind === "instructor") await addCohortInstructor(transaction, change);
    else await addAssistant(transaction, change, "Added by an instructor");
    return true;
  });
}

/** Removes an assistant, until an instructor adds them again. */
export async function removeAssistant(db: Database, change: StaffChange): Promise<void> {
  const { cohortId, learnerId, actorId } = change;
  await inTransaction(db, async (transaction) => {
    const { numDeletedRows } = await transaction.deleteFrom("cohort_assistants")
      .where("cohort_id", "=", cohortId).where("learner_id", "=", learnerId).executeTakeFirst();
    if (numDeletedRows === 0n) return;
    await lowerCohortRole(transaction, learnerId);
    await storeStaffRemoval(transaction, change, "assistant");
    const entry = { actorId, subject: learnerId, detail: { cohort: cohortId } };
    await recordAudit(transaction, { ...entry, action: "assistant.remove" });
  });
}
