import type { Language } from "@/languages/language.ts";
import { DEFAULT_LANGUAGE } from "@/languages/languages.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";

/** Number of items that meet a condition, of a total, such as 3 of 4. */
export interface PartOfTotal {
  readonly count: number;
  readonly of: number;
}

/** Score of an exercise's grader: its results on all programs in `solutions/`. */
export interface GraderScore {
  readonly slug: string;
  /** Version of Truthlab that was measured. */
  readonly version: string;
  /** Time of the measurement: ISO 8601, UTC. */
  readonly date: string;
  /** SHA-256 of engine, grader, programs and setup. The score is valid only for these. */
  readonly hashes: ScoreHashes;
  /** Number of checks in the grader. */
  readonly checks: number;
  /** Starters that fail, as they should. */
  readonly starters: PartOfTotal;
  /** Correct programs that pass: the solution and its variants. */
  readonly right: PartOfTotal;
  /** Mutants that fail the check that they name. */
  readonly wrongByName: PartOfTotal;
  /** Mutants that fail any check. */
  readonly wrong: PartOfTotal;
  /** Failing programs with a short counterexample for every failure. */
  readonly explained: PartOfTotal;
  /** Programs whose points are within the bounds that the rule for points promises. */
  readonly points: PartOfTotal;
  /** Not for TypeScript: mutants that get the points and failed checks of their originals. */
  readonly ports?: PartOfTotal;
  /** Checks that some mutant fails. */
  readonly failedChecks: PartOfTotal;
  /** CPU time of each verdict, sorted. On an idle core, it is close to the real time. */
  readonly passedMs: readonly number[];
  readonly failedMs: readonly number[];
  readonly schedules: number;
  readonly events: number;
  readonly states: number;
}

export interface ScoreHashes {
  readonly engine: string;
  readonly grader: string;
  /** Hash of the starter, the solution, its variants and the mutants. */
  readonly programs: string;
  /** Hash of the code that grades outside the child process, with seed, limits and Deno's version. */
  readonly setup: string;
}

/** The figures of one score, or of several together. */
export type ScoreFigures = Omit<GraderScore, "slug" | "version" | "date" | "hashes">;

/** Returns the path of the file with the scores of a language's programs. */
export function locateScores(language: Language): string {
  const suffix = language === DEFAULT_LANGUAGE ? "" : `_${language.name}`;
  return `server/submissions/grader_score/score${suffix}.json`;
}

/** Reads the stored scores, which are sorted by slug. */
export async function readGraderScores(
  root: string,
  language: Language = DEFAULT_LANGUAGE,
): Promise<GraderScore[]> {
  try {
    return JSON.parse(await Deno.readTextFile(`${root}/${locateScores(language)}`));
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) return [];
    throw error;
  }
}

/** Stores scores, one in each line. Keeps those of all other exercises that still exist. */
export async function writeGraderScores(
  root: string,
  scores: readonly GraderScore[],
  language: Language = DEFAULT_LANGUAGE,
): Promise<void> {
  const slugs = await listExerciseSlugs(root);
  const keptScores = (await readGraderScores(root, language)).filter(({ slug }) =>
    slugs.includes(slug) && scores.every((score) => score.slug !== slug)
  );
  const allScores = [...keptScores, ...scores].sort((one, other) => one.slug < other.slug ? -1 : 1);
  const lines = allScores.map((score) => JSON.stringify(score));
  const path = `${root}/${locateScores(language)}`;
  // Rename a complete file, so that stopping the command loses no earlier score.
  await Deno.writeTextFile(`${path}.part`, `[\n${lines.join(",\n")}\n]\n`);
  await Deno.rename(`${path}.part`, path);
}

/** Adds up the scores of all exercises. */
export function sumGraderScores(
  scores: readonly GraderScore[],
): ScoreFigures {
  const sum = (read: (score: GraderScore) => number) =>
    scores.reduce((total, score) => total + read(score), 0);
  const sumParts = (read: (score: GraderScore) => PartOfTotal): PartOfTotal => ({
    count: sum((score) => read(score).count),
    of: sum((score) => read(score).of),
  });
  const collectSorted = (read: (score: GraderScore) => readonly number[]) =>
    scores.flatMap(read).sort((one, other) => one - other);
  return {
    checks: sum(({ checks }) => checks),
    starters: sumParts(({ starters }) => starters),
    right: sumParts(({ right }) => right),
    wrongByName: sumParts(({ wrongByName }) => wrongByName),
    wrong: sumParts(({ wrong }) => wrong),
    explained: sumParts(({ explained }) => explained),
    points: sumParts(({ points }) => points),
    ...scores.length > 0 && scores.every(({ ports }) => ports !== undefined) && {
      ports: sumParts(({ ports }) => ports!),
    },
    failedChecks: sumParts(({ failedChecks }) => failedChecks),
    passedMs: collectSorted(({ passedMs }) => passedMs),
    failedMs: collectSorted(({ failedMs }) => failedMs),
    schedules: sum(({ schedules }) => schedules),
    events: sum(({ events }) => events),
    states: sum(({ states }) => states),
  };
}
