/**
 * Grades a file from the command line, in the same sandbox as the site. Needs no server and no
 * database. See `deno task grade --help`.
 */
import { DEFAULT_LANGUAGE, findLanguageOfFile, type LanguageName } from "@/languages/languages.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { readLanguageFiles } from "@/server/exercises/language_files.ts";
import { GradingAbortedError, openGrader } from "@/server/submissions/grader/grader.ts";
import { RequestError } from "@/server/http/request_error.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import { readBooleanSetting } from "@/server/site/settings.ts";
import { checkDeeply, type DeepVerdict, describeDeepCheck } from "./grade/check_deeply.ts";
import { VERDICT_EXIT_CODES } from "./grade/exit_codes.ts";
import { formatVerdict } from "./grade/format_verdict.ts";
import { readProgram } from "./grade/read_program.ts";
import { ROOT } from "@/lib/root.ts";
import { runCommand } from "./terminal/run_command.ts";
import { UsageError } from "./terminal/usage_error.ts";

const HELP = `Grades a file with an exercise's hidden checks, in the same sandbox as the site.

  deno task grade SLUG FILE [--deep] [--json] [--unfold] [--seed N]

  SLUG      the exercise, such as vector-clock
  FILE      the program: one file, in Python if it ends with .py, and otherwise in TypeScript
  --deep    if the program passes, go on with the deep check: up to 20 times the random runs
  --json    print the verdict as JSON
  --unfold  print every step of a failing run, and all of its data
  --seed N  use other schedules than the site: a whole number from 0 to 4294967295

Set GRADER_REQUIRE_OS_SANDBOX=1 to refuse to run without the operating system's sandbox.
Exit code: 0 passed, 1 failed, 2 ran out, 3 not gradable, 4 grader error, 64 wrong usage.`;

const SEED_MAX = 0xffff_ffff;

interface GradeArguments {
  readonly slug: string;
  readonly file: string;
  readonly seed?: number;
  readonly isDeep: boolean;
  readonly isJson: boolean;
  readonly isUnfolded: boolean;
}

async function gradeFile(
  { slug, file, seed, isDeep, isJson, isUnfolded }: GradeArguments,
): Promise<number> {
  const exercises = await listExercises(ROOT);
  const exercise = exercises.find((each) => each.slug === slug);
  if (exercise === undefined) {
    const slugs = exercises.map((each) => each.slug).join(", ");
    throw new UsageError(`There is no exercise "${slug}": choose one of ${slugs}`);
  }
  const language = findLanguageOfFile(file).name;
  const source = await readProgram(file).catch((error) => {
    if (isJson && error instanceof RequestError) {
      console.log(JSON.stringify(createRejectedVerdict(slug, language, error)));
    }
    throw error;
  });
  const grader = await openGrader({
    root: ROOT,
    slugs: [slug],
    requiresOsSandbox: readBooleanSetting("GRADER_REQUIRE_OS_SANDBOX"),
    log: ({ reason }) => console.error(`The grader failed: ${reason}`),
  });
  try {
    let verdict: DeepVerdict = await grader.grade(slug, source, { seed, language })
      .catch(throwCrashError);
    if (isDeep && verdict.verdict === "passed") {
      const checkSlice = (slice: number) =>
        grader.checkSlice(slug, source, { slice, seed, language }).catch(throwCrashError);
      verdict = await checkDeeply(verdict, checkSlice, console.error);
    }
    const hasColor = Deno.stdout.isTerminal() && !Deno.noColor;
    console.log(
      isJson ? JSON.stringify(verdict, null, 2) : formatVerdict(verdict, {
        title: exercise.title,
        checkHints: (await readLanguageFiles(ROOT, slug, language))?.checkHints,
        hasColor,
        isUnfolded,
      }),
    );
    if (verdict.deepCheck !== undefined && !isJson) console.log(`\n${describeDeepCheck(verdict)}`);
    return VERDICT_EXIT_CODES[verdict.verdict];
  } finally {
    await grader.close();
  }
}

function throwCrashError(error: unknown): never {
  if (!(error instanceof GradingAbortedError)) throw error;
  const { message } = error;
  throw new Error(`No verdict, because the grader's process crashed: ${message.trim()}`);
}

/** Returns a verdict for a file that was rejected before grading. It has no hashes and no seeds. */
function createRejectedVerdict(
  slug: string,
  language: LanguageName,
  { message }: RequestError,
): SubmissionVerdict {
  return {
    version: 1,
    slug,
    ...language !== DEFAULT_LANGUAGE.name && { language },
    verdict: "not gradable",
    reason: message,
    score: 0,
    checks: [],
    hashes: { submission: "", grader: "", engine: "" },
    seeds: [],
    stats: { schedules: 0, events: 0, states: 0, milliseconds: 0 },
  };
}

function readSeed(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const seed = Number(text);
  if (!/^\d+$/.test(text) || seed > SEED_MAX) {
    throw new UsageError(`The seed is "${text}": expected a whole number from 0 to ${SEED_MAX}`);
  }
  return seed;
}

await runCommand({
  help: HELP,
  options: {
    deep: { type: "boolean", default: false },
    json: { type: "boolean", default: false },
    unfold: { type: "boolean", default: false },
    seed: { type: "string" },
  },
  argumentCount: [2, 2],
  run: ({ deep, json, unfold, seed }, [slug, file]) =>
    gradeFile({ slug, file, seed: readSeed(seed), isDeep: deep, isJson: json, isUnfolded: unfold }),
  exitCodeOf: (error) =>
    VERDICT_EXIT_CODES[error instanceof RequestError ? "not gradable" : "our fault"],
});
