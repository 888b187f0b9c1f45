import type { Database } from "@/server/db/schema.ts";
import { IS_STAFF_MEMBER } from "./staff_members.ts";

/**
 * Counts the members who are not on the roster; 0 in a cohort without one. Editing a member also
 * adds an entry, so entries count as a roster only if one is unclaimed, or half the members have one.
 */
export async function countUnlistedMembers(db: Database, cohortId: string): Promise<number> {
  const entries = db.selectFrom("roster").where("cohort_id", "=", cohortId)
    .select("roster.learner_id");
  const listedIds = entries.where("learner_id", "is not", null);
  const { members, unlisted } = await db.selectFrom("memberships").where("cohort_id", "=", cohortId)
    .where(({ not }) => not(IS_STAFF_MEMBER))
    .select(({ fn }) => [
      fn.countAll().as("members"),
      fn.countAll().filterWhere("learner_id", "not in", listedIds).as("unlisted"),
    ])
    .executeTakeFirstOrThrow();
  const unclaimed = await entries.where("learner_id", "is", null)
    .where("account_deleted_at", "is", null).limit(1).executeTakeFirst();
  const hasRoster = unclaimed !== undefined || Number(unlisted) <= Number(members) / 2;
  return hasRoster ? Number(unlisted) : 0;
}
