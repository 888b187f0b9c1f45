/** Removes people from a cohort, and readmits them. */
import { recordAudit } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { notifyLearners, withdrawNotifications } from "@/server/notifications/notifications.ts";
import { leaveHoldingsToAccount } from "./entry_holdings.ts";
import { findEntryOfMember } from "./link_entries.ts";
import { addMember, endMembership, type MemberKey, updateMembership } from "./members.ts";
import { placeOnRoster, type RosterEntry } from "./roster.ts";
import type { PersonKey } from "./roster_entries.ts";

/**
 * Removes a person from the roster and from the cohort. Their account keeps its work, grades and
 * extensions, which count again if an instructor readmits it.
 */
export async function removePerson(
  db: Database,
  cohortId: string,
  { entryId, learnerId }: PersonKey,
  actorId: string,
): Promise<void> {
  await inTransaction(db, async (transaction) => {
    if (learnerId !== null) {
      await storeRemoval(transaction, { cohortId, learnerId });
      await endMembership(transaction, { cohortId, learnerId }, actorId);
    }
    if (entryId === null) return;
    await leaveHoldingsToAccount(transaction, cohortId, { entryId, learnerId });
    const removedEntry = await transaction.deleteFrom("roster")
      .where("cohort_id", "=", cohortId)
      .where("id", "=", entryId)
      .returning("id")
      .executeTakeFirst();
    if (removedEntry === undefined) return;
    const detail = { entry: entryId, account: learnerId ?? undefined };
    await recordAudit(transaction, { actorId, action: "roster.remove", subject: cohortId, detail });
  });
}

async function storeRemoval(transaction: Database, member: MemberKey): Promise<void> {
  const membership = await transaction.selectFrom("memberships")
    .where("cohort_id", "=", member.cohortId).where("learner_id", "=", member.learnerId)
    .select(["cohort_id", "learner_id", "email"]).executeTakeFirst();
  if (membership === undefined) return;
  const row = await findEntryOfMember(transaction, member);
  const entry: RosterEntry | undefined = row &&
    { name: row.name, email: row.email, studentNumber: row.student_number, section: row.section };
  await transaction.insertInto("removals").values({
    ...membership,
    removed_at: new Date().toISOString(),
    entry: entry === undefined ? null : JSON.stringify(entry),
  }).execute();
  const { name } = await transaction.selectFrom("cohorts").where("id", "=", member.cohortId)
    .select("name").executeTakeFirstOrThrow();
  const text = `This account was removed from ${name}, so its work no longer counts there. ` +
    "If you are taking that class, ask your instructor which account to use.";
  const notification = { ...createTopic(member), text, slug: null, cohortId: null };
  await notifyLearners(transaction, [member.learnerId], notification);
}

/** The path differs by cohort, so that a readmission withdraws only its own notification. */
function createTopic({ cohortId }: MemberKey): { kind: "removal"; path: string } {
  return { kind: "removal", path: `/account?removed=${cohortId}` };
}

/** Makes a removed person a member again, with their roster entry. Ignores anybody else. */
export async function readmit(db: Database, member: MemberKey, actorId: string): Promise<void> {
  const { cohortId, learnerId } = member;
  await inTransaction(db, async (transaction) => {
    const removal = await transaction.deleteFrom("removals")
      .where("cohort_id", "=", cohortId).where("learner_id", "=", learnerId)
      .returning(["email", "entry"]).executeTakeFirst();
    if (removal === undefined) return;
    await withdrawNotifications(transaction, learnerId, createTopic(member));
    await addMember(transaction, member, async () => {
      await updateMembership(transaction, member, { email: removal.email });
      if (removal.entry !== null) {
        await placeOnRoster(transaction, member, JSON.parse(removal.entry));
      }
    });
    const detail = { cohort: cohortId };
    await recordAudit(transaction, {
      actorId,
      action: "member.readmit",
      subject: learnerId,
      detail,
    });
  });
}
