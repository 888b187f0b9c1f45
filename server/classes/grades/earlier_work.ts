/**
 * Keeps work that counted in an earlier cohort out of one that its learner joins later, whether or
 * not the earlier one is archived. Work from a time when they are in both counts in both. This is
 * decided once, on joining, so that nothing in one cohort changes a grade in the other afterwards.
 */
import { sql } from "kysely";
import type { Database } from "@/server/db/schema.ts";
import type { MemberKey } from "../roster/members.ts";
import { IS_STAFF_MEMBER } from "../roster/staff_members.ts";
import { markSubmissions, selectCountedWork } from "./uncounted_submissions.ts";

/** Excludes the work that had counted in another cohort by `joinedAt`, as part of a transaction. */
export async function excludeEarlierWork(
  transaction: Database,
  { cohortId, learnerId }: MemberKey,
  joinedAt: string,
): Promise<void> {
  const others = await transaction.selectFrom("memberships").where("learner_id", "=", learnerId)
    .where("cohort_id", "<>", cohortId).where("joined_at", "<=", joinedAt)
    .where(({ not }) => not(IS_STAFF_MEMBER)).select("cohort_id").execute();
  const countedUntilRemoval = transaction.selectFrom("submissions")
    .where("learner_id", "=", learnerId)
    .where(sql<boolean>`exists (select 1 from class_submissions
      where submission_id = submissions.id and status = 'counted')`);
  const countedNow = others
    .map(({ cohort_id }) => selectCountedWork(transaction, { cohortId: cohort_id, learnerId }));
  for (const work of [countedUntilRemoval, ...countedNow]) {
    const earlier = work.where("created_at", "<=", joinedAt);
    await markSubmissions(transaction, earlier, { cohortId, status: "earlier class" });
  }
}

/**
 * Notes the work that counts for a member who is about to leave, as part of a transaction. It then
 * counts again if they are readmitted, but in no cohort that they join later.
 */
export async function noteCountedWork(transaction: Database, member: MemberKey): Promise<void> {
  const mark = { cohortId: member.cohortId, status: "counted" } as const;
  await markSubmissions(transaction, selectCountedWork(transaction, member), mark);
}
