/** Finds a learner's program among the files that they uploaded to a service such as Gradescope. */
import { lstat, readdir } from "node:fs/promises";
import { basename, extname, join } from "node:path";
import { LANGUAGES } from "@/languages/languages.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { ANY_PROGRAM_FILE, PROGRAM_FILES } from "../exercise/program_file.ts";
import { UsageError } from "../terminal/usage_error.ts";

/** Maximum number of files and folders in a submission, not counting ignored ones. */
export const ENTRIES_MAX = 1_000;
/** Maximum number of file names in a message. */
const NAMES_SHOWN_MAX = 10;
/** Files and folders that git, npm, Python and macOS add to a learner's own. */
const IGNORED_NAME = /^(?:\..*|node_modules|__pycache__|__MACOSX)$/;

const EXTENSIONS: readonly string[] = LANGUAGES.map(({ extension }) => extension);

/**
 * Returns the path of the program to grade. A symbolic link is never taken for it, since it could
 * point to the solution.
 *
 * @param path the folder with the submission, or the one file that it must contain.
 * @throws RequestError if the learner must submit other files, UsageError if there is no such folder.
 */
export async function findSubmittedProgram(path: string): Promise<string> {
  const stats = await lstat(path).catch(() => undefined);
  if (stats?.isFile()) return path;
  if (hasProgramExtension(path)) {
    throw reject(`Your submission has no file ${basename(path)}. Give your program that name.`);
  }
  if (stats === undefined) throw new UsageError(`There is no folder ${path}`);
  return join(path, chooseProgram(await listSubmittedFiles(path)));
}

function chooseProgram(files: readonly string[]): string {
  const nameOf = (file: string) => basename(file).toLowerCase();
  const named = files.filter((file) => PROGRAM_FILES.includes(nameOf(file)));
  const programs = named.length > 0
    ? named
    : files.filter((file) => hasProgramExtension(file) && !nameOf(file).startsWith("api."));
  if (programs.length === 1) return requireReadableName(programs[0]);
  if (programs.length > 1) {
    throw reject(
      `Your submission has more than one program: ${formatNames(programs)}. ` +
        "Submit only the one that you want graded.",
    );
  }
  const found = files.length === 0 ? "" : `, only ${formatNames(files)}`;
  throw reject(
    `Your submission has no program${found}. Submit one file, named ${ANY_PROGRAM_FILE}.`,
  );
}

/** Lists the regular files below a folder, by their paths from there. */
async function listSubmittedFiles(root: string): Promise<string[]> {
  const files: string[] = [];
  const folders = [""];
  for (const folder of folders) {
    for (const entry of await readdir(join(root, folder), { withFileTypes: true })) {
      if (IGNORED_NAME.test(entry.name)) continue;
      if (entry.isDirectory()) folders.push(requireReadableName(join(folder, entry.name)));
      if (entry.isFile()) files.push(join(folder, entry.name));
      if (files.length + folders.length - 1 > ENTRIES_MAX) {
        throw reject(
          `Your submission has more than ${ENTRIES_MAX.toLocaleString("en")} files and folders. ` +
            `Submit one file, named ${ANY_PROGRAM_FILE}.`,
        );
      }
    }
  }
  return files.sort();
}

/** Zip files from Windows can have names that are not UTF-8, which Deno lists but cannot open. */
function requireReadableName(path: string): string {
  if (!path.includes("\uFFFD")) return path;
  throw reject(`The name ${path} cannot be read. Rename it with only ASCII letters and digits.`);
}

function hasProgramExtension(path: string): boolean {
  return EXTENSIONS.includes(extname(path).toLowerCase());
}

function formatNames(files: readonly string[]): string {
  const rest = files.length - NAMES_SHOWN_MAX;
  return files.slice(0, NAMES_SHOWN_MAX).join(", ") + (rest > 0 ? ` and ${rest} more` : "");
}

function reject(message: string): RequestError {
  return new RequestError(422, "no-single-program", message);
}
