/** Links that each make one person an assistant of a cohort. */
import { HttpError } from "fresh";
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";

export const INVITATION_DAYS = 14;
const OPEN_INVITATIONS_MAX = 100;

export interface Invitation {
  readonly code: string;
  readonly expiresAt: string;
  readonly cohortId: string;
  readonly cohortName: string;
}

/** Lists unused invitations, oldest first, unless they have expired or their cohort is archived. */
export async function listInvitations(
  db: Database,
  column: "code" | "cohort_id",
  value: string,
): Promise<Invitation[]> {
  return await db.selectFrom("staff_invitations")
    .innerJoin("cohorts", "cohorts.id", "staff_invitations.cohort_id")
    .where(column, "=", value)
    .where("expires_at", ">", new Date().toISOString())
    .where("archived_at", "is", null)
    .orderBy("expires_at").orderBy("code")
    .select(["code", "expires_at as expiresAt", "cohort_id as cohortId", "name as cohortName"])
    .execute();
}

/** @throws HttpError 422 if the cohort has too many unused invitations. */
export async function createInvitation(
  db: Database,
  cohortId: string,
  actorId: string,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    const { length } = await listInvitations(transaction, "cohort_id", cohortId);
    if (length >= OPEN_INVITATIONS_MAX) {
      const message = `A class can have at most ${OPEN_INVITATIONS_MAX} unused invitations. ` +
        "Use or revoke one first.";
      throw new HttpError(422, message);
    }
    await transaction.insertInto("staff_invitations").values({
      cohort_id: cohortId,
      code: crypto.getRandomValues(new Uint8Array(18)).toBase64({ alphabet: "base64url" }),
      expires_at: new Date(Date.now() + INVITATION_DAYS * 24 * 3_600_000).toISOString(),
    }).execute();
    await recordAudit(transaction, { actorId, action: "invitation.make", subject: cohortId });
  });
}

/** Revokes those of a cohort's invitations that match. */
export async function revokeInvitations(
  db: Database,
  filter: { readonly cohort_id: string; readonly code?: string; readonly was_shared?: 1 },
  actorId: string,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    const { numDeletedRows } = await transaction.deleteFrom("staff_invitations")
      .where((each) => each.and(filter)).executeTakeFirst();
    if (numDeletedRows === 0n) return;
    const subject = filter.cohort_id;
    await recordAudit(transaction, { actorId, action: "invitation.revoke", subject });
  });
}

/** Revokes the invitations that a person can read, as an instructor of their cohorts. */
export async function revokeInvitationsKnownTo(
  db: Database,
  instructorId: string,
  actorId: string,
): Promise<void> {
  const cohorts = await db.selectFrom("cohort_instructors").where("learner_id", "=", instructorId)
    .select("cohort_id").execute();
  for (const cohort of cohorts) await revokeInvitations(db, cohort, actorId);
}
