/**
 * Tests the graders: grades all programs of an exercise in the real sandbox, and compares each
 * verdict with the expected one. See `deno task score --help`.
 */
import process from "node:process";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import {
  type GraderScore,
  hashScoredFiles,
  type ScoreHashes,
  sumGraderScores,
  writeGraderScores,
} from "@/server/submissions/grader_score/score.ts";
import { readPinnedDenoVersion } from "@/server/submissions/grader_score/score_setup.ts";
import { readSuiteSummary } from "@/server/submissions/grader/suite_summary.ts";
import { readExerciseFolders } from "./check/exercise_folders.ts";
import {
  type GradedProgram,
  gradePrograms,
  listTestPrograms,
  type TestProgram,
} from "./check/grade_programs.ts";
import { ProgramError } from "@/lib/apply_edits.ts";
import { ROOT } from "@/lib/root.ts";
import { checkPoints } from "./score/check_points.ts";
import { findStaleScores } from "./score/find_stale_scores.ts";
import { formatScores } from "./score/format_score.ts";
import { samplePrograms } from "./score/sample_programs.ts";
import { isPerfectScore, scoreExercise } from "./score/score_exercise.ts";
import { showProgressLine } from "./terminal/show_progress_line.ts";
import { runCommand } from "./terminal/run_command.ts";
import { UsageError } from "./terminal/usage_error.ts";

const HELP =
  `Grades the graders: every starter, solution, variant and wrong program of the exercises.

  deno task score [SLUG...] [--json] [--sample] [--stale] [--write]

  SLUG      only these exercises, such as vector-clock. Default: all
  --json    print the scores as JSON, and nothing else
  --sample  grade only some programs of each exercise; different ones after each change to a grader
  --stale   only exercises whose stored score is missing, out of date, or has a wrong verdict
  --write   store the scores in server/submissions/grader_score/score.json, which the site shows at /about/grader. Each is
            stored as soon as it is complete, so --stale continues an interrupted run

Wrong programs must fail, and fail the check that they name; starters must fail;
solutions and variants must pass; every failure must be explained in at most 30 events; points
must be within the bounds in docs/teaching.md. Times are CPU time of the whole child process, median and worst.

Exit code: 0 complete, 1 a program had the wrong verdict, 64 wrong usage.`;

interface ScoreOptions {
  readonly slugs: readonly string[];
  readonly isJson: boolean;
  readonly isSample: boolean;
  readonly isStaleOnly: boolean;
  readonly storesScores: boolean;
}

async function scoreExercises(options: ScoreOptions): Promise<number> {
  // Hash first, so that an edit during the run makes the score stale.
  const hashes = await hashScoredFiles(ROOT, Deno.version.deno);
  if (options.storesScores) await warnAboutDenoVersion();
  const programs = await choosePrograms(options, hashes);
  const scores: GraderScore[] = [];
  const graded: GradedProgram[] = [];
  await gradeAll(programs, async (slug, gradedOfExercise) => {
    const { scoring } = await readSuiteSummary(ROOT, slug);
    graded.push(...gradedOfExercise.map((each) => ({
      ...each,
      complaints: [...each.complaints, ...checkPoints(each.program, each.verdict, scoring)],
    })));
    const about = { date: new Date().toISOString(), hashes: hashes.get(slug)!, scoring };
    const score = scoreExercise(slug, gradedOfExercise, about);
    scores.push(score);
    if (options.storesScores) await writeGraderScores(ROOT, [score]);
  });
  printScores(scores, graded, options);
  return scores.every(isPerfectScore) ? 0 : 1;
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
  hashes: ReadonlyMap<string, ScoreHashes>,
): Promise<TestProgram[]> {
  const exercises = await readExerciseFolders();
  const knownSlugs = exercises.map(({ slug }) => slug);
  const unknownSlug = wanted.find((slug) => !knownSlugs.includes(slug));
  if (unknownSlug !== undefined) {
    throw new UsageError(
      `There is no exercise "${unknownSlug}": choose one of ${knownSlugs.join(", ")}`,
    );
  }
  const staleScores = isStaleOnly ? await findStaleScores(ROOT, hashes) : undefined;
  const programs = exercises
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

function printScores(
  scores: readonly GraderScore[],
  graded: readonly GradedProgram[],
  { isJson, isSample }: ScoreOptions,
): void {
  const wrongVerdicts = graded.flatMap(({ program, complaints }) =>
    complaints.map((reason) => ({ path: program.path, reason }))
  );
  if (isJson) {
    const total = sumGraderScores(scores);
    console.log(
      JSON.stringify({ isSample, exercises: scores, total, missed: wrongVerdicts }, null, 2),
    );
    return;
  }
  if (scores.length === 0) return console.log("The stored scores are up to date");
  console.log(formatScores(scores));
  for (const { reason } of wrongVerdicts) console.log(`\n${reason}`);
  const count = `${graded.length} programs${isSample ? ", a sample" : ""}`;
  console.log(
    wrongVerdicts.length === 0
      ? `\n${count}: all graded as expected`
      : `\n${count}: ${wrongVerdicts.length} not graded as expected`,
  );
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
