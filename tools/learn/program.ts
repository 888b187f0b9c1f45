/** The command with which learners solve exercises in their own editor. Runs on Node and Deno. */
import { readFile } from "node:fs/promises";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { describeGradingStatus } from "@/islands/live/describe_grading_status.ts";
import { RequestError } from "@/server/http/request_error.ts";
import type { CheckHints } from "@/lib/check_hints/check_hints.ts";
import { formatLearnCommand } from "@/lib/learn_command.ts";
import { type ExerciseFiles, LEARNER_PROGRAM_FILE } from "../exercise/exercise_files.ts";
import type { CheckCommand } from "../exercise/start_public_checks.ts";
import { watchProgram } from "../exercise/watch_program.ts";
import { writeExerciseFolder } from "../exercise/write_exercise_folder.ts";
import { VERDICT_EXIT_CODES } from "../grade/exit_codes.ts";
import { formatVerdict } from "../grade/format_verdict.ts";
import { readProgram } from "../grade/read_program.ts";
import { awaitVerdict, sendProgram } from "../submit/site_client.ts";
import { SUBMIT_EXIT_CODES, SubmitError } from "../submit/submit_error.ts";
import { type Command, runAndReport } from "../terminal/run_command.ts";
import { showProgressLine } from "../terminal/show_progress_line.ts";
import { UsageError } from "../terminal/usage_error.ts";
import { readSavedToken, signIn } from "./sign_in.ts";

/** The exercises of the site, by slug. */
type Exercises = Readonly<
  Record<
    string,
    { readonly title: string; readonly files: ExerciseFiles; readonly checkHints?: CheckHints }
  >
>;

const SITE_URL = process.env.TRUTHLAB_SITE ?? new URL(import.meta.url).origin;
const COMMAND_NAME = "Deno" in globalThis
  ? `deno run --allow-all ${SITE_URL}/learn/program.mjs`
  : formatLearnCommand(SITE_URL);

const HELP = `Solve the exercises of ${SITE_URL} in your own editor.

  ${COMMAND_NAME} SLUG [FOLDER]
  ${COMMAND_NAME} submit SLUG [FILE]

The first command writes an exercise to a folder, and runs its public checks whenever you save
${LEARNER_PROGRAM_FILE}. The second one submits your program, and waits for the verdict. SLUG is the exercise, such
as vector-clock.

Exit code of submit: 0 passed, 1 failed, 2 ran out, 3 not gradable, 4 grader error, 64 wrong usage,
69 site not reachable, 75 try again later, 77 not allowed.`;

/** Reads a file that lies beside this one, on the disk or on the site. */
async function readSiteFile(name: string): Promise<string> {
  const url = new URL(name, import.meta.url);
  return url.protocol === "file:" ? await readFile(url, "utf8") : await (await fetch(url)).text();
}

/** Returns the command that runs an exercise's public checks: see `runChecksOverStdio`. */
function createCheckCommand(slug: string): CheckCommand {
  const url = new URL("checks.mjs", import.meta.url);
  const { HOME = "", PATH = "" } = process.env;
  return {
    program: process.execPath,
    args: "Deno" in globalThis
      ? ["run", "--no-prompt", "--allow-read", "--allow-env", url.href, slug]
      : [fileURLToPath(url), slug],
    env: { HOME, PATH, NO_COLOR: "1" },
  };
}

async function writeAndWatch(exercises: Exercises, slug: string, folder = slug): Promise<never> {
  const { path, isNew } = await writeExerciseFolder(exercises[slug].files, folder);
  console.log(
    isNew
      ? `Wrote ${folder}. Start with README.md, and write your program in ${LEARNER_PROGRAM_FILE}.\n`
      : `Kept the existing ${path}.\n`,
  );
  return await watchProgram({
    path,
    command: createCheckCommand(slug),
    checkHints: exercises[slug].checkHints,
    nextCommand: `${COMMAND_NAME} submit ${slug} ${path}`,
  });
}

async function submit(exercises: Exercises, slug: string, file: string): Promise<number> {
  const source = await readProgram(file);
  const submitWithToken = async (token: string) => {
    const site = { server: SITE_URL, token };
    const submission = await sendProgram(site, { slug, source });
    return { site, stored: submission };
  };
  const savedToken = await readSavedToken(SITE_URL);
  const { site, stored } = await submitWithToken(savedToken ?? await signIn(SITE_URL, slug)).catch(
    async (error) => {
      const isRevoked = error instanceof SubmitError && error.exitCode === SUBMIT_EXIT_CODES.token;
      if (!isRevoked || savedToken === undefined) throw error;
      return await submitWithToken(await signIn(SITE_URL, slug));
    },
  );
  const showProgress = (text: string) => showProgressLine(text, process.stderr);
  const verdict = await awaitVerdict(
    site,
    stored,
    (waiting) => showProgress(describeGradingStatus(waiting).title),
  );
  showProgress("");
  const { title, checkHints } = exercises[slug];
  console.log(
    formatVerdict(verdict, { title, checkHints, hasColor: process.stdout.isTTY === true }),
  );
  console.log(`\n  ${SITE_URL}${stored.url}`);
  return VERDICT_EXIT_CODES[verdict.verdict];
}

async function runSubcommand(words: readonly string[]): Promise<number> {
  const isSubmission = words[0] === "submit";
  const [slug = "", path] = isSubmission ? words.slice(1) : words;
  const exercises = JSON.parse(await readSiteFile("exercises.json")) as Exercises;
  if (!Object.hasOwn(exercises, slug)) {
    const slugs = Object.keys(exercises).join(", ");
    throw new UsageError(`There is no exercise "${slug}": choose one of ${slugs}`);
  }
  return isSubmission
    ? await submit(exercises, slug, path ?? `${slug}/${LEARNER_PROGRAM_FILE}`)
    : await writeAndWatch(exercises, slug, path);
}

const command = {
  help: HELP,
  argumentCount: [1, 3],
  run: (_: unknown, words: string[]) => runSubcommand(words),
  exitCodeOf(error: unknown) {
    if (error instanceof SubmitError) return error.exitCode;
    return error instanceof RequestError ? VERDICT_EXIT_CODES["not gradable"] : undefined;
  },
} satisfies Command;

// On Windows, `process.exit` after a request can crash Node: https://github.com/nodejs/node/issues/56645
process.exitCode = await runAndReport(command, process.argv.slice(2));
