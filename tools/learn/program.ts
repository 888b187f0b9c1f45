/** The command with which learners solve exercises in their own editor. Runs on Node and Deno. */
import "../install/refuse_old_node.mjs";
import { readFile } from "node:fs/promises";
import process from "node:process";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parseTaskRules } from "@/explanations/rules/task_rules.ts";
import {
  findLanguageOfFile,
  getLanguage,
  type LanguageName,
  LANGUAGES,
} from "@/languages/languages.ts";
import { readKnownAs } from "@/server/exercises/parse_stages.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { VERSION } from "@/server/version.ts";
import { formatLearnCommand } from "@/lib/learn_command.ts";
import { chooseFirstProgram } from "../exercise/choose_first_program.ts";
import {
  describeWrittenExercise,
  findExerciseFolder,
  writeExerciseFolder,
} from "../exercise/exercise_folder.ts";
import { findSubmittedFile, nameProgramFile } from "../exercise/program_file.ts";
import { createMissingLanguageError, type LoadRuntime } from "../exercise/runtime_input.ts";
import type { CheckCommand } from "../exercise/start_public_checks.ts";
import { watchProgram } from "../exercise/watch_program.ts";
import { VERDICT_EXIT_CODES } from "../grade/exit_codes.ts";
import { readProgram } from "../grade/read_program.ts";
import { listNodePermissions } from "../real/node_process.ts";
import { createRealCommand } from "../real/real_command.ts";
import { addOwnerToRefusal, describeSubmission } from "../submit/describe_owner.ts";
import { awaitAndPrintVerdict } from "../submit/print_verdict.ts";
import { sendProgram } from "../submit/site_client.ts";
import { SubmitError } from "../submit/submit_error.ts";
import { quoteArgument } from "@/server/quote_argument.ts";
import { type Command, runAndReport } from "../terminal/run_command.ts";
import { UsageError } from "../terminal/usage_error.ts";
import { detectScreen, joinLines } from "../terminal/wrap_text.ts";
import { fetchImage } from "./fetch_image.ts";
import { listWaysOn } from "./list_ways_on.ts";
import { locateCache } from "./locate_cache.ts";
import { loadPrivateExercise, locatePrivateChecks } from "./private_exercises.ts";
import { ensureSignedIn, signOut } from "./sign_in.ts";
import { type Edition, findEdition, listWithSlugs, type SiteExercises } from "./site_exercises.ts";
import { createEarlierPartSite, createSitePrograms } from "./site_programs.ts";

const SITE_URL = process.env.TRUTHLAB_SITE ?? new URL(import.meta.url).origin;
// Narrower permissions would protect nothing: the command starts Deno to run the checks, and a
// program that may start Deno can give it any permission.
const COMMAND_NAME = "Deno" in globalThis
  ? `deno run --allow-all ${SITE_URL}/learn/program.mjs`
  : formatLearnCommand(SITE_URL);

const HELP = `Solve the exercises of ${SITE_URL} in your own editor.

  ${COMMAND_NAME} SLUG [FOLDER] [--language python] [--unfold]
  ${COMMAND_NAME} submit SLUG [FILE] [--unfold]
  ${COMMAND_NAME} real
  ${COMMAND_NAME} logout

The first command writes an exercise to a folder, and runs its public checks whenever you save your
program. The second one submits your program, and waits for the verdict. SLUG is the exercise, such
as vector-clock. Both also work inside the exercise's folder, and keep the files that you changed.
An exercise that continues another one begins with a copy of your program for that one. Once you
are signed in, the command also offers a program that you started on the site.
The first submission signs you in through your browser. logout signs you out, and revokes the token.
An exercise that only your class can see needs the sign-in at once.
real runs your store from raft-kv as three processes on this machine: see real --help.
A result takes at most 60 lines. --unfold prints every failure, with all steps and data.

A new program is TypeScript, unless you add --language python. From then on, the file's ending says
the language. You need not install Python: the command downloads it from the site, once. To
debug your program with your own Python, use 3.10 or later: the folder's README.md shows how.

Exit code of submit: 0 passed, 1 failed, 2 ran out, 3 not gradable, 4 grader error, 64 wrong usage,
69 site not reachable, 75 try again later, 77 not allowed.
Exit code of logout: 0 done, 69 signed out, but the token was not revoked.`;

