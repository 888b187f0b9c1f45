/** Leaves a member's record to their roster entry, when their account is about to go. */
import { sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import { newId } from "../../new_id.ts";
import { keepAttempts } from "../grades/kept_attempts.ts";
import { leaveGradesToEntry } from "../grades/roster_grades.ts";
import { selectOpeningsInCohort } from "../grades/solution_openings.ts";
import { findEntryOfMember } from "./link_entries.ts";
import type { MemberKey } from "./members.ts";
import { listOpenClaims } from "./open_claims.ts";
import type { RosterEntry } from "./roster.ts";

/**
 * Ends a membership, as part of a transaction. Everything that counts for the member stays with
 * their roster entry, which is added if there is none.
 *
 * @returns the id of the entry.
 */
export async function leaveRecordToEntry(
  transaction: Database,
  member: MemberKey,
): Promise<string> {
  const key = { cohort_id: member.cohortId, learner_id: member.learnerId };
  const { id: entry_id } = await findEntryOfMember(transaction, member) ??
    await addEntry(transaction, member);
  await leaveGradesToEntry(transaction, member);
  await keepAttempts(transaction, member);
  const openings = selectOpeningsInCohort(transaction, member.cohortId)
    .where("opening.learner_id", "=", member.learnerId).where("opening.cohort_id", "is", null)
    .select(["memberships.cohort_id", sql.val(entry_id).as("entry_id")]);
  await transaction.insertInto("solution_openings")
    .columns(["learner_id", "slug", "opened_at", "cohort_id", "entry_id"])
    .expression(openings).execute();
  // A grader error is no result. Openings without an entry were lifted by a readmission.
  await transaction.deleteFrom("kept_attempts").where((each) => each.and(key))
    .where("verdict", "=", "our fault").execute();
  for (const table of ["kept_attempts", "checkoffs"] as const) {
    await transaction.updateTable(table).set({ entry_id }).where((each) => each.and(key))
      .where("entry_id", "is", null).execute();
  }
  for (const table of ["standings", "memberships"] as const) {
    await transaction.deleteFrom(table).where((each) => each.and(key)).execute();
  }
  await transaction.updateTable("roster").where("id", "=", entry_id).set({
    learner_id: null,
    personal_code: null,
    account_deleted_at: new Date().toISOString(),
    has_record: 1,
  }).execute();
  return entry_id;
}

/** Names the entries of students who left while their claim was open, until staff have decided. */
export async function listUnconfirmedEntries(db: Database, cohortId: string): Promise<string[]> {
  const rows = await db.selectFrom("roster").where("cohort_id", "=", cohortId)
    .where("is_unconfirmed", "=", 1).orderBy("name").select("name").execute();
  return rows.map(({ name }) => name);
}

async function addEntry(transaction: Database, member: MemberKey): Promise<{ id: string }> {
  const { name, email, section } = await describeMember(transaction, member);
  const isUnconfirmed = (await listOpenClaims(transaction, member.cohortId))
    .some((claim) => claim.member.id === member.learnerId);
  const row = { id: newId(), cohort_id: member.cohortId, learner_id: member.learnerId };
  await transaction.insertInto("roster")
    .values({
      ...row,
      name,
      email,
      section,
      is_unconfirmed: Number(isUnconfirmed),
      added_at: new Date().toISOString(),
    }).execute();
  return row;
}

/**
 * Returns the entry that a member without one would get. Their address is unverified, so it is
 * left out if the roster or another member has it: a gradebook would give their scores to that person.
 */
export async function describeMember(db: Database, member: MemberKey): Promise<RosterEntry> {
  const { name, joinEmail, signInEmail, section } = await db.selectFrom("memberships")
    .innerJoin("learners", "learners.id", "memberships.learner_id")
    .leftJoin("passwords", "passwords.learner_id", "learners.id")
    .where("memberships.cohort_id", "=", member.cohortId)
    .where("memberships.learner_id", "=", member.learnerId)
    .select(["learners.name", "memberships.email as joinEmail", "passwords.email as signInEmail"])
    .select("memberships.section")
    .executeTakeFirstOrThrow();
  const email = joinEmail ?? signInEmail;
  const listed = await db.selectFrom("roster").where("cohort_id", "=", member.cohortId)
    .where(sql`lower(email)`, "=", email).select("id").executeTakeFirst();
  const typed = await db.selectFrom("memberships").where("cohort_id", "=", member.cohortId)
    .where("learner_id", "<>", member.learnerId).where("email", "=", email)
    .select("learner_id").executeTakeFirst();
  return { name, email: listed === undefined && typed === undefined ? email : null, section };
}
