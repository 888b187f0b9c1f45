import { giveWay } from "@/server/give_way.ts";
import { splitIntoBatches } from "@/server/db/split_into_batches.ts";
import { countShared, type SortedHashes, sortHashes, withoutHashes } from "./sorted_hashes.ts";
import { hashTokenRuns, NOISE_THRESHOLD, winnow } from "./winnow.ts";

export interface FingerprintedProgram {
  readonly id: string;
  readonly fingerprints: SortedHashes;
  /** Hashes of all runs of `NOISE_THRESHOLD` tokens. The fingerprints are a selection of them. */
  readonly tokenRunHashes: SortedHashes;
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
  /** In no particular order. */
  readonly pairs: readonly SimilarPair[];
  /** False if a program shares code with too many others to be paired with them all. */
  readonly hasAllPairs: boolean;
}

/** Minimum similarity for a pair to be listed. Independent programs often share 20% to 45%. */
export const SIMILARITY_MIN = 0.5;

export function fingerprintProgram(id: string, kinds: readonly string[]): FingerprintedProgram {
  const fingerprints = sortHashes(winnow(kinds).map(({ hash }) => hash));
  return { id, fingerprints, tokenRunHashes: sortHashes(hashTokenRuns(kinds)) };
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

/** Maximum number of partners that one program looks for. It keeps time and memory linear. */
export const PARTNERS_MAX = 100;
/** Number of shared fingerprints after which a program stops looking for better partners. */
const LOOKUPS_MAX = 1_000;

/**
 * Pairs each program with those that share the most of its rarest fingerprints, since these give a copy
 * away. Ignores the hashes of `findCommonHashes`.
 */
export async function findSimilarPairs(
  programs: readonly FingerprintedProgram[],
  common: ReadonlySet<number>,
): Promise<SimilarityComparison> {
  const distinctive: DistinctiveCode[] = [];
  const programsByHash = new Map<number, number[]>();
  for (const { id, fingerprints: all } of programs) {
    await giveWay();
    const fingerprints = withoutHashes(all, common);
    if (fingerprints.length < DISTINCTIVE_FINGERPRINTS_MIN) continue;
    for (const hash of fingerprints) programsByHash.getOrInsert(hash, []).push(distinctive.length);
    distinctive.push({ id, fingerprints });
  }
  const pairs: SimilarPair[] = [];
  const partnersByProgram: number[][] = [];
  for (const [index, program] of distinctive.entries()) {
    await giveWay();
    const partners = choosePartners(index, program.fingerprints, programsByHash);
    partnersByProgram.push(partners);
    for (const partner of partners) {
      if (partner > index) pairs.push(measurePair(program, distinctive[partner]));
      else if (!partnersByProgram[partner].includes(index)) {
        pairs.push(measurePair(distinctive[partner], program));
      }
    }
  }
  return { pairs, hasAllPairs: partnersByProgram.every(({ length }) => length < PARTNERS_MAX) };
}

/** A program without the fingerprints of common code. */
type DistinctiveCode = Pick<FingerprintedProgram, "id" | "fingerprints">;

export function measurePair(one: DistinctiveCode, other: DistinctiveCode): SimilarPair {
  const shared = countShared(one.fingerprints, other.fingerprints);
  const smallerCount = Math.min(one.fingerprints.length, other.fingerprints.length);
  return { one: one.id, other: other.id, shared, similarity: shared / Math.max(1, smallerCount) };
}

/** Programs are identified by their indexes here. */
function choosePartners(
  program: number,
  fingerprints: SortedHashes,
  programsByHash: ReadonlyMap<number, readonly number[]>,
): number[] {
  const groups = Array.from(fingerprints, (hash) => programsByHash.get(hash)!);
  const hitsByPartner = new Map<number, number>();
  let lookups = 0;
  for (const group of groups.sort((one, other) => one.length - other.length)) {
    if (lookups >= LOOKUPS_MAX && hitsByPartner.size > PARTNERS_MAX) break;
    for (const partner of group.slice(0, LOOKUPS_MAX)) {
      hitsByPartner.set(partner, (hitsByPartner.get(partner) ?? 0) + 1);
    }
    lookups += group.length;
  }
  hitsByPartner.delete(program);
  return [...hitsByPartner].sort(([, one], [, other]) => other - one).slice(0, PARTNERS_MAX)
    .map(([partner]) => partner);
}

/**
 * Returns the hashes of the code that learners were given. That includes the runs of our programs
 * that only join two given passages, as anybody does who pastes a hint into the starter.
 */
export function findGivenHashes(
  givenKinds: readonly (readonly string[])[],
  ourKinds: readonly (readonly string[])[],
): Set<number> {
  const given = new Set(givenKinds.flatMap((kinds) => hashTokenRuns(kinds)));
  const joints = ourKinds.flatMap((kinds) => {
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

/** Returns the first pairs in the order of `sortPairs`, without one long sort. */
export async function selectClosestPairs(
  pairs: readonly SimilarPair[],
  count: number,
): Promise<SimilarPair[]> {
  let closest: SimilarPair[] = [];
  for (const batch of splitIntoBatches(pairs)) {
    await giveWay();
    closest = sortPairs([...closest, ...batch]).slice(0, count);
  }
  return closest;
}

/**
 * Returns the hashes to ignore: the given ones, and those in more than half of the programs.
 * Counts all hashes and not only fingerprints, whose selection depends on the surrounding code.
 */
export async function findCommonHashes(
  programs: readonly FingerprintedProgram[],
  given: ReadonlySet<number>,
): Promise<Set<number>> {
  const common = new Set(given);
  if (programs.length < COMMON_CODE_PROGRAMS_MIN) return common;
  const counts = new Map<number, number>();
  for (const { tokenRunHashes } of programs) {
    await giveWay();
    for (const hash of tokenRunHashes) {
      const count = (counts.get(hash) ?? 0) + 1;
      counts.set(hash, count);
      if (count > programs.length * COMMON_FRACTION) common.add(hash);
    }
  }
  return common;
}
