/**
 * Submits a file to a site on the learner's behalf, and waits for the verdict. See `deno task
 * submit --help`.
 */
import process from "node:process";
import { ROOT } from "@/files/root.ts";
import { findLanguageOfFile, type LanguageName } from "@/languages/languages.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { toPrintableJson } from "@/lib/control_characters.ts";
import { isLoopback } from "@/server/http/is_loopback.ts";
import { findExerciseFolder } from "./exercise/exercise_folder.ts";
import { findSubmittedFile } from "./exercise/program_file.ts";
import { VERDICT_EXIT_CODES } from "./grade/exit_codes.ts";
import type { FormatOptions } from "./grade/format_verdict.ts";
import { readGuidance } from "./grade/read_guidance.ts";
import { readProgram } from "./grade/read_program.ts";
import HELP from "./help/submit.txt" with { type: "text" };
import { addOwnerToRefusal, describeSubmission } from "./submit/describe_owner.ts";
import { awaitAndPrintVerdict } from "./submit/print_verdict.ts";
import { readToken } from "./submit/read_token.ts";
import { fetchTokenOwner, revokeToken, sendProgram, type SiteLogin } from "./submit/site_client.ts";
import { SubmitError } from "./submit/submit_error.ts";
import { runCommand } from "./terminal/run_command.ts";
import { showProgressLine } from "./terminal/show_progress_line.ts";
import { UsageError } from "./terminal/usage_error.ts";
import { detectScreen, joinLines } from "./terminal/wrap_text.ts";

interface SiteArguments {
  readonly server: URL;
  readonly tokenFile?: string;
}

interface SubmitArguments extends SiteArguments {
  readonly slug: string;
  readonly file: string;
  readonly isJson: boolean;
  readonly isUnfolded: boolean;
}

async function readSiteLogin({ server, tokenFile }: SiteArguments): Promise<SiteLogin> {
  const token = await readToken({ env: Deno.env, file: tokenFile });
  if (server.protocol === "http:" && !isLoopback(server.hostname)) {
    console.error(
      `Your token is sent to ${server.host} unencrypted: use https:// if the site supports it`,
    );
  }
  return { server: server.href.replace(/\/+$/, ""), token };
}

/** Revokes the token. Its file stays, since the learner wrote it. */
async function logOut(siteArguments: SiteArguments): Promise<void> {
  const site = await readSiteLogin(siteArguments);
  await revokeToken(site);
  console.log(`The token no longer works on ${site.server}. You can delete your copy of it.`);
}

async function submitAndWait(
  { slug, file, isJson, isUnfolded, ...siteArguments }: SubmitArguments,
): Promise<number> {
  const source = await readProgram(file);
  const language = findLanguageOfFile(file).name;
  const site = await readSiteLogin(siteArguments);
  showProgressLine(`Sending to ${site.server} ...`, process.stderr);
  const owner = await fetchTokenOwner(site);
  const submission = await sendProgram(
    site,
    { slug, source, language },
    (seconds) =>
      showProgressLine(
        `Too many submissions at once: trying again in ${seconds} s`,
        process.stderr,
      ),
  ).catch((error) => {
    throw addOwnerToRefusal(error, owner);
  });
  const closing = joinLines([
    owner && describeSubmission(file, owner),
    `  ${site.server}${submission.url}`,
  ]);
  const format = isJson ? undefined : { ...await readFormat(slug, language), isUnfolded, closing };
  const verdict = await awaitAndPrintVerdict(site, submission, format);
  if (isJson) console.log(toPrintableJson({ ...verdict, submittedAs: owner }, 2));
  return VERDICT_EXIT_CODES[verdict.verdict];
}

async function readFormat(slug: string, language: LanguageName): Promise<FormatOptions> {
  const exercises = await listExercises(ROOT);
  const { title = slug } = exercises.find((exercise) => exercise.slug === slug) ?? {};
  return { title, ...await readGuidance(slug, language), ...detectScreen() };
}

function parseServerUrl(text: string | undefined): URL {
  if (text === undefined) throw new UsageError("No site given: add --server URL");
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url === undefined || !["http:", "https:"].includes(url.protocol)) {
    throw new UsageError(
      `"${text}" is not the address of a site: use one that starts with https:// or http://`,
    );
  }
  if (url.username !== "" || url.search !== "" || url.hash !== "") {
    throw new UsageError("Give only the site's address, such as https://truthlab.example");
  }
  return url;
}

/** Clears the progress line, and returns the exit code for an expected error. */
function findExitCode(error: unknown): number {
  showProgressLine("", process.stderr);
  if (error instanceof SubmitError) return error.exitCode;
  return VERDICT_EXIT_CODES[error instanceof RequestError ? "not gradable" : "our fault"];
}

await runCommand({
  help: HELP,
  options: {
    server: { type: "string" },
    "token-file": { type: "string" },
    // Only defined to print a helpful error: tokens must not be arguments.
    token: { type: "string" },
    json: { type: "boolean", default: false },
    unfold: { type: "boolean", default: false },
  },
  argumentCount: [1, 2],
  async run(values, [slug, givenFile]) {
    if (values.token !== undefined) {
      throw new UsageError("Other users can see your arguments: set TRUTHLAB_TOKEN instead");
    }
    const server = parseServerUrl(values.server);
    const { json: isJson, unfold: isUnfolded, "token-file": tokenFile } = values;
    if (slug === "logout" && givenFile === undefined) return await logOut({ server, tokenFile });
    const file = givenFile ??
      findSubmittedFile(await findExerciseFolder(slug, Deno.cwd()));
    return await submitAndWait({ slug, file, server, tokenFile, isJson, isUnfolded });
  },
  exitCodeOf: findExitCode,
});
