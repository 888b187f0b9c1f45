import type { Database } from "@/server/db/schema.ts";

/** A token or shared link that a staff member revoked. */
export interface Revocation {
  /** A token's name, or a shared link's address. */
  readonly name: string;
  readonly reason: string;
  /** Staff member who revoked it; null if their account is gone. */
  readonly by: string | null;
  /** ISO 8601, UTC. */
  readonly at: string;
}

/** Maximum number of revocations shown. */
const REVOCATIONS_MAX = 20;

/**
 * Returns the learner's tokens or shared links that staff revoked, newest first, with the reason
 * from the audit log.
 */
export async function listRevocations(
  db: Database,
  learnerId: string,
  action: "token.revoke" | "share.revoke",
): Promise<Revocation[]> {
  const rows = await db.selectFrom("audit")
    .leftJoin("learners as actor", "actor.id", "audit.actor_id")
    .where("audit.subject", "=", learnerId)
    .where("audit.action", "=", action)
    .where("audit.actor_id", "<>", learnerId)
    .orderBy("audit.id", "desc")
    .limit(REVOCATIONS_MAX)
    .select(["audit.detail", "audit.created_at as at", "actor.name as by"])
    .execute();
  return rows.map(({ detail, at, by }) => {
    const { name, link, reason } = JSON.parse(detail) as Record<string, string | undefined>;
    return { name: name ?? link ?? "", reason: reason ?? "", by, at };
  });
}