interface Options {
  readonly language?: string;
  readonly unfold: boolean;
}

/** Reads a file that lies beside this one, on the disk or on the site. */
async function readSiteFile(name: string): Promise<string> {
  const url = new URL(name, import.meta.url);
  return url.protocol === "file:" ? await readFile(url, "utf8") : await (await fetch(url)).text();
}

let siteExercises: SiteExercises | undefined;
const privateSlugs = new Set<string>();

async function readExercises(): Promise<SiteExercises> {
  return siteExercises ??= JSON.parse(await readSiteFile("exercises.json")) as SiteExercises;
}

/** Adds an exercise and its earlier parts to `readExercises()`, if they are private and open. */
async function addPrivateExercise(slug: string): Promise<void> {
  if (Object.hasOwn(await readExercises(), slug)) return;
  const exercise = await loadPrivateExercise(SITE_URL, slug);
  if (exercise === undefined) return;
  siteExercises = { ...siteExercises, [slug]: exercise };
  privateSlugs.add(slug);
  if (exercise.continues !== undefined) await addPrivateExercise(exercise.continues);
}

/** @throws UsageError if the exercise cannot be solved in the language. */
async function readEdition(slug: string, language: LanguageName): Promise<Edition> {
  await addPrivateExercise(slug);
  const edition = findEdition(await readExercises(), slug, language);
  if (edition === undefined) throw createMissingLanguageError(slug, language);
  return edition;
}

async function readStarter(slug: string, language: LanguageName): Promise<string | undefined> {
  await addPrivateExercise(slug);
  return findEdition(await readExercises(), slug, language)
    ?.files[nameProgramFile(getLanguage(language))];
}

const loadRuntime: LoadRuntime = async (slug, language) => {
  const { imagePackages, extension } = getLanguage(language);
  if (imagePackages === undefined) return { language };
  const { files, imageVersion } = await readEdition(slug, language);
  const cache = locateCache(SITE_URL);
  const image = await fetchImage({ site: SITE_URL, cache, language, version: imageVersion! });
  return { language, api: files[`api${extension}`], image };
};

/** Returns the command that runs an exercise's public checks: see `runChecksOverStdio`. */
function createCheckCommand(slug: string): CheckCommand {
  return createChildCommand(slug, ["--no-prompt", "--allow-read", "--allow-env"]);
}

/** Returns the command that starts a node of a real cluster. */
function createNodeCommand(folder: string): CheckCommand {
  return createChildCommand("--node", ["--no-config", ...listNodePermissions(folder)]);
}

/** Returns a command that starts `checks.mjs`, which has all code that runs learners' programs. */
function createChildCommand(argument: string, denoOptions: readonly string[]): CheckCommand {
  const url = privateSlugs.has(argument)
    ? pathToFileURL(locatePrivateChecks(SITE_URL, argument))
    : new URL("checks.mjs", import.meta.url);
  // Deno would keep using the file of an earlier version.
  if (url.protocol !== "file:") url.search = VERSION;
  const { HOME = "", PATH = "" } = process.env;
  // The site has `Math.sumPrecise`, which Node 26 turns off.
  const nodeOptions = "sumPrecise" in Math ? [] : ["--js-sum-precise"];
  return {
    program: process.execPath,
    args: "Deno" in globalThis
      ? ["run", ...denoOptions, url.href, argument]
      : [...nodeOptions, fileURLToPath(url), argument],
    env: { HOME, PATH, NO_COLOR: "1" },
  };
}

