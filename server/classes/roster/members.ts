import { recordAudit } from "@/server/audit/audit.ts";
import { deliverAnnouncements } from "../announcements.ts";
import { notifyOfNewDueTimes } from "../due_times/notify_due_times.ts";
import { normalizeJoinCode } from "./join_code.ts";
import { findEntryOfMember, linkEntries, linkVerifiedMembers } from "./link_entries.ts";
import type { Database, MembershipTable } from "@/server/db/schema.ts";
import { excludeEarlierWork, noteCountedWork } from "../grades/earlier_work.ts";
import { leaveGradesToEntry } from "../grades/roster_grades.ts";
import { refreshStandings } from "../grades/standings.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { isEmailAddress, normalizeEmail } from "@/server/learners/email_address.ts";
import {
  assertPeopleLimit,
  COHORT_PEOPLE_MAX,
  countCohortPeople,
  FULL_COHORT_MESSAGE,
} from "./people_limit.ts";
import { IS_STAFF_MEMBER, isStaffOfCohort } from "./staff_members.ts";
import { sortByName } from "@/server/people/compare_names.ts";
import { rosterName } from "@/server/people/roster_names.ts";

/** The cohort that a code admits to. */
export interface CodeTarget {
  readonly id: string;
  readonly name: string;
  /** The roster entry, if the code is from its personal link. */
  readonly entry?: {
    readonly id: string;
    readonly name: string;
    readonly email: string | null;
    readonly learnerId: string | null;
  };
}

/** Looks up a join code or a personal code. Undefined if it is wrong, or the cohort is archived. */
export async function findCohortByCode(
  db: Database,
  typedCode: string,
): Promise<CodeTarget | undefined> {
  const code = normalizeJoinCode(typedCode);
  const entry = await db.selectFrom("roster").where("personal_code", "=", code)
    .select(["id", "name", "email", "learner_id as learnerId", "cohort_id as cohortId"])
    .executeTakeFirst();
  const cohort = await db.selectFrom("cohorts")
    .where((each) => each("join_code", "=", code).or("id", "=", entry?.cohortId ?? null))
    .where("archived_at", "is", null)
    .select(["id", "name"])
    .executeTakeFirst();
  return cohort !== undefined && entry !== undefined ? { ...cohort, entry } : cohort;
}

export const WRONG_CODE_MESSAGE =
  "No class has this join code. Ask your instructor for the current one.";
export const USED_LINK_MESSAGE = "This personal link no longer works, because your place in the " +
  "class already has an account. Sign in to it. If it is not yours, tell your instructor.";
export const REMOVED_MESSAGE =
  "You were removed from this class. To return, ask its instructor to readmit you.";

/** Explains why a learner cannot use a code; undefined if they can. */
export async function findCodeRefusal(
  db: Database,
  code: string,
  learnerId: string,
): Promise<string | undefined> {
  const cohort = await findCohortByCode(db, code);
  return cohort === undefined ? WRONG_CODE_MESSAGE : await findJoinRefusal(db, cohort, learnerId);
}

async function findJoinRefusal(
  db: Database,
  { id: cohortId, name, entry }: CodeTarget,
  learnerId: string,
): Promise<string | undefined> {
  if (await isStaffOfCohort(db, cohortId, learnerId)) {
    return `You are staff of ${name}, so you were not added to its students. To see what they ` +
      'see, open the class and choose "View as student".';
  }
  if (await isRemoved(db, { cohortId, learnerId })) return REMOVED_MESSAGE;
  if (entry === undefined) {
    const isFull = await countCohortPeople(db, cohortId) >= COHORT_PEOPLE_MAX;
    return isFull && !await isMember(db, cohortId, learnerId) ? FULL_COHORT_MESSAGE : undefined;
  }
  if (entry.learnerId === learnerId) return undefined;
  if (entry.learnerId !== null) return USED_LINK_MESSAGE;
  const ownEntry = await findEntryOfMember(db, { cohortId, learnerId });
  return ownEntry && `This link is for ${entry.name}, but this account is on the class list as ` +
      `${ownEntry.name}. If the account is not yours, sign out and open the link again.`;
}

/**
 * Adds a learner to the cohort with this code. Joining twice changes nothing. They get a roster
 * entry only with proof: a personal code, or an address that single sign-on has verified. The
 * learner must exist: see `insertLearnerIfMissing`.
 *
 * @param typedEmail suggests a roster entry to staff: see `listOpenClaims`.
 * @returns the cohort, or the reason why the learner has not joined.
 */
export async function joinCohort(
  db: Database,
  code: string,
  learnerId: string,
  typedEmail = "",
): Promise<CodeTarget | { readonly message: string }> {
  return await inTransaction(db, async (transaction) => {
    const cohort = await findCohortByCode(transaction, code);
    if (cohort === undefined) return { message: WRONG_CODE_MESSAGE };
    const message = await findJoinRefusal(transaction, cohort, learnerId);
    if (message !== undefined) return { message };
    const member = { cohortId: cohort.id, learnerId };
    const email = normalizeEmail(typedEmail);
    const takeEntry = async (): Promise<void> => {
      if (cohort.entry === undefined) return await linkVerifiedMembers(transaction, member);
      const link = { entryId: cohort.entry.id, learnerId };
      await linkEntries(transaction, cohort.id, [link], { proof: "link" });
    };
    if (await isMember(transaction, cohort.id, learnerId)) {
      await notifyOfNewDueTimes(transaction, cohort.id, takeEntry, [learnerId]);
    }
    await addMember(transaction, member, async () => {
      if (isEmailAddress(email)) await updateMembership(transaction, member, { email });
      await takeEntry();
    });
    return cohort;
  });
}

export async function isRemoved(db: Database, member: MemberKey): Promise<boolean> {
  const removal = await db.selectFrom("removals").where("cohort_id", "=", member.cohortId)
    .where("learner_id", "=", member.learnerId).select("removed_at").executeTakeFirst();
  return removal !== undefined;
}

/** Changes what is known about a member, as part of a transaction. */
export async function updateMembership(
  transaction: Database,
  { cohortId, learnerId }: MemberKey,
  values: Partial<Pick<MembershipTable, "email" | "separated_from" | "claim_rejected_at">>,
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
 * @throws HttpError if the cohort is full, and the learner has no entry in it.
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
  const countBefore = await countCohortPeople(transaction, cohortId) - 1;
  await excludeEarlierWork(transaction, { cohortId, learnerId }, joinedAt);
  await claim();
  if (countBefore >= COHORT_PEOPLE_MAX) {
    assertPeopleLimit(countBefore, await countCohortPeople(transaction, cohortId));
  }
  await recordAudit(transaction, {
    actorId: learnerId,
    action: "member.add",
    subject: learnerId,
    detail: { cohort: cohortId },
  });
  await refreshStandings(transaction, { cohortId, learnerId });
  await deliverAnnouncements(transaction, cohortId, learnerId);
}

export interface MemberKey {
  readonly cohortId: string;
  readonly learnerId: string;
}

/** Ends a membership, as part of a transaction. Keeps work, grades, extensions and roster entry. */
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
