/**
 * Tests the graders: grades all programs of an exercise in the real sandbox, and compares each
 * verdict with the expected one. See `deno task score --help`.
 */
import process from "node:process";
import { ROOT } from "@/files/root.ts";
import type { Language } from "@/languages/language.ts";
import {
  DEFAULT_LANGUAGE,
  getLanguage,
  type LanguageName,
  LANGUAGES,
} from "@/languages/languages.ts";
import { ProgramError } from "@/server/exercises/apply_edits.ts";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import {
  type GraderScore,
  type ScoreHashes,
  sumGraderScores,
  writeGraderScores,
} from "@/server/submissions/grader_score/score.ts";
import { VERSION } from "@/server/version.ts";
import { readSuiteSummary } from "@/server/submissions/grader/suite_summary.ts";
import { assertKnownSlugs, readExerciseFolders } from "./check/exercise_folders.ts";
import {
  type GradedProgram,
  gradePrograms,
  listTestPrograms,
  type TestProgram,
} from "./check/grade_programs.ts";
import HELP from "./help/score.txt" with { type: "text" };
import { checkPoints } from "./score/check_points.ts";
import { findStaleScores, hasOnlyRightVerdicts } from "./score/find_stale_scores.ts";
import { formatScores } from "./score/format_score.ts";
import { hashScoredFiles, readPinnedDenoVersion } from "./score/hash_scored_files.ts";
import { samplePrograms } from "./score/sample_programs.ts";
import { listUntestedChecks, scoreExercise } from "./score/score_exercise.ts";
import { checkPort, countEqualPorts, listOriginals } from "./score/score_translation.ts";
import { showProgressLine } from "./terminal/show_progress_line.ts";
import { runCommand } from "./terminal/run_command.ts";
import { UsageError } from "./terminal/usage_error.ts";

interface ScoreOptions {
  readonly slugs: readonly string[];
  readonly isJson: boolean;
  readonly isSample: boolean;
  readonly isStaleOnly: boolean;
  readonly storesScores: boolean;
}

/** The scores of the programs in one language, and the programs that got a wrong verdict. */
interface LanguageScores {
  readonly language: Language;
  readonly scores: readonly GraderScore[];
  readonly graded: readonly GradedProgram[];
}

async function scoreExercises(options: ScoreOptions): Promise<number> {
  // Hash first, so that an edit during the run makes the score stale.
  const hashes = await Promise.all(
    LANGUAGES.map((language) => hashScoredFiles(ROOT, Deno.version.deno, language)),
  );
  if (options.storesScores) await warnAboutDenoVersion();
  const results: LanguageScores[] = [];
  for (const [index, { name }] of LANGUAGES.entries()) {
    const earlier = results.flatMap(({ graded }) => graded);
    results.push(await scoreLanguage(name, hashes[index], earlier, options));
  }
  if (options.isJson) printJson(results, options);
  else printTables(results, options);
  return results.every(({ scores }) => scores.every(hasOnlyRightVerdicts)) ? 0 : 1;
}

/** @param earlier The results of other languages. They save grading a port's original twice. */
async function scoreLanguage(
  name: LanguageName,
  hashes: ReadonlyMap<string, ScoreHashes>,
  earlier: readonly GradedProgram[],
  options: ScoreOptions,
): Promise<LanguageScores> {
  const language = getLanguage(name);
  const isDefault = language === DEFAULT_LANGUAGE;
  const programs = await choosePrograms(options, name, hashes);
  const defaultPrograms = isDefault ? [] : (await readExerciseFolders()).flatMap(listTestPrograms);
  const scores: GraderScore[] = [];
  const graded: GradedProgram[] = [];
  const ungradedOriginals = listOriginals(defaultPrograms, programs)
    .filter(({ path }) => earlier.every(({ program }) => program.path !== path));
  await gradeAll([...programs, ...ungradedOriginals], async (slug, all) => {
    const own = all.filter(({ program }) => programs.includes(program));
    const originals = [...earlier, ...all.filter((each) => !own.includes(each))];
    const { scoring } = await readSuiteSummary(ROOT, slug);
    graded.push(...own.map((each) => ({
      ...each,
      complaints: [
        ...each.complaints,
        ...checkPoints(each.program, each.verdict, scoring),
        ...checkPort(each, originals),
      ],
    })));
    const date = new Date().toISOString();
    const about = { version: VERSION, date, hashes: hashes.get(slug)!, scoring };
    const score = {
      ...scoreExercise(slug, own, about),
      ...!isDefault && { ports: countEqualPorts(own, originals) },
    };
    scores.push(score);
    if (options.storesScores) await writeGraderScores(ROOT, [score], language);
  });
  return { language, scores, graded };
}

