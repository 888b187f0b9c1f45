/**
 * Grades a file from the command line, in the same sandbox as the site. Needs no server and no
 * database. See `deno task grade --help`.
 */
import { basename } from "node:path";
import { ROOT } from "@/files/root.ts";
import { DEFAULT_LANGUAGE, findLanguageOfFile, type LanguageName } from "@/languages/languages.ts";
import { escapeControlCharacters, toPrintableJson } from "@/lib/control_characters.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { GradingAbortedError } from "@/server/submissions/grader/grader.ts";
import { RequestError } from "@/server/http/request_error.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import { checkDeeply, type DeepVerdict, describeDeepCheck } from "./grade/check_deeply.ts";
import { VERDICT_EXIT_CODES } from "./grade/exit_codes.ts";
import { findSubmittedProgram } from "./grade/find_submitted_program.ts";
import { type FormatOptions, formatVerdict } from "./grade/format_verdict.ts";
import { openLocalGrader } from "./grade/open_local_grader.ts";
import { readGuidance } from "./grade/read_guidance.ts";
import { readProgram } from "./grade/read_program.ts";
import { toGradescope } from "./grade/to_gradescope.ts";
import HELP from "./help/grade.txt" with { type: "text" };
import { REPORT_LINES_MAX } from "./terminal/fit_report.ts";
import { inspectFailure, type Inspection } from "./terminal/inspect_failure.ts";
import { runCommand } from "./terminal/run_command.ts";
import { UsageError } from "./terminal/usage_error.ts";
import { countLines, detectScreen } from "./terminal/wrap_text.ts";

const SEED_MAX = 0xffff_ffff;
const FORMATS = ["text", "json", "gradescope"] as const;

type Format = (typeof FORMATS)[number];

interface GradeArguments {
  readonly slug: string;
  readonly path: string;
  readonly format: Format;
  readonly seed?: number;
  readonly judgesAllChecks: boolean;
  readonly isDeep: boolean;
  readonly isUnfolded: boolean;
}

async function gradeFile(args: GradeArguments): Promise<number> {
  const { slug, path, format, isUnfolded } = args;
  const { title } = await findExercise(slug);
  let file = path;
  let source: string;
  try {
    if (format === "gradescope") file = await findSubmittedProgram(path);
    source = await readProgram(file);
  } catch (error) {
    if (format !== "text" && error instanceof RequestError) {
      const verdict = createRejectedVerdict(slug, findLanguageOfFile(file).name, error);
      // The learner must know which of their files was chosen.
      const options = { title, fileName: file === path ? undefined : basename(file) };
      console.log(toPrintableJson(format === "json" ? verdict : toGradescope(verdict, options)));
    }
    throw error;
  }
  const language = findLanguageOfFile(file).name;
  const { verdict, inspection, notices } = await gradeSource(source, language, args);
  const options = { ...await readGuidance(slug, language), title, isUnfolded, inspection };
  if (format === "text") printVerdict(verdict, notices, options);
  else {
    const fileName = basename(file);
    const results = format === "json" ? verdict : toGradescope(verdict, { ...options, fileName });
    console.log(toPrintableJson(results, 2));
  }
  return VERDICT_EXIT_CODES[verdict.verdict];
}

async function findExercise(slug: string) {
  const exercises = await listExercises(ROOT);
  const exercise = exercises.find((each) => each.slug === slug);
  if (exercise !== undefined) return exercise;
  const slugs = exercises.map((each) => each.slug).join(", ");
  throw new UsageError(`There is no exercise "${slug}": choose one of ${slugs}`);
}

/** Returns the verdict, and the notices that were printed while grading. */
async function gradeSource(
  source: string,
  language: LanguageName,
  { slug, format, seed, judgesAllChecks, isDeep }: GradeArguments,
): Promise<{ verdict: DeepVerdict; inspection?: Inspection; notices: string[] }> {
  const notices: string[] = [];
  const notify = (notice: string) => {
    notices.push(notice);
    console.error(escapeControlCharacters(notice));
  };
  const grader = await openLocalGrader(slug, notify);
  try {
    const usual = await grader.grade(slug, source, { seed, language, judgesAllChecks }).catch(
      throwCrashError,
    );
    const checkSlice = (slice: number) =>
      grader.checkSlice(slug, source, { slice, checks: usual.checks, seed, language }).catch(
        throwCrashError,
      );
    const goesDeep = isDeep && usual.verdict === "passed";
    const verdict = goesDeep ? await checkDeeply(usual, checkSlice, notify) : usual;
    if (format === "json") return { verdict, notices };
    const inspection = await inspectFailure(verdict.checks, async ({ claim, ...debug }) => {
      const outcome = await grader.replay(slug, source, { claim, debug, seed }, language);
      return outcome.kind === "debugged" ? outcome.reply : undefined;
    });
    return { verdict, inspection, notices };
  } finally {
    await grader.close();
  }
}

function printVerdict(
  verdict: DeepVerdict,
  notices: readonly string[],
  options: Omit<FormatOptions, "hasColor">,
): void {
  const screen = detectScreen();
  const linesMax = notices.reduce(
    (left, text) => left - countLines(text, screen),
    REPORT_LINES_MAX,
  );
  const closing = verdict.deepCheck && describeDeepCheck(verdict);
  console.log(formatVerdict(verdict, { ...options, ...screen, linesMax, closing }));
}

function throwCrashError(error: unknown): never {
  if (!(error instanceof GradingAbortedError)) throw error;
  const { kind, message } = error;
  const what = kind === "not started" ? "did not start" : "crashed";
  throw new Error(`No verdict, because the grader's process ${what}: ${message.trim()}`);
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

function readFormat(name: string | undefined, isJson: boolean): Format {
  if (name === undefined) return isJson ? "json" : "text";
  const format = FORMATS.find((each) => each === name);
  if (format === undefined) {
    throw new UsageError(`There is no format "${name}": choose one of ${FORMATS.join(", ")}`);
  }
  if (isJson && format !== "json") {
    throw new UsageError(`--json conflicts with --format ${format}: use only one of them`);
  }
  return format;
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
    "all-checks": { type: "boolean", default: false },
    deep: { type: "boolean", default: false },
    format: { type: "string" },
    json: { type: "boolean", default: false },
    unfold: { type: "boolean", default: false },
    seed: { type: "string" },
  },
  argumentCount: [2, 2],
  run: ({ "all-checks": judgesAllChecks, deep, format, json, unfold, seed }, [slug, path]) =>
    gradeFile({
      slug,
      path,
      format: readFormat(format, json),
      seed: readSeed(seed),
      judgesAllChecks,
      isDeep: deep,
      isUnfolded: unfold,
    }),
  exitCodeOf: (error) =>
    VERDICT_EXIT_CODES[error instanceof RequestError ? "not gradable" : "our fault"],
});
