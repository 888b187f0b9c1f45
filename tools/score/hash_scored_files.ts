import { version as esbuildVersion } from "esbuild";
import { hashTexts, listFiles, sha256 } from "@/files/hash_files.ts";
import type { Language } from "@/languages/language.ts";
import { DEFAULT_LANGUAGE, findLanguageOfFolder, locateFiles } from "@/languages/languages.ts";
import {
  hashChild,
  hashLoadedFiles,
  listLoadedFiles,
  removeCommentLines,
} from "@/sandbox/hash_loaded_files.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { hashGraders } from "@/server/submissions/grader/hash_graders.ts";
import type { ScoreHashes } from "@/server/submissions/grader_score/score.ts";
import { readVariants } from "@/server/submissions/solutions/read_variants.ts";

/** The code that starts child processes, builds the programs and counts their verdicts. */
const SETUP_MODULES: readonly string[] = [
  "server/submissions/grader/grader.ts",
  "tools/check/grade_programs.ts",
  "tools/score/score_exercise.ts",
  "tools/score/score_translation.ts",
];

/** Files beside the programs that no score depends on. Variants are hashed as whole programs. */
const UNSCORED_FILE = /^solutions\/[^/]+\/(?:(?:variants|survivors|families)\.ts|signatures\.txt)$/;

/**
 * Computes the current hashes of all exercises that have a language, by slug.
 *
 * @param denoVersion Default: the version that the project pins, which is the same on all machines.
 */
export async function hashScoredFiles(
  root: string,
  denoVersion?: string,
  language: Language = DEFAULT_LANGUAGE,
): Promise<ReadonlyMap<string, ScoreHashes>> {
  const slugs = await listExerciseSlugs(root);
  const child = await hashChild(root, slugs);
  const { engine, graders } = await hashGraders(root, slugs, { child, language });
  const setupFiles = Object.values(await listLoadedFiles(root, SETUP_MODULES)).flat();
  const versions = [denoVersion ?? await readPinnedDenoVersion(root), esbuildVersion];
  const setup = await sha256(await hashLoadedFiles(root, setupFiles, language) + versions.join());
  const bySlug = new Map<string, ScoreHashes>();
  for (const [slug, grader] of graders) {
    bySlug.set(slug, { engine, grader, programs: await hashPrograms(root, slug, language), setup });
  }
  return bySlug;
}

/** Returns the version of Deno that the project's package installs. */
export async function readPinnedDenoVersion(root: string): Promise<string> {
  return (await Deno.readTextFile(`${root}/package.json`)).match(/"@deno\/[\w-]+": "(.+?)"/)![1];
}

/**
 * Hashes an exercise's starter, solution, variants and mutants. The hash stays the same if a
 * variant moves from its own file to `variants.ts`, or back.
 */
export async function hashPrograms(
  root: string,
  slug: string,
  language: Language,
): Promise<string> {
  const texts = new Map(language === DEFAULT_LANGUAGE ? await readVariants(root, slug) : []);
  const { starter } = locateFiles(slug, language);
  for (const path of await listFiles(root, [`solutions/${slug}`, `exercises/${slug}`])) {
    const isProgram = path === starter ||
      (path.startsWith("solutions/") && findLanguageOfFolder(path) === language);
    if (!isProgram || UNSCORED_FILE.test(path)) continue;
    texts.set(path, await Deno.readTextFile(`${root}/${path}`));
  }
  const commentLine = new RegExp(`^ *${language.comment}.*\\n`, "gm");
  const clean = (text: string) => removeCommentLines(text).replace(commentLine, "");
  return await hashTexts(new Map([...texts].map(([path, text]) => [path, clean(text)])));
}
