import { existsSync } from "node:fs";
import type { Mutant, Mutants, Variant, Variants } from "@/engine/exercise_files.ts";
import {
  DEFAULT_LANGUAGE,
  findLanguageOfFolder,
  getLanguage,
  type LanguageName,
  locateFiles,
} from "@/languages/languages.ts";
import { listProject } from "../sources/list_sources.ts";
import { UsageError } from "../terminal/usage_error.ts";

/**
 * All files of an exercise, which are in `exercises/`, `graders/` and `solutions/`. Paths start at
 * the project's root.
 */
export interface ExerciseFolders {
  readonly slug: string;
  /** Missing for TypeScript. */
  readonly language?: LanguageName;
  /** Texts of the files in the three folders, by path, without those of other languages. */
  readonly files: ReadonlyMap<string, string>;
  /** The default export of `solutions/<slug>/mutants.ts`. */
  readonly mutants: Mutants;
  /** The default export of `solutions/<slug>/variants.ts`. Other variants have their own files. */
  readonly variants?: Variants;
}

const EXERCISE_FOLDERS = ["exercises", "graders", "solutions"];

/**
 * Reads the exercises that have a folder in `exercises/`, `graders/` or `solutions/`.
 *
 * @param only slugs of the exercises to read. Default: all.
 * @param languageName the language whose files to read. Exercises that have none are left out.
 */
export async function readExerciseFolders(
  only?: readonly string[],
  languageName?: LanguageName,
): Promise<ExerciseFolders[]> {
  const language = getLanguage(languageName);
  const locateCatalog = (slug: string, name: string) =>
    locateFiles(slug, language).solutions + name;
  const slugs = new Set<string>();
  const files = new Map<string, string>();
  for (const path of await listPaths()) {
    const slug = path.split("/")[1];
    if (only?.includes(slug) === false || findLanguageOfFolder(path) !== language) continue;
    slugs.add(slug);
    files.set(path, await Deno.readTextFile(path));
  }
  return await Promise.all(
    [...slugs].sort().map(async (slug) => ({
      slug,
      ...language !== DEFAULT_LANGUAGE && { language: language.name },
      files: new Map([...files].filter(([path]) => path.split("/")[1] === slug)),
      mutants: await readCatalog<Mutant>(locateCatalog(slug, "mutants.ts"), files),
      variants: await readCatalog<Variant>(locateCatalog(slug, "variants.ts"), files),
    })),
  );
}

/** Lists the exercises that have a folder in `exercises/`, `graders/` or `solutions/`. */
export async function listSlugs(): Promise<string[]> {
  return [...new Set((await listPaths()).map((path) => path.split("/")[1]))].sort();
}

/** An author who has only services needs no `graders/`. */
async function listPaths(): Promise<string[]> {
  const folders = EXERCISE_FOLDERS.filter((folder) => existsSync(folder));
  return (await Promise.all(folders.map((folder) => listProject(folder)))).flat();
}

/** Throws a UsageError if a command's arguments name an exercise that does not exist. */
export function assertKnownSlugs(slugs: readonly string[], known: readonly string[]): void {
  const unknown = slugs.find((slug) => !known.includes(slug));
  if (unknown === undefined) return;
  throw new UsageError(`There is no exercise "${unknown}": choose one of ${known.join(", ")}`);
}

async function readCatalog<Program>(
  path: string,
  files: ReadonlyMap<string, string>,
): Promise<Readonly<Record<string, Program>>> {
  return files.has(path) ? (await import(`@/${path}`)).default : {};
}
