/** A set of hashes in ascending order. It takes a tenth of the memory of a `Set`. */
export type SortedHashes = Uint32Array;

export function sortHashes(hashes: readonly number[]): SortedHashes {
  return Uint32Array.from(hashes).sort().filter((hash, at, all) => hash !== all[at - 1]);
}

export function withoutHashes(hashes: SortedHashes, ignored: ReadonlySet<number>): SortedHashes {
  return hashes.filter((hash) => !ignored.has(hash));
}

export function countShared(one: SortedHashes, other: SortedHashes): number {
  let count = 0;
  for (let at = 0, otherAt = 0; at < one.length && otherAt < other.length;) {
    const difference = one[at] - other[otherAt];
    if (difference === 0) count++;
    if (difference <= 0) at++;
    if (difference >= 0) otherAt++;
  }
  return count;
}
