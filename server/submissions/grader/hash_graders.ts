import { sha256 } from "@/files/hash_files.ts";
import { hashRuntime } from "@/languages/images.ts";
import type { Language } from "@/languages/language.ts";
import { DEFAULT_LANGUAGE, locateFiles } from "@/languages/languages.ts";
import type { ChildHashes } from "@/sandbox/hash_loaded_files.ts";
import { listExercises } from "@/server/exercises/exercises.ts";

/** SHA-256 hashes of everything that determines a verdict apart from submission and seed. */
export interface GraderHashes {
  readonly engine: string;
  /** Hash of the files that each exercise loads beyond those of `engine`, by slug. */
  readonly graders: ReadonlyMap<string, string>;
}

/**
 * Returns the hashes for verdicts. Beyond the child's code, they cover each exercise's unit, which
 * determines the CPU limit. Exercises that cannot be solved in the language are left out.
 */
export async function hashGraders(
  root: string,
  slugs: readonly string[],
  { child, language = DEFAULT_LANGUAGE }: { child: ChildHashes; language?: Language },
): Promise<GraderHashes> {
  const units = new Map((await listExercises(root)).map(({ slug, unit }) => [slug, unit]));
  const graders = new Map<string, string>();
  for (const slug of slugs) {
    graders.set(slug, await sha256(`${units.get(slug)}\n${child.graders[slug]}`));
  }
  const hashes = { engine: child.engine, graders };
  if (language === DEFAULT_LANGUAGE) return hashes;
  return await addLanguageToHashes(hashes, root, language, await readApis(root, slugs, language));
}

/** Adds a language's runtime and its API files, by slug, to the default language's hashes. */
export async function addLanguageToHashes(
  hashes: GraderHashes,
  root: string,
  language: Language,
  apis: ReadonlyMap<string, string>,
): Promise<GraderHashes> {
  const graders = new Map<string, string>();
  for (const [slug, api] of apis) {
    const code = api.split("\n").filter((line) => !line.trimStart().startsWith(language.comment));
    // Documentation in triple quotes is no part of a verdict either.
    const text = code.join("\n").replace(/"""[^]*?"""/g, "");
    graders.set(slug, await sha256(`${hashes.graders.get(slug)}\n${text}`));
  }
  return { engine: await sha256(hashes.engine + await hashRuntime(root, language)), graders };
}

/** Reads the API files of those exercises that have one in this language, by slug. */
export async function readApis(
  root: string,
  slugs: readonly string[],
  language: Language,
): Promise<Map<string, string>> {
  const apis = new Map<string, string>();
  for (const slug of slugs) {
    try {
      apis.set(slug, await Deno.readTextFile(`${root}/${locateFiles(slug, language).api}`));
    } catch (error) {
      if (!(error instanceof Deno.errors.NotFound)) throw error;
    }
  }
  return apis;
}
