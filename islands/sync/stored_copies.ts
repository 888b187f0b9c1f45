/** The two copies of an account's progress that a browser stores beside the pages' values. */
import type { LanguageName } from "@/languages/languages.ts";
import { isAccount } from "@/lib/page_owner.ts";
import { createSolvedEntry, isSyncedProgress, type SyncedProgress } from "@/lib/synced_progress.ts";
import { getStorageOf, type LearnerStorage } from "../owner/get_learner_storage.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { CONFIRMED_KEY } from "../owner/prepare_storage.ts";
import { createDrafts, nameStoredProgram } from "../workspace/drafts.ts";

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

/** Records that a warm-up's stored code is right, so that it beats another device's attempt. */
export function recordSolvedCode(warmUp: string, language: LanguageName, source: string): void {
  const { learnerId } = getPageOwner();
  const storage = getStorageOf(learnerId);
  const stored = createDrafts(`warm-up/${warmUp}`, () => storage, language).read();
  if (!isAccount(learnerId) || stored !== source) return;
  const [key, copy] = [`warm-ups|${nameStoredProgram(warmUp, language)}`, readCopy(storage)];
  writeCopy(storage, { ...copy, [key]: createSolvedEntry(copy[key], JSON.stringify(source)) });
}

function read(storage: LearnerStorage, key: string): SyncedProgress | undefined {
  try {
    const progress: unknown = JSON.parse(storage.getItem(key) ?? "null");
    return isSyncedProgress(progress) ? progress : undefined;
  } catch {
    return undefined;
  }
}

function write(storage: LearnerStorage, key: string, progress: SyncedProgress): void {
  try {
    storage.setItem(key, JSON.stringify(progress));
  } catch {
    // The storage is full. The next synchronization finds the same changes again.
  }
}
