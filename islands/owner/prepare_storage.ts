import { isAccount, NOBODY } from "@/lib/page_owner.ts";

/** Prefix of all keys that the site uses in the browser's storage. */
export const STORAGE_PREFIX = "truthlab:";

/** Storage key for the id of the learner who was last signed in. */
export const LAST_OWNER_KEY = `${STORAGE_PREFIX}owner`;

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
 * Prepares the browser's storage for the learner who is signed in now. Data of an anonymous learner
 * moves to the account that signs in, and is deleted for everybody else. Drafts of other accounts
 * are deleted once they are on the server, from which the learner gets them back.
 */
export function prepareStorage(storage: Storage, owner: string): void {
  const previousOwner = readLastOwner(storage);
  const receivingAccount = isAccount(previousOwner) ? previousOwner : owner;
  if (isAccount(receivingAccount)) moveAnonymousKeys(storage, receivingAccount);
  const keepsAnonymousData = isAccount(owner)
    ? receivingAccount === owner
    : previousOwner === NOBODY || previousOwner === owner;
  const unsentDrafts = listUnsentDrafts(storage);
  for (const key of listKeys(storage)) {
    const account = readAccountFromKey(key);
    const isKept = account === undefined
      ? keepsAnonymousData
      : account === owner || !DRAFT_KEY_PATTERN.test(key) || isDraftIn(unsentDrafts, key);
    if (!isKept) storage.removeItem(key);
  }
}

/** Deletes all data that the browser stores for a learner. */
export function forgetLearner(storage: Storage, owner: string): void {
  for (const key of listKeys(storage)) {
    const account = readAccountFromKey(key);
    if (account === undefined || account === owner) storage.removeItem(key);
  }
}

/** Notifies the other tabs of this browser that the learner has changed. */
export function announceOwner(storage: Storage, owner: string): void {
  // Browsers only send an event if the value changes. Removing the key first ensures that it does;
  // the other tabs ignore the removal.
  storage.removeItem(LAST_OWNER_KEY);
  storage.setItem(LAST_OWNER_KEY, owner);
  if (owner === NOBODY) storage.removeItem(LAST_OWNER_KEY);
}

/**
 * Moves the data of an anonymous learner to an account. Does not overwrite the account's unsent
 * drafts.
 */
function moveAnonymousKeys(storage: Storage, account: string): void {
  const unsentDrafts = listUnsentDrafts(storage);
  const movableKeys = listKeys(storage).filter((key) =>
    readAccountFromKey(key) === undefined && !isDraftIn(unsentDrafts, getStorageKey(account, key))
  );
  for (const key of movableKeys) {
    const [value, accountValue] = [
      storage.getItem(key)!,
      storage.getItem(getStorageKey(account, key)),
    ];
    // Delete the old copy first, since the storage may not have enough space for two.
    storage.removeItem(key);
    try {
      const isReplaced = accountValue === null || DRAFT_KEY_PATTERN.test(key);
      storage.setItem(
        getStorageKey(account, key),
        isReplaced ? value : mergeValues(accountValue, value),
      );
    } catch {
      storage.setItem(key, value);
    }
  }
}

/** Returns all keys of the site except `LAST_OWNER_KEY`. */
function listKeys(storage: Storage): string[] {
  return Array.from({ length: storage.length }, (_, index) => storage.key(index)!)
    .filter((key) => key.startsWith(STORAGE_PREFIX) && key !== LAST_OWNER_KEY);
}

function readAccountFromKey(key: string): string | undefined {
  return key.match(/^truthlab:(account-\w+):/)?.[1];
}

/**
 * Matches the keys that belong to a draft: its text, the version on the server, and the undo
 * history.
 */
const DRAFT_KEY_PATTERN = /(?:^truthlab:|:)(?:draft|draft-base|history):(.+)$/;

function isDraftIn(drafts: ReadonlySet<string>, key: string): boolean {
  const slug = key.match(DRAFT_KEY_PATTERN)?.[1];
  return slug !== undefined && drafts.has(`${readAccountFromKey(key)} ${slug}`);
}

/** Returns the accounts' drafts with changes that are not on the server yet, as `ACCOUNT SLUG`. */
function listUnsentDrafts(storage: Storage): ReadonlySet<string> {
  const unsentDrafts = listKeys(storage).flatMap((key) => {
    const [, account, slug] = key.match(/^truthlab:(account-\w+):draft:(.+)$/) ?? [];
    if (account === undefined) return [];
    const sentSource = readSource(
      storage.getItem(getStorageKey(account, `${STORAGE_PREFIX}draft-base:${slug}`)),
    );
    return sentSource === storage.getItem(key) ? [] : [`${account} ${slug}`];
  });
  return new Set(unsentDrafts);
}

function readSource(base: string | null): unknown {
  try {
    return JSON.parse(base ?? "{}").source;
  } catch {
    return undefined;
  }
}

/**
 * Merges a value that an anonymous learner has stored in this browser into the value of their
 * account. Both are JSON. Combines lists, without duplicates, and merges objects field by field. If
 * both objects have a field, the account's value wins. But two lists are combined there too. And if
 * the field is an object, such as the answers to all questions, its own fields are merged, and the
 * anonymous learner's values win.
 */
export function mergeValues(accountText: string, anonymousText: string): string {
  const [accountValue, anonymousValue] = [parseJson(accountText), parseJson(anonymousText)];
  if (Array.isArray(accountValue) && Array.isArray(anonymousValue)) {
    const accountItems = new Set(accountValue.map((item) => JSON.stringify(item)));
    return JSON.stringify([
      ...accountValue,
      ...anonymousValue.filter((item) => !accountItems.has(JSON.stringify(item))),
    ]);
  }
  if (!isRecord(accountValue) || !isRecord(anonymousValue)) return accountText;
  const mergedEntries = Object.entries(anonymousValue).map(([name, value]) => {
    const accountPart = accountValue[name];
    if (accountPart === undefined) return [name, value];
    if (Array.isArray(accountPart) && Array.isArray(value)) {
      return [name, [...new Set([...accountPart, ...value])]];
    }
    return [
      name,
      isRecord(accountPart) && isRecord(value) ? { ...accountPart, ...value } : accountPart,
    ];
  });
  return JSON.stringify({ ...accountValue, ...Object.fromEntries(mergedEntries) });
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
