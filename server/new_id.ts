/**
 * Creates an id for the current time. Ids from the same process are ascending: see
 * `createIdGenerator`.
 */
export const newId = createIdGenerator();

/**
 * Returns a function that creates ascending ids, even within one millisecond or if the clock is set
 * back. Lists are sorted by id, so the newest entry must have the highest. Ids from different
 * processes are only as ordered as their clocks.
 *
 * @param now ms since 1970.
 */
export function createIdGenerator(now: () => number = Date.now): () => string {
  let [lastMs, place] = [0, 0];
  return () => {
    const ms = now();
    [lastMs, place] = ms > lastMs ? [ms, 0] : [lastMs, place + 1];
    return formatId(lastMs, place);
  };
}

/**
 * Creates an id for a time (ms since 1970) and a position among ids of that time. The id ends in 80
 * random bits, so that nobody can guess links that contain ids.
 */
export function formatId(ms: number, place: number): string {
  const randomPart = crypto.getRandomValues(new Uint8Array(10)).toHex();
  return ms.toString(36).padStart(9, "0") + place.toString(36).padStart(5, "0") + randomPart;
}

/** Returns the time and the position that `formatId` has put into an id. */
export function parseId(id: string): { readonly ms: number; readonly place: number } {
  return { ms: parseInt(id.slice(0, 9), 36), place: parseInt(id.slice(9, 14), 36) };
}
