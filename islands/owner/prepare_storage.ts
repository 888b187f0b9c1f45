import { isAccount, NOBODY } from "@/lib/page_owner.ts";

/** Prefix of all keys that the site uses in the browser's storage. */
export const STORAGE_PREFIX = "truthlab:";

/** Storage key for the id of the learner who was last signed in. */
export const LAST_OWNER_KEY = `${STORAGE_PREFIX}owner`;

/**
 * Storage key for the list of signed-out texts that accounts have not taken over. It exists as soon
 * as a sign-in leaves anything with the signed-out browser.
 */
export const DECLINED_KEY = `${STORAGE_PREFIX}declined`;

/** Storage key for the progress that an account has last reported. A sign-out removes it. */
export const CONFIRMED_KEY = `${STORAGE_PREFIX}confirmed`;

/** Matches the keys of progress, which only `islands/sync/` adds to an account. */
const PROGRESS_KEY_PATTERN =
  /^truthlab:(?:progress|bets|stages|recall|declined|draft:warm-up\/.+)$/;

/** Matches the keys of an exercise's draft: its text, the server's version, and the undo history. */
const DRAFT_KEY_PATTERN = /:(?:draft|draft-base|history):([^/]+)$/;

/**
 * Returns the key under which a learner's value is stored. Without an account, that is `key`
 * itself.
 */
export function getStorageKey(owner: string, key: string): string {
  return isAccount(owner) ? `${STORAGE_PREFIX}${owner}:${key.slice(STORAGE_PREFIX.length)}` : key;
}

export function readLastOwner(storage: Storage): string {
  return storage.getItem(LAST_OWNER_KEY) || NOBODY;
}

/**
 * Prepares the browser's storage for the learner who is signed in now. Drafts and settings of an
 * anonymous learner move to the account that signs in, and are deleted for another anonymous one.
 * Accounts that have signed out lose the drafts that are on the server.
 */
export function prepareStorage(storage: Storage, owner: string): void {
  const previousOwner = readLastOwner(storage);
  // Version 1.0 stored an account's values under the keys of an anonymous learner.
  if (isAccount(previousOwner) && storage.getItem(DECLINED_KEY) === null) {
    moveKeys(storage, listKeysOf(storage, NOBODY), previousOwner);
  }
  removeServerData(storage, previousOwner === owner ? owner : NOBODY);
  if (!isAccount(previousOwner) && previousOwner !== owner) {
    const keys = listKeysOf(storage, NOBODY);
    const keysWithoutProgress = keys.filter((key) => !PROGRESS_KEY_PATTERN.test(key));
    if (isAccount(owner)) moveKeys(storage, keysWithoutProgress, owner);
    else if (owner === NOBODY) removeKeys(storage, keys);
    // Two tabs whose first requests overlap create two anonymous learners for one reader.
    else if (previousOwner !== NOBODY) removeKeys(storage, keysWithoutProgress);
  }
  if (isAccount(owner)) noteLeftWork(storage);
}

/** Lists the accounts that have signed out, but whose confirmed progress is still stored. */
export function listAccountsToClear(storage: Storage): string[] {
  return [...new Set(listKeys(storage).map(readOwnerFromKey))].filter((owner) =>
    owner !== readLastOwner(storage) &&
    storage.getItem(getStorageKey(owner, CONFIRMED_KEY)) !== null
  );
}

/** Lists an account's drafts that the server has not confirmed: `gcounter`, `gcounter.py`. */
export function listUnsentDrafts(storage: Storage, account: string): string[] {
  const names = listKeysOf(storage, account).flatMap((key) => readDraftName(key) ?? []);
  const read = (key: string) => storage.getItem(getStorageKey(account, STORAGE_PREFIX + key));
  return [...new Set(names)].filter((name) => {
    const source = read(`draft:${name}`);
    return source !== null && source !== readSource(read(`draft-base:${name}`));
  });
}

/** Deletes all data that the browser stores for a learner. */
export function forgetLearner(storage: Storage, owner: string): void {
  removeKeys(storage, [...listKeysOf(storage, NOBODY), ...listKeysOf(storage, owner)]);
}

/** Notifies the other tabs of this browser that the learner has changed. */
export function announceOwner(storage: Storage, owner: string): void {
  // Browsers only send an event if the value changes. Removing the key first ensures that it does;
  // the other tabs ignore the removal.
  storage.removeItem(LAST_OWNER_KEY);
  storage.setItem(LAST_OWNER_KEY, owner);
  if (owner === NOBODY) storage.removeItem(LAST_OWNER_KEY);
}

function noteLeftWork(storage: Storage): void {
  if (listKeysOf(storage, NOBODY).length === 0 || storage.getItem(DECLINED_KEY) !== null) return;
  try {
    storage.setItem(DECLINED_KEY, "[]");
  } catch {
    // The storage is full. The next page tries again to move what the account lacks.
  }
}

/** Moves anonymous keys to an account. What would replace one of its values or drafts stays. */
function moveKeys(storage: Storage, keys: readonly string[], account: string): void {
  const movableKeys = keys.filter((key) => {
    const name = readDraftName(key);
    const mainKey = name === undefined ? key : `${STORAGE_PREFIX}draft:${name}`;
    return storage.getItem(getStorageKey(account, mainKey)) === null;
  });
  for (const key of movableKeys) {
    const value = storage.getItem(key)!;
    // Delete the old copy first, since the storage may not have enough space for two.
    storage.removeItem(key);
    try {
      storage.setItem(getStorageKey(account, key), value);
    } catch {
      storage.setItem(key, value);
    }
  }
}

/** Deletes the drafts and results that accounts get back from the server, except for one owner. */
function removeServerData(storage: Storage, keptOwner: string): void {
  for (const owner of new Set(listKeys(storage).map(readOwnerFromKey))) {
    if (owner === keptOwner || !isAccount(owner)) continue;
    const unsentDrafts = listUnsentDrafts(storage, owner);
    for (const key of listKeysOf(storage, owner)) {
      const name = readDraftName(key);
      const isSentDraft = name !== undefined && !unsentDrafts.includes(name);
      if (isSentDraft || key.endsWith(":server-progress")) storage.removeItem(key);
    }
  }
}

function removeKeys(storage: Storage, keys: readonly string[]): void {
  for (const key of keys) storage.removeItem(key);
}

/** Returns all keys of the site except `LAST_OWNER_KEY`. */
function listKeys(storage: Storage): string[] {
  return Array.from({ length: storage.length }, (_, index) => storage.key(index)!)
    .filter((key) => key.startsWith(STORAGE_PREFIX) && key !== LAST_OWNER_KEY);
}

function listKeysOf(storage: Storage, owner: string): string[] {
  return listKeys(storage).filter((key) => readOwnerFromKey(key) === owner);
}

/** Returns the account that a key belongs to, or `NOBODY`. */
function readOwnerFromKey(key: string): string {
  return key.match(/^truthlab:(account-\w+):/)?.[1] ?? NOBODY;
}

function readDraftName(key: string): string | undefined {
  return key.match(DRAFT_KEY_PATTERN)?.[1];
}

function readSource(base: string | null): unknown {
  try {
    return JSON.parse(base ?? "{}").source;
  } catch {
    return undefined;
  }
}
