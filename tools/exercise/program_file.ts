/** The learner's own file in the folder of an exercise. Its ending says its language. */
import { existsSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { Language } from "@/languages/language.ts";
import {
  DEFAULT_LANGUAGE,
  findLanguageOfFile,
  isLanguageName,
  type LanguageName,
  LANGUAGES,
} from "@/languages/languages.ts";
import { UsageError } from "../terminal/usage_error.ts";

/** The file's name in each language. */
export const PROGRAM_FILES: readonly string[] = LANGUAGES.map(nameProgramFile);

/** Names under which editors such as Notepad save the file by mistake. */
const MISTAKEN_NAMES = [...PROGRAM_FILES.map((name) => `${name}.txt`), "program.txt", "program"];

/** For help texts: "program.ts or program.py". */
export const ANY_PROGRAM_FILE = PROGRAM_FILES.join(" or ");
/** For help texts: "typescript or python". */
export const ANY_LANGUAGE = LANGUAGES.map(({ name }) => name).join(" or ");

export function nameProgramFile({ extension }: Language): string {
  return `program${extension}`;
}

/**
 * Returns the path of the program in a folder. If there is none, that of the default language.
 *
 * @param advice tells the learner how to choose one of several programs.
 * @throws UsageError if there are programs in several languages, or only one with a wrong ending.
 */
export function findProgramFile(folder: string, advice = "name one of them"): string {
  const paths = PROGRAM_FILES.map((name) => join(folder, name)).filter((path) => existsSync(path));
  if (paths.length > 1) throw createAmbiguityError(paths, advice);
  if (paths.length === 1) return paths[0];
  const misnamed = findMisnamedFile(folder, -Infinity);
  if (misnamed === undefined) return join(folder, nameProgramFile(DEFAULT_LANGUAGE));
  const name = PROGRAM_FILES.find((name) => misnamed.endsWith(`${name}.txt`)) ?? ANY_PROGRAM_FILE;
  throw new UsageError(
    `Found ${misnamed}, but a program's ending must say its language: rename it to ${name}`,
  );
}

/** Returns the program to submit from a folder, and warns if the learner may mean another file. */
export function findSubmittedFile(folder: string): string {
  const path = findProgramFile(folder);
  const warning = describeMisnamedCopy(path);
  if (warning !== undefined) console.error(warning);
  return path;
}

/** Returns a warning if the learner has saved their latest work under a name that does not count. */
export function describeMisnamedCopy(path: string): string | undefined {
  const misnamed = findMisnamedFile(dirname(path), readSaveTimeMs(path));
  return misnamed &&
    `Only ${path} counts, but you also have ${misnamed}. If that is your program, ` +
      `rename it to ${basename(path)}.`;
}

function findMisnamedFile(folder: string, savedAfterMs: number): string | undefined {
  return MISTAKEN_NAMES.map((name) => join(folder, name))
    .find((path) => readSaveTimeMs(path) > savedAfterMs);
}

/** Returns -Infinity if there is no such file. */
function readSaveTimeMs(path: string): number {
  try {
    const stats = statSync(path);
    return stats.isFile() ? stats.mtimeMs : -Infinity;
  } catch {
    return -Infinity;
  }
}

export function createAmbiguityError(paths: readonly string[], advice: string): UsageError {
  return new UsageError(`You have both ${paths.join(" and ")}: ${advice}`);
}

/**
 * Returns the language that `--language` names, or else that of the program in a folder.
 *
 * @throws UsageError
 */
export function chooseLanguage(option: string | undefined, folder: string): LanguageName {
  const advice = `add --language ${ANY_LANGUAGE}`;
  if (option === undefined) return findLanguageOfFile(findProgramFile(folder, advice)).name;
  const name = option.toLowerCase();
  if (isLanguageName(name)) return name;
  throw new UsageError(`There is no language "${option}": choose ${ANY_LANGUAGE}`);
}
