/** Links that make people assistants of a cohort. A cohort has at most one at a time. */
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";

export const INVITATION_DAYS = 14;

export interface Invitation {
  readonly code: string;
  readonly expiresAt: string;
  readonly cohortId: string;
  readonly cohortName: string;
}

/** Finds an invitation, unless it has expired or its cohort is archived. */
export async function findInvitation(
  db: Database,
  column: "code" | "cohort_id",
  value: string,
): Promise<Invitation | undefined> {
  return await db.selectFrom("staff_invitations")
    .innerJoin("cohorts", "cohorts.id", "staff_invitations.cohort_id")
    .where(column, "=", value)
    .where("expires_at", ">", new Date().toISOString())
    .where("archived_at", "is", null)
    .select(["code", "expires_at as expiresAt", "cohort_id as cohortId", "name as cohortName"])
    .executeTakeFirst();
}

/** Creates an invitation. One that still works stays, since a colleague may have sent it. */
export async function createInvitation(
  db: Database,
  cohortId: string,
  actorId: string,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    if (await findInvitation(transaction, "cohort_id", cohortId) !== undefined) return;
    const link = {
      code: crypto.getRandomValues(new Uint8Array(18)).toBase64({ alphabet: "base64url" }),
      expires_at: new Date(Date.now() + INVITATION_DAYS * 24 * 3_600_000).toISOString(),
    };
    await transaction.insertInto("staff_invitations").values({ cohort_id: cohortId, ...link })
      .onConflict((conflict) => conflict.column("cohort_id").doUpdateSet(link)).execute();
    await recordAudit(transaction, { actorId, action: "invitation.make", subject: cohortId });
  });
}

export async function revokeInvitation(
  db: Database,
  cohortId: string,
  actorId: string,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    const { numDeletedRows } = await transaction.deleteFrom("staff_invitations")
      .where("cohort_id", "=", cohortId).executeTakeFirst();
    if (numDeletedRows === 0n) return;
    await recordAudit(transaction, { actorId, action: "invitation.revoke", subject: cohortId });
  });
}
