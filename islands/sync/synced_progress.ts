/**
 * An account's progress, as a CRDT: browsers and the server can merge their copies in any order.
 * It uses no clocks. Of two values for one key, the greater one wins, such as the later stage. To
 * lower or delete a value, a browser starts a new epoch for its key, and the later epoch wins.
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

const NO_ENTRY: ProgressEntry = [0, -1, ""];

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

/** Updates a copy with the values that its browser has now. */
export function recordValues(progress: SyncedProgress, values: ProgressValues): SyncedProgress {
  const keys = Object.keys({ ...progress, ...values });
  return Object.fromEntries(keys.map((key) => {
    const old = progress[key] ?? NO_ENTRY;
    const entry = createEntry(old[0], values[key]);
    return [key, isAfter(old, entry) ? createEntry(old[0] + 1, values[key]) : entry];
  }));
}

/**
 * Returns entries for values that an account takes over. They are in its current epochs, so they
 * neither undo its progress nor get lost to something that it deleted earlier.
 */
export function adoptValues(account: SyncedProgress, values: ProgressValues): SyncedProgress {
  return Object.fromEntries(
    Object.entries(values).map(([key, json]) => [key, createEntry(account[key]?.[0] ?? 0, json)]),
  );
}

export function listValues(progress: SyncedProgress): ProgressValues {
  const pairs = Object.entries(progress).map(([key, [, , json]]) => [key, json]);
  return Object.fromEntries(pairs.filter(([, json]) => json !== ""));
}

export function isSyncedProgress(value: unknown): value is SyncedProgress {
  if (typeof value !== "object" || value === null) return false;
  return Object.entries(value).every(([key, entry]) =>
    key.includes(KEY_SEPARATOR) && Array.isArray(entry) && entry.length === 3 &&
    Number.isSafeInteger(entry[0]) && Number.isFinite(entry[1]) && typeof entry[2] === "string" &&
    (entry[2] === "" || isJson(entry[2]))
  );
}

function createEntry(epoch: number, json: string | undefined): ProgressEntry {
  return json === undefined ? [epoch, -1, ""] : [epoch, rank(JSON.parse(json)), json];
}

/** More is better: true, a higher number, a longer text, or an answer with a later time. */
function rank(value: unknown): number {
  if (typeof value === "string") return value.length;
  return Math.max(0, Number(Object(value).at ?? value) || 0);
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
