import { renameLearner } from "@/server/learners/learners.ts";
import type { Database } from "@/server/db/schema.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { notifyOfNewDueTimes } from "../due_times/notify_due_times.ts";
import { claimRosterEntry } from "./members.ts";
import { nameKey } from "./match_people.ts";
import { IS_STAFF_MEMBER } from "./staff_members.ts";

/** A name on a cohort's roster that no member has claimed yet. */
export interface UnclaimedName {
  /** Id of the roster entry. */
  readonly id: string;
  readonly name: string;
  readonly cohortId: string;
}

/**
 * Unclaimed names on the rosters of a learner's cohorts, for a page where learners find their own.
 */
export interface RosterSearch {
  /** Names that the learner could pick as their own. */
  readonly names: readonly UnclaimedName[];
  /** True if the rosters have e-mail addresses, so that learners can also search for theirs. */
  readonly hasEmails: boolean;
}

/**
 * Returns the unclaimed names on the rosters of a learner's cohorts. Leaves out cohorts in which
 * the learner already has a roster entry, or whose roster has an unclaimed entry with the learner's
 * current name.
 */
export async function readRosterSearch(db: Database, learnerId: string): Promise<RosterSearch> {
  const learner = await db.selectFrom("learners").where("id", "=", learnerId).select("name")
    .executeTakeFirst();
  if (learner === undefined) return { names: [], hasEmails: false };
  const entries = await db.selectFrom("memberships")
    .innerJoin("cohorts", "cohorts.id", "memberships.cohort_id")
    .innerJoin("roster", "roster.cohort_id", "memberships.cohort_id")
    .where("memberships.learner_id", "=", learnerId)
    .where("cohorts.archived_at", "is", null)
    .where("roster.learner_id", "is", null)
    .whereRef("roster.id", "is distinct from", "memberships.separated_from")
    .where(({ not }) => not(IS_STAFF_MEMBER))
    .where(
      "roster.cohort_id",
      "not in",
      db.selectFrom("roster").where("learner_id", "=", learnerId).select("cohort_id"),
    )
    .orderBy("roster.name")
    .orderBy("roster.id")
    .select(["roster.id", "roster.name", "roster.email", "roster.cohort_id as cohortId"])
    .execute();
  // Instructors decide about entries with the learner's name: see `findDuplicatePeople`.
  const cohortsToSkip = new Set(
    entries.filter(({ name }) => nameKey(name) === nameKey(learner.name))
      .map(({ cohortId }) => cohortId),
  );
  return {
    names: entries.filter(({ cohortId }) => !cohortsToSkip.has(cohortId)),
    hasEmails: entries.some(({ email }) => email !== null),
  };
}

/**
 * Renames a learner to a name from the roster, and links them to its entry. An entry with an e-mail
 * address is not linked: instructors have to confirm it, since anybody could pick the name.
 *
 * @returns false if somebody else has taken the entry.
 */
export async function pickRosterName(
  db: Database,
  learnerId: string,
  entryId: string,
): Promise<boolean> {
  return await inTransaction(db, async (transaction) => {
    const { names } = await readRosterSearch(transaction, learnerId);
    const entry = names.find(({ id }) => id === entryId);
    if (entry === undefined) return false;
    await renameLearner(transaction, learnerId, entry.name);
    await notifyOfNewDueTimes(transaction, entry.cohortId, async () => {
      await claimRosterEntry(transaction, { cohortId: entry.cohortId, learnerId });
    }, [learnerId]);
    return true;
  });
}
