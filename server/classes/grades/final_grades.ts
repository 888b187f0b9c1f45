/**
 * Keeps the grades of archived cohorts as they are. `selectBrokenRule` leaves out later submissions.
 * Earlier ones can change in only two ways, by a regrade or a merge of accounts, and both come here
 * first. All functions are part of a transaction.
 */
import { sql } from "kysely";
import { formatCount } from "@/lib/format_count.ts";
import type { Outcome } from "@/lib/verdict_change.ts";
import type { Database } from "@/server/db/schema.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { leaveHoldingsToAccount, releaseHoldings } from "../roster/entry_holdings.ts";
import { leaveRecordToEntry } from "../roster/leave_record.ts";
import { findEntryOfMember } from "../roster/link_entries.ts";
import { listMembers, type MemberKey } from "../roster/members.ts";
import { mergeRosterEntries } from "../roster/roster_entries.ts";
import { excludeEarlierWork } from "./earlier_work.ts";
import { listClaimObstacles } from "./export_obstacles.ts";
import { keepAttempts } from "./kept_attempts.ts";
import { listPendingWork } from "./pending_work.ts";
import { markSubmissions, selectBrokenRule } from "./uncounted_submissions.ts";

const NOT_FINAL = "The class was not archived, because its grades are not final";

/**
 * Refuses to archive a cohort while work that counts there waits for a verdict, which would change a
 * final grade without reaching the platform, or while a claim is open.
 *
 * @throws RequestError 409 if there is such work or such a claim.
 */
export async function assertGradesFinal(transaction: Database, cohortId: string): Promise<void> {
  const [claims] = await listClaimObstacles(transaction, cohortId);
  if (claims !== undefined) {
    throw new RequestError(409, "open-claims", `${NOT_FINAL}. ${claims.text}`);
  }
  const learnerIds = (await listMembers(transaction, cohortId)).map(({ id }) => id);
  const slugs = await transaction.selectFrom("cohort_exercises").where("cohort_id", "=", cohortId)
    .select("slug").execute();
  const [assigned, members] = [new Set(slugs.map(({ slug }) => slug)), new Set(learnerIds)];
  // Unlike an export, archiving also waits for work that a manual grade or an excuse hides.
  const wholeQueue = await transaction.selectFrom("submissions").where(
    "state",
    "<>",
    sql.lit("done"),
  )
    .where(selectBrokenRule(cohortId), "is", null).select(["id", "slug", "learner_id"]).execute();
  const queued = wholeQueue.filter((row) => assigned.has(row.slug) && members.has(row.learner_id));
  const pending = (await listPendingWork(transaction, { cohortId, learnerIds }))
    .filter(({ slug }) => assigned.has(slug));
  const count = new Set([...queued, ...pending].map(({ id }) => id)).size;
  if (count === 0) return;
  const advice = pending.some(({ kind }) => kind === "grader error")
    ? "The grader had an error: “Grades” says what to do."
    : "Try again in a moment.";
  const subject = `${formatCount(count, "submission")} ${count === 1 ? "has" : "have"}`;
  const message = `${NOT_FINAL}: ${subject} not been graded yet. ${advice}`;
  throw new RequestError(409, "still-grading", message);
}

/**
 * Keeps a submission's verdict in its learner's archived cohorts, before a regrade replaces it. Only
 * the cohort for which the regrade was started gets the new outcome.
 */
export async function keepFinalVerdict(
  transaction: Database,
  { submissionId, regradeId, verdict, score }:
    & Outcome
    & Readonly<Record<"submissionId" | "regradeId", string>>,
): Promise<void> {
  const regrade = await transaction.selectFrom("regrades").where("id", "=", regradeId)
    .select("cohort_id").executeTakeFirst();
  const cohortId = regrade?.cohort_id ?? null;
  const { learner_id } = await transaction.selectFrom("submissions").where("id", "=", submissionId)
    .select("learner_id").executeTakeFirstOrThrow();
  for (const member of await listMemberships(transaction, [learner_id])) {
    if (member.archivedAt === null || member.cohortId === cohortId) continue;
    await keepAttempts(transaction, member, submissionId);
  }
  await transaction.updateTable("kept_attempts").set({ verdict, score })
    .where("cohort_id", "=", cohortId).where("id", "=", submissionId).execute();
}

/**
 * Prepares two accounts for becoming one. Neither brings anything into an archived cohort of the
 * other, nor work from an earlier cohort into a later one. If an archived cohort has both, it keeps
 * two rows until its staff merge them or restore it. Calling it again changes nothing.
 *
 * @param learnerIds the account that goes, and the one that stays.
 */
