import type { Database, LearnerTable, SessionTable } from "@/server/db/schema.ts";
import type { StoredLearner } from "@/server/learners/learners.ts";

/**
 * Stores a session. Deletes expired sessions, and the learner's least recently used ones if there
 * are more than `max`.
 */
export async function insertSession(
  db: Database,
  session: SessionTable,
  max: number,
): Promise<void> {
  await db.deleteFrom("sessions").where("expires_at", "<", session.created_at).execute();
  await db.insertInto("sessions").values(session).execute();
  const sessionsAboveLimit = await db.selectFrom("sessions")
    .where("learner_id", "=", session.learner_id)
    .where("id_hash", "<>", session.id_hash)
    .orderBy("used_at", "desc")
    .orderBy("id_hash")
    .limit(max).offset(max - 1)
    .select("id_hash")
    .execute();
  for (const { id_hash } of sessionsAboveLimit) await deleteSession(db, id_hash);
}

export type StoredSession =
  & StoredLearner
  & Pick<LearnerTable, "site_role">
  & Pick<SessionTable, "used_at" | "expires_at" | "token_hash" | "means">;

/** Finds a session and its owner. */
export async function findSession(
  db: Database,
  idHash: string,
): Promise<StoredSession | undefined> {
  return await db.selectFrom("sessions")
    .innerJoin("learners", "learners.id", "sessions.learner_id")
    .where("sessions.id_hash", "=", idHash)
    .select(["learners.id", "learners.name", "learners.role", "learners.account_since"])
    .select("learners.site_role")
    .select(["sessions.used_at", "sessions.expires_at", "sessions.token_hash", "sessions.means"])
    .executeTakeFirst();
}

/** Stores when a session was last used. */
export async function recordSessionUse(
  db: Database,
  idHash: string,
  usedAt: string,
): Promise<void> {
  await db.updateTable("sessions")
    .set({ used_at: usedAt })
    .where("id_hash", "=", idHash)
    .execute();
}

/** Returns a learner's sessions, most recently used first. */
export async function listSessions(
  db: Database,
  learnerId: string,
): Promise<readonly SessionTable[]> {
  return await db.selectFrom("sessions")
    .where("learner_id", "=", learnerId)
    .orderBy("used_at", "desc")
    .orderBy("id_hash")
    .selectAll()
    .execute();
}

/** Ends a session. If `learnerId` is given, only if it belongs to that learner. */
export async function deleteSession(
  db: Database,
  idHash: string,
  learnerId?: string,
): Promise<void> {
  let deletion = db.deleteFrom("sessions").where("id_hash", "=", idHash);
  if (learnerId !== undefined) deletion = deletion.where("learner_id", "=", learnerId);
  await deletion.execute();
}

/** Ends all sessions of a learner, except one if given. */
export async function deleteSessionsOfLearner(
  db: Database,
  learnerId: string,
  exceptIdHash?: string,
): Promise<void> {
  let deletion = db.deleteFrom("sessions").where("learner_id", "=", learnerId);
  if (exceptIdHash !== undefined) deletion = deletion.where("id_hash", "<>", exceptIdHash);
  await deletion.execute();
}
