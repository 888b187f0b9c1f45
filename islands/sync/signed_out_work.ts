/**
 * Progress from before the sign-in. It stays with the signed-out browser until the account has
 * confirmed it, and text stays there for good if the account has its own.
 */
import { hashText } from "@/engine/world/random.ts";
import { NOBODY } from "@/lib/page_owner.ts";
import {
  findAdditions,
  listValues,
  measureProgress,
  PROGRESS_BYTES_MAX,
  type ProgressEntry,
  type ProgressValues,
  selectKeys,
  type SyncedProgress,
} from "@/lib/synced_progress.ts";
import { getStorageOf } from "../owner/get_learner_storage.ts";
import { DECLINED_KEY } from "../owner/prepare_storage.ts";
import { readText, readValues, writeValues } from "./progress_values.ts";

/** Maximum number of declined texts that the browser remembers. */
const DECLINED_COUNT_MAX = 500;

/** Returns the entries that add the signed-out work to an account, as far as it has room. */
export function offerSignedOutWork(accountId: string, progress: SyncedProgress): SyncedProgress {
  const values = readValues(getStorageOf(NOBODY));
  const declined = readDeclined();
  const offered = selectKeys(values, (key) => !declined.includes(identify(accountId, key, values)));
  const offer: Record<string, ProgressEntry> = {};
  let freeBytes = PROGRESS_BYTES_MAX - measureProgress(progress);
  for (const [key, entry] of Object.entries(findAdditions(progress, offered))) {
    const bytes = measureProgress({ [key]: entry });
    if (bytes > freeBytes) continue;
    offer[key] = entry;
    freeBytes -= bytes;
  }
  return offer;
}

/** Removes what an account has taken over from the signed-out browser. */
export function removeAdoptedWork(accountId: string, account: SyncedProgress): void {
  const storage = getStorageOf(NOBODY);
  const [values, accountValues] = [readValues(storage), listValues(account)];
  const missing = findAdditions(account, values);
  const hasOtherText = (key: string) =>
    !(key in missing) && readText(key, values[key]) !== readText(key, accountValues[key]);
  writeValues(storage, selectKeys(values, (key) => key in missing || hasOtherText(key)));
  // Otherwise, a declined text would replace the account's as soon as the learner deletes that.
  const declined = Object.keys(values).filter(hasOtherText)
    .map((key) => identify(accountId, key, values));
  if (declined.length > 0) writeDeclined([...new Set([...readDeclined(), ...declined])]);
}

/** Returns a number for one text and one account, which reveals neither. */
function identify(accountId: string, key: string, values: ProgressValues): number {
  return hashText(`${accountId} ${key} ${values[key]}`);
}

function readDeclined(): readonly number[] {
  try {
    return [...JSON.parse(localStorage.getItem(DECLINED_KEY) ?? "[]")];
  } catch {
    return [];
  }
}

function writeDeclined(ids: readonly number[]): void {
  try {
    localStorage.setItem(DECLINED_KEY, JSON.stringify(ids.slice(-DECLINED_COUNT_MAX)));
  } catch {
    // The storage is full. The texts can still only fill a gap in the account.
  }
}
