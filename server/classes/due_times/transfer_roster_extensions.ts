/**
 * Keeps extensions with the right person when roster entries and accounts are matched or merged.
 *
 * An extension with `entry_id` belongs to that entry, and counts for the member who has the entry:
 * `learner_id` names them. If one action gave an extension to both the entry and the account, only
 * the account's counts. The entry keeps its copy, without `learner_id`, in case the two are
 * separated again.
 */
import type { Database, ExtensionTable } from "@/server/db/schema.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { refreshStandings } from "../grades/standings.ts";
import { listExtensions } from "./learner_due_time.ts";
import { notifyOfNewDueTimes } from "./notify_due_times.ts";

/** Returns a text that is the same for the extensions that one action gave to several people. */
function identifyAction(extension: ExtensionTable): string {
  const { created_at, slug, days, percent, due_at, is_excuse } = extension;
  return JSON.stringify([created_at, slug, days, percent, due_at, Boolean(is_excuse)]);
}

/**
 * Gives members the extensions of the roster entries that they have claimed, as part of a
 * transaction.
 */
export async function transferRosterExtensions(
  transaction: Database,
  cohortId: string,
): Promise<void> {
  const claimedExtensions = await transaction.selectFrom("roster")
    .innerJoin("extensions", "extensions.entry_id", "roster.id")
    .where("roster.cohort_id", "=", cohortId)
    .where("roster.learner_id", "is not", null)
    .whereRef("extensions.learner_id", "is distinct from", "roster.learner_id")
    .selectAll("extensions")
    .select("roster.learner_id as memberId")
    .execute();
  const transfers = new Map<string, string[]>();
  for (const [learnerId, claimed] of Map.groupBy(claimedExtensions, (each) => each.memberId!)) {
    const ownExtensions = await listExtensions(transaction, { cohortId, learnerId });
    const ownActions = new Set(ownExtensions.map(identifyAction));
    const missing = claimed.filter((each) => !ownActions.has(identifyAction(each)));
    if (missing.length > 0) transfers.set(learnerId, missing.map(({ id }) => id));
  }
  if (transfers.size === 0) return;
  await notifyOfNewDueTimes(transaction, cohortId, async () => {
    for (const [learnerId, ids] of transfers) {
      await transaction.updateTable("extensions").set({ learner_id: learnerId })
        .where("id", "in", ids).execute();
      await refreshStandings(transaction, { cohortId, learnerId });
    }
  }, [...transfers.keys()]);
}

/**
 * Saves the extensions of a roster entry that is about to be deleted, as part of a transaction. They
 * stay with the person's account, and count again if it returns.
 *
 * @param learnerId null if the person has no account. It need not have claimed the entry.
 */
export async function leaveExtensionsToAccount(
  transaction: Database,
  cohortId: string,
  { entryId, learnerId }: { readonly entryId: string; readonly learnerId: string | null },
): Promise<void> {
  const ownExtensions = learnerId === null
    ? []
    : await listExtensions(transaction, { cohortId, learnerId });
  const ownActions = new Set(ownExtensions.map(identifyAction));
  const extensions = await transaction.selectFrom("extensions")
    .where("cohort_id", "=", cohortId).where("entry_id", "=", entryId).selectAll().execute();
  for (const extension of extensions) {
    const heir = ownActions.has(identifyAction(extension)) ? null : learnerId;
    const learner_id = extension.learner_id ?? heir;
    if (learner_id === null) continue;
    await transaction.updateTable("extensions").set({ entry_id: null, learner_id })
      .where("id", "=", extension.id).execute();
  }
}

/** Lets the extensions of an account stay with its roster entry, as part of a transaction. */
export async function leaveExtensionsToEntry(
  transaction: Database,
  cohortId: string,
  { entryId, learnerId }: { readonly entryId: string; readonly learnerId: string },
): Promise<void> {
  const ofEntry = await transaction.selectFrom("extensions")
    .where("cohort_id", "=", cohortId).where("entry_id", "=", entryId).selectAll().execute();
  const entryActions = new Set(ofEntry.map(identifyAction));
  for (const own of await listExtensions(transaction, { cohortId, learnerId })) {
    if (own.entry_id !== null || entryActions.has(identifyAction(own))) continue;
    await transaction.updateTable("extensions").set({ entry_id: entryId })
      .where("id", "=", own.id).execute();
  }
}

/**
 * Makes each action count once for a person who was merged from two rows, as part of a transaction.
 * The caller refreshes the standings.
 */
export async function removeRepeatedExtensions(
  transaction: Database,
  cohortId: string,
  { entryId, learnerId }: { readonly entryId: string | null; readonly learnerId: string | null },
): Promise<void> {
  const extensions = await transaction.selectFrom("extensions")
    .where("cohort_id", "=", cohortId)
    .where((each) => each("entry_id", "=", entryId).or("learner_id", "=", learnerId))
    .orderBy("id")
    .selectAll()
    .execute();
  const repeatedIds: string[] = [];
  for (const copies of Map.groupBy(extensions, identifyAction).values()) {
    const ofAccount = copies.find((each) => entryId === null || each.entry_id !== entryId);
    const ofEntry = copies.filter((each) => entryId !== null && each.entry_id === entryId);
    const keptOfEntry = ofEntry.find((each) => each.learner_id === learnerId) ?? ofEntry.at(0);
    const repeated = copies.filter((each) => each !== ofAccount && each !== keptOfEntry);
    repeatedIds.push(...repeated.map(({ id }) => id));
    if (ofAccount === undefined || keptOfEntry?.learner_id !== learnerId) continue;
    await transaction.updateTable("extensions").set({ learner_id: null })
      .where("id", "=", keptOfEntry.id).execute();
  }
  for (const ids of splitIntoBatches(repeatedIds)) {
    await transaction.deleteFrom("extensions").where("id", "in", ids).execute();
  }
}

/**
 * Removes the copy that a member's roster entry has of a removed extension. The member would
 * otherwise get it back with the next transfer.
 */
export async function removeCopyOfEntry(
  transaction: Database,
  removed: ExtensionTable,
): Promise<void> {
  const extensions = await transaction.selectFrom("roster")
    .innerJoin("extensions", "extensions.entry_id", "roster.id")
    .where("roster.cohort_id", "=", removed.cohort_id)
    .where("roster.learner_id", "=", removed.learner_id)
    .selectAll("extensions")
    .execute();
  const copy = extensions.find((each) => identifyAction(each) === identifyAction(removed));
  if (copy === undefined) return;
  await transaction.deleteFrom("extensions").where("id", "=", copy.id).execute();
}