async function writeAndWatch(
  slug: string,
  folder: string,
  { language: languageOption, unfold: isUnfolded }: Options,
): Promise<void> {
  const exercises = await readExercises();
  const { continues } = exercises[slug];
  const first = await chooseFirstProgram({
    slug,
    folder,
    languageOption,
    languages: LANGUAGES.map(({ name }) => name).filter((name) =>
      findEdition(exercises, slug, name)
    ),
    earlier: listWithSlugs(exercises).find((each) => each.slug === continues),
    commandName: COMMAND_NAME,
    readStarter,
    site: createEarlierPartSite(SITE_URL, slug),
  });
  if (first === undefined) return;
  const { language, carried } = first;
  const { files, checkHints } = await readEdition(slug, language);
  const written = await writeExerciseFolder({ slug, files, carried }, folder);
  console.log(`${describeWrittenExercise(written, { continues, carried })}\n`);
  return await watchProgram({
    path: written.path,
    starter: files[nameProgramFile(getLanguage(language))],
    readme: files["README.md"],
    runtime: await loadRuntime(slug, language),
    command: createCheckCommand(slug),
    checkHints,
    isUnfolded,
    nextCommand: `${COMMAND_NAME} submit ${slug} ${quoteArgument(written.path)}`,
  });
}

async function submit(slug: string, file: string, isUnfolded: boolean): Promise<number> {
  const source = await readProgram(file);
  const language = findLanguageOfFile(file).name;
  const { files, checkHints } = await readEdition(slug, language);
  const { site, owner } = await ensureSignedIn(SITE_URL, "To sign in and submit");
  const stored = await sendProgram(site, { slug, source, language }).catch((error) => {
    throw addOwnerToRefusal(error, owner);
  });
  const { title } = (await readExercises())[slug];
  const accountAdvice =
    `If you meant to use an account, run this and submit again: ${COMMAND_NAME} logout`;
  const verdict = await awaitAndPrintVerdict(site, stored, {
    ...detectScreen(),
    title,
    language,
    checkHints,
    taskRules: parseTaskRules(files["README.md"]),
    knownAs: readKnownAs(files["README.md"]),
    isUnfolded,
    closing: joinLines([
      owner && describeSubmission(file, owner),
      `  ${SITE_URL}${stored.url}`,
      owner?.hasAccount === false ? accountAdvice : "",
    ]),
  });
  if (verdict.verdict === "passed") {
    const pass = { slug, language, siteUrl: SITE_URL, commandName: COMMAND_NAME };
    for (const way of listWaysOn(await readExercises(), pass)) console.log(`\n${way}`);
  }
  return VERDICT_EXIT_CODES[verdict.verdict];
}

async function runSubcommand(
  words: readonly string[],
  { language, unfold }: Options,
): Promise<number | void> {
  if (words[0] === "logout") {
    if (words.length > 1) throw new UsageError(`Usage: ${COMMAND_NAME} logout`);
    return await signOut(SITE_URL);
  }
  const isSubmission = words[0] === "submit";
  const [slug = "", path] = isSubmission ? words.slice(1) : words;
  await addPrivateExercise(slug);
  const exercises = await readExercises();
  if (!Object.hasOwn(exercises, slug)) {
    const slugs = Object.keys(exercises).join(", ");
    throw new UsageError(`There is no exercise "${slug}": choose one of ${slugs}`);
  }
  const ownFolder = await findExerciseFolder(slug, process.cwd());
  if (!isSubmission) {
    const folder = path ?? ownFolder;
    return await writeAndWatch(slug, folder, { language, unfold });
  }
  if (language !== undefined) {
    throw new UsageError("The file's ending says the language: leave out --language");
  }
  return await submit(slug, path ?? findSubmittedFile(ownFolder), unfold);
}

const OPTIONS = {
  language: { type: "string" },
  unfold: { type: "boolean", default: false },
} as const;

const command: Command<typeof OPTIONS> = {
  help: HELP,
  options: OPTIONS,
  argumentCount: [1, 3],
  run: (options, words) => runSubcommand(words, options),
  exitCodeOf(error: unknown) {
    if (error instanceof SubmitError) return error.exitCode;
    return error instanceof RequestError ? VERDICT_EXIT_CODES["not gradable"] : undefined;
  },
};

const realCommand = createRealCommand(
  `${COMMAND_NAME} real`,
  { cwd: process.cwd(), readStarter, site: createSitePrograms(SITE_URL) },
  { nodeCommand: createNodeCommand, loadRuntime },
);

const args = process.argv.slice(2);
// On Windows, `process.exit` after a request can crash Node: https://github.com/nodejs/node/issues/56645
process.exitCode = args[0] === "real"
  ? await runAndReport(realCommand, args.slice(1))
  : await runAndReport(command, args);