export async function keepGradesApart(
  transaction: Database,
  learnerIds: readonly [string, string],
): Promise<void> {
  const memberships = await listMemberships(transaction, learnerIds);
  const cohorts = [...Map.groupBy(memberships, ({ cohortId }) => cohortId).values()];
  const toOther = ({ cohortId, learnerId }: MemberKey): MemberKey => (
    { cohortId, learnerId: learnerIds[learnerId === learnerIds[0] ? 1 : 0] }
  );
  for (const [member, second] of cohorts) {
    if (!second) await excludeEarlierWork(transaction, toOther(member), member.joinedAt);
  }
  for (const [member, second] of cohorts.filter(([{ archivedAt }]) => archivedAt !== null)) {
    const other = toOther(member);
    if (second) await leaveRecordToEntry(transaction, other);
    await releaseHoldings(transaction, other);
    // The other account may have opened a solution.
    await keepAttempts(transaction, member);
    const work = transaction.selectFrom("submissions").where("learner_id", "=", other.learnerId);
    await markSubmissions(transaction, work, { cohortId: member.cohortId, status: "merged later" });
    // Final grades are moved, since computing them again could change them.
    await transaction.updateTable("standings").set({ learner_id: learnerIds[1] })
      .where("cohort_id", "=", member.cohortId).where("learner_id", "=", learnerIds[0]).execute();
  }
}

/** Lists the members of an archived cohort with a regrade or a merge that does not count there. */
export async function listMembersWithLaterChanges(
  db: Database,
  cohortId: string,
): Promise<string[]> {
  const merged = db.selectFrom("class_submissions").where("cohort_id", "=", cohortId)
    .where("status", "=", "merged later").select("submission_id as id");
  const changed = db.selectFrom("kept_attempts").where("cohort_id", "=", cohortId).select("id");
  const rows = await db.selectFrom("submissions").where("id", "in", merged.union(changed))
    .where(
      "learner_id",
      "in",
      db.selectFrom("memberships").where("cohort_id", "=", cohortId).select("learner_id"),
    )
    .select("learner_id").distinct().execute();
  return rows.map(({ learner_id }) => learner_id);
}

/** Lets later regrades and merges count in a restored cohort. The caller refreshes the standings. */
export async function releaseFinalGrades(
  transaction: Database,
  cohortId: string,
  actorId: string,
): Promise<void> {
  await mergeSecondRows(transaction, cohortId, actorId);
  await transaction.deleteFrom("class_submissions").where("cohort_id", "=", cohortId)
    .where("status", "=", "merged later").execute();
  await transaction.deleteFrom("kept_attempts").where("cohort_id", "=", cohortId)
    .where("learner_id", "is not", null)
    .where(({ exists, selectFrom }) =>
      exists(selectFrom("submissions").whereRef("id", "=", "kept_attempts.id").select("id"))
    )
    .execute();
}

/** Gives members the entries on which `keepGradesApart` left the work of their other account. */
async function mergeSecondRows(
  transaction: Database,
  cohortId: string,
  actorId: string,
): Promise<void> {
  const rows = await transaction.selectFrom("kept_attempts as kept")
    .innerJoin("submissions", "submissions.id", "kept.id")
    .innerJoin("memberships", "memberships.learner_id", "submissions.learner_id")
    .where("kept.cohort_id", "=", cohortId).where("kept.learner_id", "is", null)
    .where("memberships.cohort_id", "=", cohortId)
    .select(["kept.entry_id as entryId", "submissions.learner_id as learnerId"]).distinct()
    .$narrowType<{ entryId: string }>().execute();
  for (const { entryId, learnerId } of rows) {
    const own = await findEntryOfMember(transaction, { cohortId, learnerId });
    const entryIds = [own?.id ?? null, entryId];
    await mergeRosterEntries(transaction, cohortId, { entryIds, learnerId }, actorId);
    if (own !== undefined) continue;
    // Neither account was on the roster, and the entry's address would replace the member's.
    await leaveHoldingsToAccount(transaction, cohortId, { entryId, learnerId });
    await transaction.deleteFrom("roster").where("id", "=", entryId).execute();
  }
}

/** Lists memberships with a roster entry first, and otherwise the earliest first. */
function listMemberships(db: Database, learnerIds: readonly string[]) {
  return db.selectFrom("memberships")
    .innerJoin("cohorts", "cohorts.id", "memberships.cohort_id")
    .leftJoin("roster", (join) =>
      join.onRef("roster.cohort_id", "=", "cohorts.id")
        .onRef("roster.learner_id", "=", "memberships.learner_id"))
    .where("memberships.learner_id", "in", learnerIds)
    .orderBy((each) => each("roster.id", "is", null)).orderBy("joined_at")
    .select(["cohorts.id as cohortId", "memberships.learner_id as learnerId"])
    .select(["joined_at as joinedAt", "archived_at as archivedAt"])
    .execute();
}
