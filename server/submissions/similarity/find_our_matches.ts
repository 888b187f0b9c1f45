import { type FingerprintedProgram, type SimilarPair, sortPairs } from "./find_similar_pairs.ts";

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
  return program.fingerprints.difference(given).size < MEANINGFUL_FINGERPRINTS_MIN;
}

/**
 * Pairs each program with the closest of ours, if one is close. The similarity is the fraction of
 * our program that it contains, so neither added code nor the classmates' copies hide a copy.
 */
export function findOurMatches(
  programs: readonly FingerprintedProgram[],
  ours: readonly FingerprintedProgram[],
  { given, sources }: {
    readonly given: ReadonlySet<number>;
    readonly sources: ReadonlyMap<string, string>;
  },
): SimilarPair[] {
  const references = ours.map((program) => ({
    id: program.id,
    runs: program.tokenRunHashes.difference(given),
    fingerprints: program.fingerprints.difference(given),
    similarityMin: isSmall(program, given) ? CONTAINED_MIN.small : CONTAINED_MIN.usual,
  })).filter(({ runs }) => runs.size > 0);
  // Imports are left out, since their paths differ between the repository and the site.
  const readText = (id: string): string => sources.get(id)!.replace(/^import .*|\s/gm, "");
  return programs.flatMap(({ id: one, tokenRunHashes }) => {
    const matches = references.flatMap(({ id: other, runs, fingerprints, similarityMin }) => {
      const similarity = runs.intersection(tokenRunHashes).size / runs.size;
      if (similarity < similarityMin) return [];
      if (runs.size < OWN_RUNS_MIN && !readText(one).includes(readText(other))) return [];
      return [{ one, other, similarity, shared: fingerprints.intersection(tokenRunHashes).size }];
    });
    return sortPairs(matches).slice(0, 1);
  });
}