async function warnAboutDenoVersion(): Promise<void> {
  const pinned = await readPinnedDenoVersion(ROOT);
  if (pinned === Deno.version.deno) return;
  console.error(
    `Scores from Deno ${Deno.version.deno} count as out of date: use \`npx deno@${pinned} task\``,
  );
}

async function choosePrograms(
  { slugs: wanted, isSample, isStaleOnly }: ScoreOptions,
  language: LanguageName,
  hashes: ReadonlyMap<string, ScoreHashes>,
): Promise<TestProgram[]> {
  assertKnownSlugs(wanted, (await readExerciseFolders()).map(({ slug }) => slug));
  const staleScores = isStaleOnly
    ? await findStaleScores(ROOT, hashes, getLanguage(language))
    : undefined;
  const programs = (await readExerciseFolders(undefined, language))
    .filter(({ slug }) => wanted.length === 0 || wanted.includes(slug))
    .filter(({ slug }) => staleScores?.has(slug) ?? true)
    .flatMap(listTestPrograms);
  const getGraderVersion = (slug: string) => JSON.stringify(hashes.get(slug));
  return isSample ? await samplePrograms(programs, getGraderVersion) : programs;
}

/** Grades one exercise after the other, and calls `onExerciseGraded` after each. */
async function gradeAll(
  programs: readonly TestProgram[],
  onExerciseGraded: (slug: string, graded: readonly GradedProgram[]) => Promise<void>,
): Promise<void> {
  const grader = await openGrader({ root: ROOT });
  let gradedCount = 0;
  const showProgress = ({ program }: GradedProgram) =>
    showProgressLine(`${++gradedCount} of ${programs.length}: ${program.path}`, process.stderr);
  try {
    for (const [slug, programsOfExercise] of Map.groupBy(programs, ({ slug }) => slug)) {
      const graded = await gradePrograms(grader, programsOfExercise, showProgress);
      await onExerciseGraded(slug, graded);
    }
  } finally {
    showProgressLine("", process.stderr);
    await grader.close();
  }
}

function listWrongVerdicts(graded: readonly GradedProgram[]): { path: string; reason: string }[] {
  return graded.flatMap(({ program, complaints }) =>
    complaints.map((reason) => ({ path: program.path, reason }))
  );
}

/** Prints TypeScript's scores at the top level, and those of other languages under their names. */
function printJson(results: readonly LanguageScores[], { isSample }: ScoreOptions): void {
  const summarize = (scores: readonly GraderScore[] = []) => ({
    exercises: scores,
    total: sumGraderScores(scores),
  });
  const others = results.filter(({ language }) => language !== DEFAULT_LANGUAGE);
  const json = {
    isSample,
    ...summarize(results.find((result) => !others.includes(result))?.scores),
    ...Object.fromEntries(others.map(({ language, scores }) => [language.name, summarize(scores)])),
    missed: listWrongVerdicts(results.flatMap(({ graded }) => graded)),
  };
  console.log(JSON.stringify(json, null, 2));
}

function printTables(results: readonly LanguageScores[], { isSample }: ScoreOptions): void {
  const graded = results.flatMap(({ graded }) => graded);
  if (graded.length === 0) return console.log("The stored scores are up to date");
  for (const { language, scores, graded } of results.filter(({ scores }) => scores.length > 0)) {
    if (language !== DEFAULT_LANGUAGE) console.log(`\n${language.title}`);
    console.log(formatScores(scores));
    if (!isSample) printUntestedChecks(graded);
  }
  const wrongVerdicts = listWrongVerdicts(graded);
  for (const { reason } of wrongVerdicts) console.log(`\n${reason}`);
  const count = `${graded.length} programs${isSample ? ", a sample" : ""}`;
  console.log(
    wrongVerdicts.length === 0
      ? `\n${count}: all graded as expected`
      : `\n${count}: ${wrongVerdicts.length} not graded as expected`,
  );
}

function printUntestedChecks(graded: readonly GradedProgram[]): void {
  for (const [slug, programs] of Map.groupBy(graded, ({ program }) => program.slug)) {
    for (const name of listUntestedChecks(programs)) {
      console.log(`No mutant of ${slug} fails ${name}`);
    }
  }
}

await runCommand({
  help: HELP,
  options: {
    json: { type: "boolean", default: false },
    sample: { type: "boolean", default: false },
    stale: { type: "boolean", default: false },
    write: { type: "boolean", default: false },
  },
  argumentCount: [0, Infinity],
  run({ json, sample, stale, write }, slugs) {
    if (sample && write) {
      throw new UsageError(
        "Use either --sample or --write: a sample is not a complete score",
      );
    }
    return scoreExercises({
      slugs,
      isJson: json,
      isSample: sample,
      isStaleOnly: stale,
      storesScores: write,
    });
  },
  exitCodeOf: (error) => error instanceof ProgramError ? 1 : undefined,
});
