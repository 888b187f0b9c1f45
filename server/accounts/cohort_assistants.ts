/** Adds and removes a cohort's assistants, with the role that their accounts need. */
import { HttpError } from "fresh";
import { recordAudit } from "@/server/audit/audit.ts";
import type { StaffChange } from "@/server/classes/cohort_instructors.ts";
import { listPeople } from "@/server/classes/roster/list_people.ts";
import { isMember } from "@/server/classes/roster/members.ts";
import {
  findInvitation,
  type Invitation,
  revokeInvitation,
} from "@/server/classes/staff_invitations.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { normalizeEmail } from "@/server/learners/email_address.ts";
import type { Role } from "../roles.ts";
import { lowerCohortRole, raiseCohortRole } from "./account_queries.ts";
import { findPasswordOfLearner } from "./credentials.ts";

/**
 * Returns the invitation with this code, for a person who may accept it.
 *
 * @param email the address for a new account. Default: that of the person's account.
 * @throws HttpError 404 if the link does not work, and 403 for a student of the cohort.
 */
export async function loadInvitation(
  db: Database,
  code: string,
  learnerId: string,
  email?: string,
): Promise<Invitation> {
  const invitation = await findInvitation(db, "code", code);
  if (invitation === undefined) {
    throw new HttpError(
      404,
      "This link is incomplete or no longer works. Ask the instructor for a new one.",
    );
  }
  const { cohortId, cohortName } = invitation;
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

/** Makes a person an assistant, and returns their highest role. A new role ends their sessions. */
export async function acceptInvitation(
  db: Database,
  code: string,
  learnerId: string,
): Promise<Role> {
  return await inTransaction(db, async (transaction) => {
    const { cohortId, cohortName } = await loadInvitation(transaction, code, learnerId);
    const { numInsertedOrUpdatedRows } = await transaction.insertInto("cohort_assistants")
      .values({
        cohort_id: cohortId,
        learner_id: learnerId,
        added_at: new Date().toISOString(),
        is_invited: 1,
      })
      .onConflict((conflict) => conflict.doNothing()).executeTakeFirst();
    if (numInsertedOrUpdatedRows === 1n) {
      const entry = { actorId: learnerId, subject: learnerId, detail: { cohort: cohortId } };
      await recordAudit(transaction, { ...entry, action: "assistant.add" });
    }
    return await raiseCohortRole(transaction, learnerId, "assistant", `Invited to ${cohortName}`);
  });
}

/** Removes an assistant, and revokes the invitation with which they could return. */
export async function removeAssistant(db: Database, change: StaffChange): Promise<void> {
  const { cohortId, learnerId, actorId } = change;
  await inTransaction(db, async (transaction) => {
    const { numDeletedRows } = await transaction.deleteFrom("cohort_assistants")
      .where("cohort_id", "=", cohortId).where("learner_id", "=", learnerId).executeTakeFirst();
    if (numDeletedRows === 0n) return;
    await lowerCohortRole(transaction, learnerId);
    await revokeInvitation(transaction, cohortId, actorId);
    const entry = { actorId, subject: learnerId, detail: { cohort: cohortId } };
    await recordAudit(transaction, { ...entry, action: "assistant.remove" });
  });
}
