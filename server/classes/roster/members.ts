import { recordAudit } from "@/server/audit/audit.ts";
import { deliverAnnouncements } from "../announcements.ts";
import { notifyOfNewDueTimes } from "../due_times/notify_due_times.ts";
import { transferEntryHoldings } from "./entry_holdings.ts";
import { normalizeJoinCode } from "./join_code.ts";
import { nameKey } from "./match_people.ts";
import type { Database, MembershipTable } from "@/server/db/schema.ts";
import { excludeEarlierWork, noteCountedWork } from "../grades/earlier_work.ts";
import { leaveGradesToEntry } from "../grades/roster_grades.ts";
import { refreshStandings } from "../grades/standings.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { isEmailAddress, normalizeEmail } from "@/server/learners/email_address.ts";
import { IS_STAFF_MEMBER, isStaffOfCohort } from "./staff_members.ts";
import { sortByName } from "@/server/people/compare_names.ts";
import { rosterName } from "@/server/people/roster_names.ts";

/** Finds the cohort with this join code. Undefined if the code is wrong or the cohort archived. */
export async function findCohortByCode(
  db: Database,
  code: string,
): Promise<{ id: string; name: string } | undefined> {
  return await db.selectFrom("cohorts")
    .where("join_code", "=", normalizeJoinCode(code))
    .where("archived_at", "is", null)
    .select(["id", "name"])
    .executeTakeFirst();
}

/** The cohort of a join code. */
export interface JoinedCohort {
  readonly id: string;
  readonly name: string;
  /** Set if the person is staff of the cohort or an owner, and therefore did not join. */
  readonly isStaff?: true;
}

/**
 * Adds a learner to the cohort with this join code. Joining twice changes nothing. Earlier
 * submissions count. The learner claims the roster entry with the same e-mail address, or otherwise
 * with the same name. The learner must exist: see `insertLearnerIfMissing`.
 *
 * @returns the cohort, or undefined if the code is wrong.
 */
export async function joinCohort(
  db: Database,
  code: string,
  learnerId: string,
  email?: string,
): Promise<JoinedCohort | undefined> {
  return await inTransaction(db, async (transaction) => {
    const cohort = await findCohortByCode(transaction, code);
    if (cohort === undefined) return undefined;
    if (await isStaffOfCohort(transaction, cohort.id, learnerId)) {
      return { ...cohort, isStaff: true };
    }
    await enroll(transaction, { cohortId: cohort.id, learnerId, email });
    return cohort;
  });
}

/**
 * Adds a learner who has the join code to a cohort, as part of a transaction. Keeps the address
 * that they gave, so that a later import finds them.
 */
export async function enroll(
  transaction: Database,
  member: MemberKey & { readonly email?: string },
): Promise<void> {
  const email = normalizeEmail(member.email ?? "");
  await addMember(transaction, member, async () => {
    if (isEmailAddress(email)) await updateMembership(transaction, member, { email });
    await claimRosterEntry(transaction, member);
  });
}

/** Changes what is known about a member, as part of a transaction. */
export async function updateMembership(
  transaction: Database,
  { cohortId, learnerId }: MemberKey,
  values: Partial<Pick<MembershipTable, "email" | "separated_from">>,
): Promise<void> {
  await transaction.updateTable("memberships").set(values)
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "=", learnerId)
    .execute();
}

/**
 * Adds a learner to a cohort. Joining twice changes nothing.
 *
 * @param claim links the new member to their roster entry. Not called if the learner is already a
 * member.
 */
export async function addMember(
  transaction: Database,
  { cohortId, learnerId }: MemberKey,
  claim: () => Promise<unknown>,
): Promise<void> {
  const joinedAt = new Date().toISOString();
  const insertion = await transaction.insertInto("memberships")
    .values({ cohort_id: cohortId, learner_id: learnerId, joined_at: joinedAt })
    .onConflict((conflict) => conflict.columns(["cohort_id", "learner_id"]).doNothing())
    .executeTakeFirst();
  if (Number(insertion.numInsertedOrUpdatedRows ?? 0) === 0) return;
  await excludeEarlierWork(transaction, { cohortId, learnerId }, joinedAt);
  await claim();
  await recordAudit(transaction, {
    actorId: learnerId,
    action: "member.add",
    subject: learnerId,
    detail: { cohort: cohortId },
  });
  await refreshStandings(transaction, { cohortId, learnerId });
  await deliverAnnouncements(transaction, cohortId, learnerId);
}

/**
 * Links a learner to the roster entries with their e-mail address, in cohorts where they have no
 * entry yet.
 *
 * @returns whether the learner was linked to any entry.
 */
export async function claimRosterEntriesByEmail(
  db: Database,
  learnerId: string,
  email: string,
): Promise<boolean> {
  const cohorts = await db.selectFrom("memberships")
    .where("learner_id", "=", learnerId)
    .where(({ not }) => not(IS_STAFF_MEMBER))
    .where(
      "cohort_id",
      "not in",
      db.selectFrom("roster").where("learner_id", "=", learnerId).select("cohort_id"),
    )
    .select("cohort_id")
    .execute();
  let hasClaimed = false;
  for (const { cohort_id: cohortId } of cohorts) {
    await inTransaction(
      db,
      (transaction) =>
        notifyOfNewDueTimes(transaction, cohortId, async () => {
          if (await claimRosterEntry(transaction, { cohortId, learnerId, email })) {
            hasClaimed = true;
          }
        }, [learnerId]),
    );
  }
  return hasClaimed;
}

