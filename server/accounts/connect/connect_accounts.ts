/**
 * Makes one account of a learner's two: the one from a learning platform, and one with a password.
 * The platform's account stays, since gradebooks refer to it.
 */
import { recordAudit } from "@/server/audit/audit.ts";
import { removeRepeatedExtensions } from "@/server/classes/due_times/transfer_roster_extensions.ts";
import { keepGradesApart } from "@/server/classes/grades/final_grades.ts";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import { transferEntryHoldings } from "@/server/classes/roster/entry_holdings.ts";
import { toRosterRow } from "@/server/classes/roster/roster.ts";
import {
  differInNameAndAddress,
  haveDifferentStudentNumbers,
} from "@/server/classes/roster/match_people.ts";
import { isRemoved, updateMembership } from "@/server/classes/roster/members.ts";
import { mergeRosterEntries } from "@/server/classes/roster/roster_entries.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database, MembershipTable, RosterTable } from "@/server/db/schema.ts";
import { generateLearnerName } from "@/server/learners/learner_name.ts";
import { findLearner } from "@/server/learners/learners.ts";
import { moveTokens } from "../access_tokens.ts";
import { listPlatformsOfLearner } from "../list_platforms_of_learner.ts";
import { dissolveLearner } from "../merge_learners.ts";

/** Ids of the two accounts. */
export interface AccountPair {
  readonly platformAccountId: string;
  readonly passwordAccountId: string;
}

/**
 * Moves the work and the sign-in methods of the account with the password to the platform's account,
 * and deletes the first. The caller makes sure that one person has signed in to both.
 *
 * @returns the reason if they cannot be connected. Then nothing changes.
 */
export async function connectAccounts(
  db: Database,
  pair: AccountPair,
): Promise<string | undefined> {
  const { platformAccountId: keptId, passwordAccountId: dissolvedId } = pair;
  return await inTransaction(db, async (transaction) => {
    const refusal = await findConnectionRefusal(transaction, pair);
    if (refusal !== undefined) return refusal;
    // This can end a membership in an archived class, so it comes before the places are read.
    await keepGradesApart(transaction, [dissolvedId, keptId]);
    const places = await listPlaces(transaction, pair);
    await moveAccountData(transaction, dissolvedId, keptId);
    await dissolveLearner(transaction, dissolvedId, keptId);
    for (const place of places) await mergePlace(transaction, place, keptId);
    await recordAudit(transaction, {
      actorId: keptId,
      action: "account.connect",
      subject: keptId,
      detail: { account: dissolvedId },
    });
  });
}

/** Explains to the learner why two accounts cannot be connected; undefined if they can. */
export async function findConnectionRefusal(
  db: Database,
  pair: AccountPair,
): Promise<string | undefined> {
  const { platformAccountId, passwordAccountId } = pair;
  if (platformAccountId === passwordAccountId) {
    return "This is already the password of this account, so there is nothing to connect.";
  }
  for (const id of [platformAccountId, passwordAccountId]) {
    const role = (await findLearner(db, id))?.role;
    if (role === undefined) return "One of the two accounts no longer exists.";
    if (role !== "learner") {
      return `One of the two accounts is an ${role}'s. Only learners' accounts can be connected.`;
    }
  }
  const [platform] = await listPlatformsOfLearner(db, passwordAccountId);
  if (platform !== undefined) {
    return `That account is already connected with another sign-in from ${platform}. ` +
      "If both are yours, ask your instructor which one to use.";
  }
  const places = await listPlaces(db, pair);
  for (const { cohortId, memberships } of places) {
    if (memberships.length > 0 && await isRemoved(db, { cohortId, learnerId: platformAccountId })) {
      return "One of the two accounts was removed from a class that the other is in. " +
        "Ask your instructor to readmit it, then try again.";
    }
  }
  // Connecting merges the two entries, which must not take a classmate off the roster.
  const conflict = places.find(({ entries }) => areTwoPeople(entries));
  return conflict && "The class list has these accounts as two different people: " +
      `${conflict.entries.map(({ name }) => name).join(" and ")}. ` +
      "Ask your instructor to correct the list, then try again.";
}

function areTwoPeople(entries: readonly RosterTable[]): boolean {
  const [one, other] = entries.map(toRosterRow);
  if (other === undefined) return false;
  return one.studentNumber && other.studentNumber
    ? haveDifferentStudentNumbers(one, other)
    : differInNameAndAddress(one, other);
}

/** The rows of both accounts in one cohort. Those of the platform's account come first. */
interface Place {
  readonly cohortId: string;
  readonly memberships: readonly MembershipTable[];
  readonly entries: readonly RosterTable[];
}

/** Lists the cohorts in which one of the accounts is a member, or has kept extensions. */
async function listPlaces(db: Database, pair: AccountPair): Promise<Place[]> {
  const ids = [pair.platformAccountId, pair.passwordAccountId];
  const memberships = await db.selectFrom("memberships").where("learner_id", "in", ids).selectAll()
    .execute();
  const entries = await db.selectFrom("roster").where("learner_id", "in", ids).selectAll()
    .execute();
  const extended = await db.selectFrom("extensions").where("learner_id", "in", ids)
    .select("cohort_id").distinct().execute();
  const cohortIds = new Set([...memberships, ...extended].map(({ cohort_id }) => cohort_id));
  return [...cohortIds].map((cohortId) => {
    const pick = <Row extends MembershipTable | RosterTable>(rows: readonly Row[]) =>
      ids.flatMap((id) =>
        rows.filter((row) => row.cohort_id === cohortId && row.learner_id === id)
      );
    return { cohortId, memberships: pick(memberships), entries: pick(entries) };
  });
}

/** Moves the data that `dissolveLearner` leaves out, since it gives access to the account. */
async function moveAccountData(db: Database, fromId: string, intoId: string): Promise<void> {
  await db.deleteFrom("passwords").where("learner_id", "=", intoId).execute();
  for (const table of ["passwords", "passkeys", "identities"] as const) {
    await db.updateTable(table).set({ learner_id: intoId }).where("learner_id", "=", fromId)
      .execute();
  }
  await moveTokens(db, fromId, intoId);
  const { name, wants_mail } = await db.selectFrom("learners").where("id", "=", fromId)
    .select(["name", "wants_mail"]).executeTakeFirstOrThrow();
  const kept = db.updateTable("learners").where("id", "=", intoId);
  if (wants_mail === 0) await kept.set({ wants_mail }).execute();
  // The site made up a name if the platform withholds the real one.
  await kept.set({ name }).where("name", "=", await generateLearnerName(intoId)).execute();
}

async function mergePlace(db: Database, place: Place, learnerId: string): Promise<void> {
  const { cohortId, memberships: [kept, other], entries } = place;
  const member = { cohortId, learnerId };
  if (other === undefined) {
    await removeRepeatedExtensions(db, cohortId, { entryId: entries.at(0)?.id ?? null, learnerId });
    await transferEntryHoldings(db, cohortId);
  } else {
    await updateMembership(db, member, {
      email: kept.email ?? other.email,
      separated_from: kept.separated_from ?? other.separated_from,
    });
    // The platform vouches for its entry. But one without an address may have a stand-in name.
    const ordered = entries.at(0)?.email === null ? entries.toReversed() : entries;
    const entryIds = ordered.length > 0 ? ordered.map(({ id }) => id) : [null];
    await mergeRosterEntries(db, cohortId, { entryIds, learnerId }, learnerId);
  }
  // Without a cohort, this leaves the final grades of archived ones alone.
  await refreshStandings(db, { learnerId });
}
