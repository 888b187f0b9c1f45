/** The two copies of an account's progress that a browser stores beside the pages' values. */
import { isSyncedProgress, type SyncedProgress } from "@/lib/synced_progress.ts";
import { CONFIRMED_KEY, type LearnerStorage, readJson } from "../owner/storage_keys.ts";

const COPY_KEY = "truthlab:synced";

/**
 * Returns the browser's copy: what it has from the account, and the changes that it has recorded.
 * A page's value that differs from it is a change that has not been recorded yet.
 */
export function readCopy(storage: LearnerStorage): SyncedProgress {
  return read(storage, COPY_KEY) ?? {};
}

export function writeCopy(storage: LearnerStorage, copy: SyncedProgress): void {
  if (Object.keys(copy).length === 0) storage.removeItem(COPY_KEY);
  else write(storage, COPY_KEY, copy);
}

/** Returns the account's last answer, or undefined if there has been none since the sign-in. */
export function readConfirmed(storage: LearnerStorage): SyncedProgress | undefined {
  return read(storage, CONFIRMED_KEY);
}

export function writeConfirmed(storage: LearnerStorage, account: SyncedProgress): void {
  write(storage, CONFIRMED_KEY, account);
}

function read(storage: LearnerStorage, key: string): SyncedProgress | undefined {
  const progress = readJson(storage, key);
  return isSyncedProgress(progress) ? progress : undefined;
}

function write(storage: LearnerStorage, key: string, progress: SyncedProgress): void {
  try {
    storage.setItem(key, JSON.stringify(progress));
  } catch {
    // The storage is full. The next synchronization finds the same changes again.
  }
}