/**
 * Links a learner to their entry on a cohort's roster. Requires exactly one match, so that no
 * learner gets another person's entry. Skips an entry from which they were separated.
 *
 * @returns whether the learner was linked to an entry.
 */
export async function claimRosterEntry(
  db: Database,
  { cohortId, learnerId, email }: { cohortId: string; learnerId: string; email?: string },
): Promise<boolean> {
  const entries = await db.selectFrom("roster")
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "is", null)
    .where(
      "id",
      "is distinct from",
      db.selectFrom("memberships").where("cohort_id", "=", cohortId)
        .where("learner_id", "=", learnerId).select("separated_from"),
    )
    .select(["id", "name", "email"])
    .execute();
  const learner = await db.selectFrom("learners").where("id", "=", learnerId).select("name")
    .executeTakeFirstOrThrow();
  const entriesByEmail = email === undefined
    ? []
    : entries.filter((entry) =>
      entry.email !== null && normalizeEmail(entry.email) === normalizeEmail(email)
    );
  // Compare names only with entries without an e-mail address, since anybody can type a name.
  const entriesByName = entries.filter((entry) =>
    entry.email === null && nameKey(entry.name) === nameKey(learner.name)
  );
  const matchingEntries = entriesByEmail.length > 0 ? entriesByEmail : entriesByName;
  if (matchingEntries.length !== 1) return false;
  const [{ id }] = matchingEntries;
  await db.updateTable("roster").set({ learner_id: learnerId }).where("id", "=", id).execute();
  await transferEntryHoldings(db, cohortId);
  return true;
}

/** Removes a member from a cohort. Keeps their work, grades, extensions and roster entry. */
export async function removeMember(
  db: Database,
  member: MemberKey,
  actorId: string,
): Promise<void> {
  await inTransaction(db, (transaction) => endMembership(transaction, member, actorId));
}

export interface MemberKey {
  readonly cohortId: string;
  readonly learnerId: string;
}

/** Like `removeMember`, but as part of a transaction. */
export async function endMembership(
  transaction: Database,
  { cohortId, learnerId }: MemberKey,
  actorId: string,
): Promise<void> {
  await leaveGradesToEntry(transaction, { cohortId, learnerId });
  await noteCountedWork(transaction, { cohortId, learnerId });
  for (const table of ["standings", "memberships"] as const) {
    await transaction.deleteFrom(table)
      .where("cohort_id", "=", cohortId)
      .where("learner_id", "=", learnerId)
      .execute();
  }
  await transaction.updateTable("roster")
    .set({ learner_id: null })
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "=", learnerId)
    .execute();
  const detail = { cohort: cohortId };
  await recordAudit(transaction, { actorId, action: "member.remove", subject: learnerId, detail });
}

export async function isMember(
  db: Database,
  cohortId: string,
  learnerId: string,
): Promise<boolean> {
  const row = await db.selectFrom("memberships")
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "=", learnerId)
    .select("joined_at")
    .executeTakeFirst();
  return row !== undefined;
}

/** Returns the cohorts of a learner, including archived ones. */
export async function listCohortsOfLearner(
  db: Database,
  learnerId: string,
): Promise<{ id: string; name: string }[]> {
  return await db.selectFrom("memberships")
    .innerJoin("cohorts", "cohorts.id", "memberships.cohort_id")
    .where("memberships.learner_id", "=", learnerId)
    .orderBy("cohorts.name")
    .orderBy("cohorts.id")
    .select(["cohorts.id", "cohorts.name"])
    .execute();
}

export interface Member {
  readonly id: string;
  readonly name: string;
  readonly joinedAt: string;
  /** Address that they gave when joining. Nobody verifies it. */
  readonly email: string | null;
}

/** Lists all members except staff, sorted by name. */
export async function listMembers(db: Database, cohortId: string): Promise<Member[]> {
  return await db.selectFrom("memberships")
    .innerJoin("learners", "learners.id", "memberships.learner_id")
    .where("memberships.cohort_id", "=", cohortId)
    .where(({ not }) => not(IS_STAFF_MEMBER))
    .orderBy("learners.name")
    .orderBy("learners.id")
    .select([
      "learners.id",
      "learners.name",
      "memberships.joined_at as joinedAt",
      "memberships.email",
    ])
    .execute();
}

/** Lists all members except staff under their name on the roster, sorted by it. */
export async function listNamedMembers(
  db: Database,
  cohortId: string,
): Promise<Pick<Member, "id" | "name">[]> {
  const members = await db.selectFrom("memberships")
    .innerJoin("learners", "learners.id", "memberships.learner_id")
    .where("memberships.cohort_id", "=", cohortId)
    .where(({ not }) => not(IS_STAFF_MEMBER))
    .orderBy("memberships.learner_id")
    .select(["learners.id", rosterName(cohortId).as("name")])
    .execute();
  return sortByName(members);
}
