import { hashTokenRuns, NOISE_THRESHOLD, winnow } from "./winnow.ts";

/** A program with its tokens and fingerprints. */
export interface FingerprintedProgram {
  readonly id: string;
  /** The kinds of its tokens, in order. */
  readonly kinds: readonly string[];
  readonly fingerprints: ReadonlySet<number>;
  /** Hashes of all runs of `NOISE_THRESHOLD` tokens. The fingerprints are a selection of them. */
  readonly tokenRunHashes: ReadonlySet<number>;
}

/** Two programs that share fingerprints. */
export interface SimilarPair {
  /** Ids of the two programs. */
  readonly one: string;
  readonly other: string;
  /** Number of fingerprints that both programs have, without those of common code. */
  readonly shared: number;
  /**
   * Overlap coefficient of the two programs, from 0 to 1: `shared` divided by the number of
   * fingerprints of the program with fewer. Fingerprints of common code do not count.
   */
  readonly similarity: number;
}

export interface SimilarityComparison {
  /** Sorted by similarity, highest first. */
  readonly pairs: readonly SimilarPair[];
  /** Fingerprints to ignore: part of the starter, or present in most programs. */
  readonly commonHashes: ReadonlySet<number>;
}

/** Minimum similarity for a pair to be listed. Independent programs often share 20% to 45%. */
export const SIMILARITY_MIN = 0.5;

export function fingerprintProgram(id: string, kinds: readonly string[]): FingerprintedProgram {
  const fingerprints = new Set(winnow(kinds).map(({ hash }) => hash));
  return { id, kinds, fingerprints, tokenRunHashes: new Set(hashTokenRuns(kinds)) };
}

/**
 * Minimum number of programs for ignoring common code. With three programs, two copies would count
 * as common.
 */
const COMMON_CODE_PROGRAMS_MIN = 10;
/**
 * Maximum fraction of programs that may contain a fingerprint. More common code is ignored, as part
 * of the usual solution.
 */
const COMMON_FRACTION = 0.5;
/**
 * Minimum number of a program's fingerprints without those of common code. Programs with fewer are
 * too short to compare.
 */
const DISTINCTIVE_FINGERPRINTS_MIN = 4;

/**
 * Compares all programs with each other. Ignores the hashes of `findGivenHashes`, and
 * those in more than half of the programs if there are at least ten. An index from
 * fingerprint to programs makes this fast, since programs that share nothing are never compared.
 */
export function findSimilarPairs(
  programs: readonly FingerprintedProgram[],
  given: ReadonlySet<number>,
): SimilarityComparison {
  const programIdsByHash = new Map<number, string[]>();
  for (const { id, fingerprints } of programs) {
    for (const hash of fingerprints) {
      const programIds = programIdsByHash.get(hash);
      if (programIds) programIds.push(id);
      else programIdsByHash.set(hash, [id]);
    }
  }
  const common = findCommonHashes(programs, given);
  const fingerprintCounts = new Map(programs.map(({ id, fingerprints }) => [
    id,
    [...fingerprints].filter((hash) => !common.has(hash)).length,
  ]));
  const pairs: SimilarPair[] = [];
  for (const [one, sharedCounts] of countSharedFingerprints(programIdsByHash, common)) {
    for (const [other, shared] of sharedCounts) {
      const smallerCount = Math.min(fingerprintCounts.get(one)!, fingerprintCounts.get(other)!);
      if (smallerCount >= DISTINCTIVE_FINGERPRINTS_MIN) {
        pairs.push({ one, other, shared, similarity: shared / smallerCount });
      }
    }
  }
  return { pairs: sortPairs(pairs), commonHashes: common };
}

/**
 * Returns the hashes of the code that learners were given. That includes the runs of our programs
 * that only join two given passages, as anybody does who pastes a hint into the starter.
 */
export function findGivenHashes(
  givenKinds: readonly (readonly string[])[],
  ours: readonly FingerprintedProgram[],
): Set<number> {
  const given = new Set(givenKinds.flatMap((kinds) => hashTokenRuns(kinds)));
  const joints = ours.flatMap(({ kinds }) => {
    const hashes = hashTokenRuns(kinds);
    const isTokenGiven = kinds.map(() => false);
    for (const [at, hash] of hashes.entries()) {
      if (given.has(hash)) isTokenGiven.fill(true, at, at + NOISE_THRESHOLD);
    }
    return hashes.filter((_, at) => isTokenGiven.slice(at, at + NOISE_THRESHOLD).every(Boolean));
  });
  return given.union(new Set(joints));
}

/** Sorts pairs by similarity, highest first. */
export function sortPairs(pairs: readonly SimilarPair[]): SimilarPair[] {
  return pairs.toSorted((a, b) =>
    b.similarity - a.similarity || b.shared - a.shared || a.one.localeCompare(b.one)
  );
}

/**
 * Finds hashes to ignore. Counts all hashes and not only fingerprints, whose selection depends on
 * the surrounding code.
 */
function findCommonHashes(
  programs: readonly FingerprintedProgram[],
  given: ReadonlySet<number>,
): Set<number> {
  const common = new Set(given);
  if (programs.length < COMMON_CODE_PROGRAMS_MIN) return common;
  const counts = new Map<number, number>();
  for (const { tokenRunHashes } of programs) {
    for (const hash of tokenRunHashes) counts.set(hash, (counts.get(hash) ?? 0) + 1);
  }
  for (const [hash, count] of counts) {
    if (count > programs.length * COMMON_FRACTION) common.add(hash);
  }
  return common;
}

function countSharedFingerprints(
  index: ReadonlyMap<number, readonly string[]>,
  common: ReadonlySet<number>,
): Map<string, Map<string, number>> {
  const counts = new Map<string, Map<string, number>>();
  for (const [hash, ids] of index) {
    if (common.has(hash)) continue;
    for (let first = 0; first < ids.length; first++) {
      const sharedCounts = counts.get(ids[first]) ?? new Map<string, number>();
      counts.set(ids[first], sharedCounts);
      for (let second = first + 1; second < ids.length; second++) {
        sharedCounts.set(ids[second], (sharedCounts.get(ids[second]) ?? 0) + 1);
      }
    }
  }
  return counts;
}
