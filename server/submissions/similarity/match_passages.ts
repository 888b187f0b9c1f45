import { hashTokenRuns, NOISE_THRESHOLD, winnow } from "./winnow.ts";

/** A run of tokens that two programs share. */
export interface SharedPassage {
  /** Index of its first token in one program. */
  readonly one: number;
  /** Index of its first token in the other program. */
  readonly other: number;
  /** Number of tokens. */
  readonly length: number;
}

/** Maximum number of positions to compare for a run of tokens that occurs often in a program. */
const POSITIONS_MAX = 50;

/**
 * Returns the passages that two programs share, longest first and without overlaps. Each grows from
 * a shared fingerprint as far as the tokens agree, so a hash collision cannot create one.
 */
export function matchPassages(
  one: readonly string[],
  other: readonly string[],
  common: ReadonlySet<number>,
): SharedPassage[] {
  const positionsByHash = findPositions(other, common);
  const passages: SharedPassage[] = [];
  // Ends of the last passages in the first program, by diagonal: the difference between a passage's
  // positions in both programs. Passages on the same diagonal do not overlap.
  const endsByDiagonal = new Map<number, number>();
  let comparisonCount = 0;
  for (const { hash, at } of winnow(one)) {
    if (comparisonCount > COMPARISONS_MAX) break;
    for (const place of positionsByHash.get(hash) ?? []) {
      if ((endsByDiagonal.get(place - at) ?? 0) > at) continue;
      const passage = extendMatch(one, other, { at, place });
      comparisonCount += passage.length;
      if (passage.length < NOISE_THRESHOLD) continue;
      endsByDiagonal.set(place - at, passage.one + passage.length);
      passages.push(passage);
    }
  }
  passages.sort((a, b) => b.length - a.length || a.one - b.one || a.other - b.other);
  return removeOverlaps(passages);
}

function findPositions(
  kinds: readonly string[],
  common: ReadonlySet<number>,
): Map<number, number[]> {
  const positionsByHash = new Map<number, number[]>();
  for (const [at, hash] of hashTokenRuns(kinds).entries()) {
    if (common.has(hash)) continue;
    const positions = positionsByHash.get(hash) ?? [];
    if (positions.length === 0) positionsByHash.set(hash, positions);
    if (positions.length < POSITIONS_MAX) positions.push(at);
  }
  return positionsByHash;
}

/**
 * Maximum number of tokens to compare, which is fifty times the length of a long program. Without a
 * limit, repetitive programs would take quadratic time.
 */
const COMPARISONS_MAX = 1_000_000;

/**
 * Extends a match to all equal tokens around it.
 *
 * @param position a matching token: its index `at` in the first program, and `place` in the other.
 */
function extendMatch(
  one: readonly string[],
  other: readonly string[],
  position: { readonly at: number; readonly place: number },
): SharedPassage {
  const { at, place } = position;
  let [start, end] = [0, 0];
  while (
    at + end < one.length && one[at + end] === other[place + end] && place + end < other.length
  ) {
    end++;
  }
  while (at - start > 0 && place - start > 0 && one[at - start - 1] === other[place - start - 1]) {
    start++;
  }
  return { one: at - start, other: place - start, length: start + end };
}

/** Removes passages that overlap a longer one. */
function removeOverlaps(passages: readonly SharedPassage[]): SharedPassage[] {
  const [claimedTokens, otherClaimedTokens] = [new Set<number>(), new Set<number>()];
  return passages.filter(({ one, other, length }) => {
    for (let each = 0; each < length; each++) {
      if (claimedTokens.has(one + each) || otherClaimedTokens.has(other + each)) return false;
    }
    for (let each = 0; each < length; each++) {
      claimedTokens.add(one + each);
      otherClaimedTokens.add(other + each);
    }
    return true;
  });
}
