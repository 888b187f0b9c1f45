/** What happens to an account's progress in one browser: online, offline, and at the sign-out. */
import {
  findNews,
  listValues,
  reconcile,
  selectKeys,
  type SyncedProgress,
} from "@/lib/synced_progress.ts";
import type { LearnerStorage } from "../owner/get_learner_storage.ts";
import { CONFIRMED_KEY } from "../owner/prepare_storage.ts";
import { readText, readValues, writeValues } from "./progress_values.ts";
import { readConfirmed, readCopy, writeConfirmed, writeCopy } from "./stored_copies.ts";

/** Merges the account's answer into the browser, and returns the result. */
export function mergeIntoBrowser(storage: LearnerStorage, account: SyncedProgress): SyncedProgress {
  const copy = selectKeys(readCopy(storage), (key) => !isSolvedElsewhere(key, storage, account));
  const merged = reconcile(copy, readValues(storage), account);
  const wanted = listValues(merged);
  writeValues(storage, wanted);
  // A value that a full storage has refused stays out of the copy, or it would look deleted later.
  const stored = readValues(storage);
  writeCopy(storage, { ...copy, ...selectKeys(merged, (key) => stored[key] === wanted[key]) });
  writeConfirmed(storage, account);
  return merged;
}

/** Returns the changes that the account has not confirmed. */
export function findUnsent(storage: LearnerStorage): SyncedProgress {
  const own = reconcile(readCopy(storage), readValues(storage), {});
  return findNews(own, readConfirmed(storage) ?? {});
}

/**
 * Records the changes of a browser that cannot reach the account, so that they compete with those of
 * other devices. A browser that has not seen the account since the sign-in can only add to it.
 */
export function recordOfflineChanges(storage: LearnerStorage): void {
  if (readConfirmed(storage) === undefined) return;
  writeCopy(storage, { ...readCopy(storage), ...findUnsent(storage) });
}

/** Deletes all progress that the account has confirmed. */
export function removeConfirmed(storage: LearnerStorage): void {
  const unsent = findUnsent(storage);
  // In this order, another tab never takes a missing value for a deletion.
  writeCopy(storage, unsent);
  storage.removeItem(CONFIRMED_KEY);
  writeValues(storage, listValues(unsent));
}

/**
 * Records edits on a page that has stayed open after the sign-out.
 *
 * @param shown the copy from before the sign-out, whose texts that page still shows.
 */
export function recordLateEdits(storage: LearnerStorage, shown: SyncedProgress): void {
  const copy = readCopy(storage);
  const values = readValues(storage);
  const isEdited = (key: string) => !(key in copy) && readText(key, values[key]) !== undefined;
  const edits = reconcile(selectKeys(shown, isEdited), selectKeys(values, isEdited), {});
  writeCopy(storage, { ...copy, ...edits });
}

/**
 * Returns whether another device has changed and solved a warm-up that is unsolved here. This covers
 * code without the epoch of a solution: from version 1.6, or from before a sign-in.
 */
function isSolvedElsewhere(key: string, storage: LearnerStorage, account: SyncedProgress): boolean {
  const warmUp = key.match(/^warm-ups\|([^.]+)/)?.[1];
  const doneKey = `reading|doneStops|warm-up/${warmUp}`;
  if (warmUp === undefined || account[doneKey]?.[2] !== "true") return false;
  const confirmed = readConfirmed(storage);
  if (confirmed === undefined || doneKey in confirmed) return false;
  return account[key]?.[2] !== confirmed[key]?.[2] && !(doneKey in readValues(storage));
}
