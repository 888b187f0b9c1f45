import type { TestProgram } from "../check/grade_programs.ts";

/** Number of variants, and of wrong programs, that the gate grades in full in any case. */
const SAMPLE_SIZE = 12;

/**
 * Maximum number of variants after a change to exercises. All variants of any one exercise fit.
 */
export const VARIANTS_MAX = 35;

/** Returns the exercises whose checks or programs are among some changed files. */
export function listChangedExercises(paths: readonly string[]): string[] {
  const code = /^(?:exercises|graders|solutions)\/([^/]+)\/.*\.(?:ts|py)$/;
  return [...new Set(paths.flatMap((path) => path.match(code)?.[1] ?? []))];
}

/**
 * Chooses the programs to grade like submissions: all solutions, and the first variants and wrong
 * programs. The variants of changed exercises go before all others.
 */
export function chooseSample(
  shuffled: readonly TestProgram[],
  changedSlugs: readonly string[],
  variantsMax: number = VARIANTS_MAX,
): TestProgram[] {
  const { solution = [], variant = [], wrong = [] } = Object.groupBy(shuffled, ({ kind }) => kind);
  const ofChanged = variant.filter(({ slug }) => changedSlugs.includes(slug));
  const variantCount = Math.max(SAMPLE_SIZE, Math.min(ofChanged.length, variantsMax));
  const variants = [...new Set([...ofChanged, ...variant])].slice(0, variantCount);
  return [...solution, ...variants, ...wrong.slice(0, SAMPLE_SIZE)];
}
