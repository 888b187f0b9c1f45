/** Where the browser stores each learner's values. All guests of a browser count as `NOBODY`. */
import { isAccount, NOBODY } from "@/lib/page_owner.ts";

/** Prefix of all keys that the site uses in the browser's storage. */
export const STORAGE_PREFIX = "truthlab:";

/** Storage key for the id of the learner who was last signed in. */
export const LAST_OWNER_KEY = `${STORAGE_PREFIX}owner`;

/** Storage key for the progress that an account has last reported. A sign-out removes it. */
export const CONFIRMED_KEY = `${STORAGE_PREFIX}confirmed`;

/** Storage key for the passes and wins that the server has last reported. A sign-out removes it. */
export const SERVER_MARKS_KEY = `${STORAGE_PREFIX}server-progress`;

/** Storage key for the winning runs of games that the server lacks. They outlast a sign-out. */
export const UNSENT_RUNS_KEY = `${STORAGE_PREFIX}unsent-runs`;

/** Storage key for the latest results of Run, with their programs. A sign-out removes it. */
export const LATEST_WORK_KEY = `${STORAGE_PREFIX}latest-work`;

/** Storage key that asks `islands/sync/` to delete an account's confirmed progress. */
export const SIGNED_OUT_KEY = `${STORAGE_PREFIX}signed-out`;

/** The browser's storage, which may be full, disabled or missing. */
export type BrowserStorage = Pick<Storage, "getItem" | "setItem">;

/** One learner's part of the browser's storage. The methods throw if the browser denies access. */
export interface LearnerStorage extends Pick<Storage, "getItem" | "setItem" | "removeItem"> {
  listKeys(): string[];
}

/** Returns the storage of any learner. Its writes send no event. */
export function getStorageOf(owner: string): LearnerStorage {
  const account = isAccount(owner) ? owner : NOBODY;
  const prefix = account === NOBODY ? STORAGE_PREFIX : `${STORAGE_PREFIX}${account}:`;
  const locate = (key: string) => key.replace(STORAGE_PREFIX, prefix);
  return {
    getItem: (key) => localStorage.getItem(locate(key)),
    setItem: (key, value) => localStorage.setItem(locate(key), value),
    removeItem: (key) => localStorage.removeItem(locate(key)),
    listKeys: () =>
      listKeys().filter((key) => readOwnerFromKey(key) === account)
        .map((key) => key.replace(prefix, STORAGE_PREFIX)),
  };
}

/** Lists the accounts that have signed out, but whose confirmed progress is still stored. */
export function listSignedOutAccounts(): string[] {
  try {
    return listStoredOwners().filter((owner) =>
      getStorageOf(owner).getItem(SIGNED_OUT_KEY) !== null
    );
  } catch {
    return [];
  }
}

/** Lists the accounts for which the browser stores anything, and `NOBODY` for a guest. */
export function listStoredOwners(): string[] {
  return [...new Set(listKeys().map(readOwnerFromKey))];
}

/** Returns `NOBODY` if the browser denies access to its storage. */
export function readLastOwner(): string {
  try {
    return localStorage.getItem(LAST_OWNER_KEY) || NOBODY;
  } catch {
    return NOBODY;
  }
}

/** Returns a stored value, or undefined if it is missing, damaged or inaccessible. */
export function readJson(storage: Pick<Storage, "getItem">, key: string): unknown {
  try {
    return JSON.parse(storage.getItem(key) ?? "null") ?? undefined;
  } catch {
    return undefined;
  }
}

/**
 * Replaces a value by one in another place. Deletes the old one first, since the storage may not have
 * room for both, and puts it back if `write` fails.
 */
export function moveValue(
  storage: LearnerStorage,
  key: string,
  write: (value: string) => void,
): void {
  const value = storage.getItem(key);
  if (value === null) return;
  storage.removeItem(key);
  try {
    write(value);
  } catch {
    storage.setItem(key, value);
  }
}

function listKeys(): string[] {
  return Array.from({ length: localStorage.length }, (_, index) => localStorage.key(index)!)
    .filter((key) => key.startsWith(STORAGE_PREFIX) && key !== LAST_OWNER_KEY);
}

function readOwnerFromKey(key: string): string {
  return key.match(/^truthlab:(account-\w+):/)?.[1] ?? NOBODY;
}
