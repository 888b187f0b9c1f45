import { recordAudit } from "@/server/audit/audit.ts";
import {
  assertLossesAgreed,
  listLoweredScores,
  readBestScores,
} from "@/server/classes/grades/lowered_scores.ts";
import { withdrawLowerManualGrades } from "@/server/classes/grades/manual_grades.ts";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import { updateMembership } from "@/server/classes/roster/members.ts";
import {
  mergePeople,
  mergeRosterEntries,
  type PersonKey,
} from "@/server/classes/roster/roster_entries.ts";
import type { CohortChangeOptions } from "@/server/classes/run_cohort_change.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { listPlatformsOfLearner } from "./list_platforms_of_learner.ts";
import { dissolveLearner } from "./merge_learners.ts";

/** The merged person's key on the roster, or the reason why nothing was changed. */
export type MergeResult = { readonly key: string } | { readonly error: string };

const GONE_ERROR = { error: "One of the two has left the class. Reload the page." };

/**
 * Merges two rows of a cohort's roster. If both have joined, one account is dissolved, and the
 * other gets its work, extensions and grades. If either could be dissolved, the one that joined
 * later stays: it is the one that the learner can still use.
 *
 * @throws LoweredScoresError if the merge lowers a score but must not. Then nothing changes.
 */
export function mergeMembers(
  db: Database,
  cohortId: string,
  people: readonly [PersonKey, PersonKey],
  { actorId, mayLowerScores = true, agreedLosses = [] }: CohortChangeOptions,
): Promise<MergeResult> {
  const learnerIds = people.flatMap(({ learnerId }) => learnerId ?? []);
  return inTransaction(db, async (transaction) => {
    const before = await readBestScores(transaction, cohortId, learnerIds);
    const result = await mergeRows(transaction, cohortId, people, actorId);
    const after = await readBestScores(transaction, cohortId, learnerIds);
    if (!mayLowerScores) assertLossesAgreed(listLoweredScores(before, after), agreedLosses);
    return result;
  });
}

async function mergeRows(
  transaction: Database,
  cohortId: string,
  people: readonly [PersonKey, PersonKey],
  actorId: string,
): Promise<MergeResult> {
  const learnerIds = people.flatMap(({ learnerId }) => learnerId ?? []);
  if (learnerIds.length < 2) {
    const key = await mergePeople(transaction, cohortId, people, actorId);
    return key === undefined ? GONE_ERROR : { key };
  }
  const accounts = await listAccounts(transaction, cohortId, learnerIds);
  if (accounts.length < 2) return GONE_ERROR;
  const dissolved = accounts.find(({ reasonToStay }) => reasonToStay === undefined);
  if (dissolved === undefined) return { error: await describeRefusal(transaction, accounts) };
  const kept = accounts.find((account) => account !== dissolved)!;
  const member = { cohortId, learnerId: kept.id };
  await withdrawLowerManualGrades(transaction, cohortId, [dissolved.id, kept.id], actorId);
  await dissolveLearner(transaction, dissolved.id, kept.id);
  await updateMembership(transaction, member, {
    email: kept.email ?? dissolved.email,
    separated_from: kept.separated_from ?? dissolved.separated_from,
  });
  const person = { entryIds: people.map(({ entryId }) => entryId), learnerId: kept.id };
  const entryId = await mergeRosterEntries(transaction, cohortId, person, actorId);
  await refreshStandings(transaction, member);
  const detail = { cohort: cohortId, account: dissolved.id };
  await recordAudit(transaction, { actorId, action: "account.merge", subject: kept.id, detail });
  return { key: entryId ?? kept.id };
}

type Account = Awaited<ReturnType<typeof listAccounts>>[number];

/** Lists members in the order in which they joined. */
async function listAccounts(db: Database, cohortId: string, learnerIds: readonly string[]) {
  const rows = await db.selectFrom("memberships")
    .innerJoin("learners", "learners.id", "memberships.learner_id")
    .where("cohort_id", "=", cohortId)
    .where("learner_id", "in", learnerIds)
    .orderBy("joined_at")
    .orderBy("learners.id")
    .select(["learners.id", "name", "role", "email", "separated_from"])
    .execute();
  return await Promise.all(rows.map(async (row) => ({
    ...row,
    reasonToStay: row.role === "learner"
      ? await findReasonToStay(db, cohortId, row.id)
      : `is an ${row.role}`,
  })));
}

const SIGN_IN_REASONS = [
  ["passwords", "has a password"],
  ["passkeys", "has a passkey"],
  ["identities", "signs in through another site"],
] as const;

/** Returns why an instructor of this cohort may not dissolve a learner's account, if so. */
async function findReasonToStay(
  db: Database,
  cohortId: string,
  learnerId: string,
): Promise<string | undefined> {
  for (const [table, reason] of SIGN_IN_REASONS) {
    const row = await db.selectFrom(table).where("learner_id", "=", learnerId)
      .select("learner_id").executeTakeFirst();
    if (row !== undefined) return reason;
  }
  const otherCohort = await db.selectFrom("memberships").where("learner_id", "=", learnerId)
    .where("cohort_id", "<>", cohortId).select("cohort_id").executeTakeFirst();
  return otherCohort && "is also in another class";
}

async function describeRefusal(db: Database, accounts: readonly Account[]): Promise<string> {
  const platforms = await Promise.all(accounts.map(({ id }) => listPlatformsOfLearner(db, id)));
  const [platform, other] = platforms.flatMap((names) => names.slice(0, 1));
  if (platform && !other && accounts.every(({ role }) => role === "learner")) {
    return "Only the learner can connect these accounts, by signing in to both. Ask them to open " +
      `Truthlab from ${platform}, choose "Connect another account" on their account page, and ` +
      "enter the password of the other account. If it has none, they must choose one first.";
  }
  const reasons = accounts.map(({ name, reasonToStay }) => `${name} ${reasonToStay}`);
  return `These accounts cannot be merged, since neither can be deleted: ${
    reasons.join(", and ")
  }. Ask the learner which one they use, and remove the other from the class.`;
}
