/**
 * An account's marks and numbers, as a CRDT: browsers and the server can merge them in any order.
 * Of two values for one key, the greater one wins, such as the later stage or the later answer. To
 * lower or delete a value, a browser starts a new epoch for its key, and the later epoch wins.
 *
 * That order only decides between browsers that could not reach the account. All others ask it
 * first, and `reconcile()` keeps them from replacing a value that they have not seen. Typed
 * text has no such order: see `draft.ts`, and `progress_texts.ts` for its entries in the API.
 */

/** Entries are compared part by part. `json` is the value, or "" if it has been deleted. */
export type ProgressEntry = readonly [epoch: number, rank: number, json: string];

/** Entries by key. A key is the path of a value, such as `bets|clocks|before`. */
export type SyncedProgress = Readonly<Record<string, ProgressEntry>>;

/** The JSON of each value that has not been deleted, by key. */
export type ProgressValues = Readonly<Record<string, string>>;

export const KEY_SEPARATOR = "|";
/** Maximum size of an account's progress, as JSON. */
export const PROGRESS_BYTES_MAX = 256 * 1024;

/** Matches the keys of counts. A bet is a number too, but a higher one is no better. */
const COUNT_KEY_PATTERN = /^(?:stages\||recall\|asked$)/;

export function mergeProgress(one: SyncedProgress, other: SyncedProgress): SyncedProgress {
  return { ...one, ...findNews(other, one) };
}

/** Returns the entries of `progress` that would change `known`. */
export function findNews(progress: SyncedProgress, known: SyncedProgress): SyncedProgress {
  return Object.fromEntries(
    Object.entries(progress).filter(([key, entry]) =>
      !(key in known) || isAfter(entry, known[key])
    ),
  );
}

/**
 * Merges the account's progress into a browser's copy, and adds what the browser has changed since.
 * If the account has changed the same value, the account's stays, unless it is the lower count.
 */
export function reconcile(
  copy: SyncedProgress,
  values: ProgressValues,
  account: SyncedProgress,
): SyncedProgress {
  const merged = mergeProgress(copy, account);
  const [seen, latest] = [listValues(copy), listValues(merged)];
  const changes = Object.keys({ ...seen, ...values })
    .filter((key) => values[key] !== seen[key])
    .filter((key) => latest[key] === seen[key] || isHigherCount(key, values[key], latest[key]))
    .map((key) => [key, changeEntry(merged[key], values[key])]);
  return { ...merged, ...Object.fromEntries(changes) };
}

/** Adds values from outside an account. They only fill gaps, or raise a count. */
export function addValues(own: ProgressValues, added: ProgressValues): ProgressValues {
  return { ...added, ...selectKeys(own, (key) => !isHigherCount(key, added[key], own[key])) };
}

export function listValues(progress: SyncedProgress): ProgressValues {
  const pairs = Object.entries(progress).map(([key, [, , json]]) => [key, json]);
  return Object.fromEntries(pairs.filter(([, json]) => json !== ""));
}

export function selectKeys<Value>(
  record: Readonly<Record<string, Value>>,
  isSelected: (key: string) => boolean,
): Record<string, Value> {
  return Object.fromEntries(Object.entries(record).filter(([key]) => isSelected(key)));
}

/** Returns the size that counts toward `PROGRESS_BYTES_MAX`. */
export function measureProgress(progress: SyncedProgress): number {
  return new Blob([JSON.stringify(progress)]).size;
}

export function isSyncedProgress(value: unknown): value is SyncedProgress {
  if (typeof value !== "object" || value === null) return false;
  return Object.entries(value).every(([key, entry]) =>
    key.includes(KEY_SEPARATOR) && Array.isArray(entry) && entry.length === 3 &&
    Number.isSafeInteger(entry[0]) && Number.isFinite(entry[1]) && typeof entry[2] === "string" &&
    (entry[2] === "" || isJson(entry[2]))
  );
}

/** Returns an entry that replaces `old`, in the same epoch if possible. */
function changeEntry(old: ProgressEntry | undefined, json: string | undefined): ProgressEntry {
  if (old === undefined) return createEntry(0, json);
  if (old[2] === (json ?? "")) return old;
  const entry = createEntry(old[0], json);
  return isAfter(entry, old) ? entry : createEntry(old[0] + 1, json);
}

function createEntry(epoch: number, json: string | undefined): ProgressEntry {
  return json === undefined ? [epoch, -1, ""] : [epoch, rank(JSON.parse(json)), json];
}

/** More is better: true, a higher number, a longer text, or an answer with a later time. */
function rank(value: unknown): number {
  if (typeof value === "string") return value.length;
  return Math.max(0, Number(Object(value).at ?? value) || 0);
}

function isHigherCount(key: string, json: string | undefined, other: string | undefined): boolean {
  return COUNT_KEY_PATTERN.test(key) && Number(json) > Number(other);
}

function isAfter(one: ProgressEntry, other: ProgressEntry): boolean {
  const index = one.findIndex((part, index) => part !== other[index]);
  return index !== -1 && one[index] > other[index];
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
