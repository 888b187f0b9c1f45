import { type FingerprintedProgram, type SimilarPair, sortPairs } from "./find_similar_pairs.ts";
import { giveWay } from "@/server/give_way.ts";
import { countShared, withoutHashes } from "./sorted_hashes.ts";

/**
 * With fewer fingerprints beyond the given code, about 200 tokens, there are so few ways to write a
 * program that independent authors arrive at much the same one.
 */
const MEANINGFUL_FINGERPRINTS_MIN = 30;
/**
 * With fewer runs of tokens beyond the given code, following the hints can lead to our very tokens.
 * Only a copy with our names and comments is listed then.
 */
const OWN_RUNS_MIN = 40;
/** Fraction of one of our programs that a learner's must contain to be listed. */
export const CONTAINED_MIN = { usual: 0.6, small: 0.9 };

/** Returns whether a program adds too little to the given code for likeness to mean anything. */
export function isSmall(program: FingerprintedProgram, given: ReadonlySet<number>): boolean {
  return withoutHashes(program.fingerprints, given).length < MEANINGFUL_FINGERPRINTS_MIN;
}

/**
 * Pairs each program with the closest of ours, if one is close. The similarity is the fraction of
 * our program that it contains, so neither added code nor the classmates' copies hide a copy.
 */
export async function findOurMatches(
  programs: readonly FingerprintedProgram[],
  ours: readonly FingerprintedProgram[],
  { given, sources }: {
    readonly given: ReadonlySet<number>;
    readonly sources: ReadonlyMap<string, string>;
  },
): Promise<SimilarPair[]> {
  const references = ours.map((program) => ({
    ...removeCode(program, given),
    similarityMin: isSmall(program, given) ? CONTAINED_MIN.small : CONTAINED_MIN.usual,
  }));
  // Imports are left out, since their paths differ between the repository and the site.
  const readText = (id: string): string => sources.get(id)!.replace(/^import .*|\s/gm, "");
  const closestMatches: SimilarPair[] = [];
  for (const program of programs) {
    await giveWay();
    const matches = references.flatMap((reference) => {
      const match = measureMatch(program, reference);
      if (match.similarity < reference.similarityMin) return [];
      const isShort = reference.tokenRunHashes.length < OWN_RUNS_MIN;
      return isShort && !readText(match.one).includes(readText(match.other)) ? [] : [match];
    });
    closestMatches.push(...sortPairs(matches).slice(0, 1));
  }
  return closestMatches;
}

export function removeCode(
  { id, fingerprints, tokenRunHashes }: FingerprintedProgram,
  ignored: ReadonlySet<number>,
): FingerprintedProgram {
  return {
    id,
    fingerprints: withoutHashes(fingerprints, ignored),
    tokenRunHashes: withoutHashes(tokenRunHashes, ignored),
  };
}

/** @param ours one of our programs, without the given code. */
export function measureMatch(
  program: FingerprintedProgram,
  ours: FingerprintedProgram,
): SimilarPair {
  const runs = ours.tokenRunHashes;
  const similarity = countShared(runs, program.tokenRunHashes) / Math.max(1, runs.length);
  const shared = countShared(ours.fingerprints, program.tokenRunHashes);
  return { one: program.id, other: ours.id, similarity, shared };
}
