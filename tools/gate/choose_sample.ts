import { DEFAULT_LANGUAGE } from "@/languages/languages.ts";
import type { TestProgram } from "../check/grade_programs.ts";

/** Number of variants, and of wrong programs, that the gate grades in full in any case. */
const SAMPLE_SIZE = 12;

/** Number of solutions in other languages than TypeScript, which take three times as long. */
const PORTS_SAMPLE_SIZE = 3;

/**
 * Maximum number of variants after a change to exercises. All variants of any one exercise fit.
 */
export const VARIANTS_MAX = 40;

/** Returns the exercises whose checks or programs are among some changed files. */
export function listChangedExercises(paths: readonly string[]): string[] {
  const code = /^(?:exercises|graders|solutions)\/([^/]+)\/.*\.(?:ts|py)$/;
  return [...new Set(paths.flatMap((path) => path.match(code)?.[1] ?? []))];
}

export interface SampleLimits {
  /** Default: `VARIANTS_MAX`. */
  readonly variantsMax?: number;
  /** True to take every solution in every language. */
  readonly hasAllSolutions?: boolean;
}

/**
 * Chooses the programs to grade like submissions: TypeScript's solutions, those of changed exercises,
 * and the first other solutions, variants and wrong programs. The variants of changed exercises go
 * before all others.
 */
export function chooseSample(
  shuffled: readonly TestProgram[],
  changedSlugs: readonly string[],
  { variantsMax = VARIANTS_MAX, hasAllSolutions = false }: SampleLimits = {},
): TestProgram[] {
  const { solution = [], variant = [], wrong = [] } = Object.groupBy(shuffled, ({ kind }) => kind);
  const ofChanged = variant.filter(({ slug }) => changedSlugs.includes(slug));
  const variantCount = Math.max(SAMPLE_SIZE, Math.min(ofChanged.length, variantsMax));
  const variants = [...new Set([...ofChanged, ...variant])].slice(0, variantCount);
  const ports = solution.filter(({ language = DEFAULT_LANGUAGE.name }) =>
    language !== DEFAULT_LANGUAGE.name
  );
  const leftOut = hasAllSolutions
    ? []
    : ports.slice(PORTS_SAMPLE_SIZE).filter(({ slug }) => !changedSlugs.includes(slug));
  const solutions = solution.filter((each) => !leftOut.includes(each));
  return [...solutions, ...variants, ...wrong.slice(0, SAMPLE_SIZE)];
}
