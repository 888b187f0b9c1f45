/** What happens to an account's progress in one browser: online, offline, and at the sign-out. */
import { NOBODY } from "@/lib/page_owner.ts";
import {
  addValues,
  findNews,
  listValues,
  reconcile,
  selectKeys,
  type SyncedProgress,
} from "@/lib/synced_progress.ts";
import { countGuestDrafts } from "../owner/guest_work.ts";
import {
  CONFIRMED_KEY,
  getStorageOf,
  type LearnerStorage,
  SIGNED_OUT_KEY,
} from "../owner/storage_keys.ts";
import { readValues, writeValues } from "./progress_values.ts";
import { readConfirmed, readCopy, writeConfirmed, writeCopy } from "./stored_copies.ts";

/** Merges the account's answer into the browser. */
export function mergeIntoBrowser(storage: LearnerStorage, account: SyncedProgress): void {
  const copy = readCopy(storage);
  const merged = reconcile(copy, readValues(storage), account);
  const wanted = listValues(merged);
  writeValues(storage, wanted);
  // A value that a full storage has refused stays out of the copy, or it would look deleted later.
  const stored = readValues(storage);
  writeCopy(storage, { ...copy, ...selectKeys(merged, (key) => stored[key] === wanted[key]) });
  writeConfirmed(storage, account);
}

/** Returns the changes that the account has not confirmed. */
export function findUnsent(storage: LearnerStorage): SyncedProgress {
  const own = reconcile(readCopy(storage), readValues(storage), {});
  return findNews(own, readConfirmed(storage) ?? {});
}

/**
 * Records the changes of a browser that cannot reach the account, so that they compete with those of
 * other devices. A browser that has not seen the account since the sign-in can only add to it,
 * so it records nothing, and returns false.
 */
export function recordOfflineChanges(storage: LearnerStorage): boolean {
  if (readConfirmed(storage) === undefined) return false;
  writeCopy(storage, { ...readCopy(storage), ...findUnsent(storage) });
  return true;
}

/** Deletes all progress that the account has confirmed. */
export function removeConfirmed(storage: LearnerStorage): void {
  const unsent = findUnsent(storage);
  // In this order, another tab never takes a missing value for a deletion.
  writeCopy(storage, unsent);
  storage.removeItem(CONFIRMED_KEY);
  writeValues(storage, listValues(unsent));
  storage.removeItem(SIGNED_OUT_KEY);
}

/** Moves the guest's marks to an account, unless drafts may show that the guest is somebody else. */
export function adoptGuestProgress(storage: LearnerStorage): void {
  if (countGuestDrafts() > 0) return;
  const guest = getStorageOf(NOBODY);
  const guestValues = readValues(guest);
  writeValues(storage, addValues(readValues(storage), guestValues));
  // What a full storage has refused stays with the guest.
  const adopted = readValues(storage);
  writeValues(guest, selectKeys(guestValues, (key) => !(key in adopted)));
}
