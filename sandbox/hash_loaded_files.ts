/** Hashes of the files that grading loads. The bundler says which files those are. */
import { resolve } from "node:path";
import { createBundleOptions } from "@/files/bundle_options.ts";
import { ENTRY_POINTS } from "@/files/entry_points.ts";
import { hashTexts } from "@/files/hash_files.ts";
import { HIDDEN_SERVICE_SUITE, locateGrader, locatePublicSuite } from "@/files/locate_suites.ts";
import type { Language } from "@/languages/language.ts";
import { DEFAULT_LANGUAGE, LANGUAGES } from "@/languages/languages.ts";

/** The modules that every child process loads, in this order. */
export const CHILD_MODULES: readonly string[] = [
  "sandbox/remove_buffer_global.ts",
  "sandbox/inner/lockdown.ts",
  "sandbox/child_main.ts",
];

/** SHA-256 hashes of the code of a child process that grades TypeScript. */
export interface ChildHashes {
  /** Hash of the files that it loads for every exercise, including those of packages. */
  readonly engine: string;
  /** Hash of the further files that each grader loads, by slug. They can be in `engine/` too. */
  readonly graders: Readonly<Record<string, string>>;
}

/** Hashes the code of a child process with some graders of a folder. Runs esbuild. */
export async function hashChild(
  root: string,
  slugs: readonly string[],
  folder = "graders",
): Promise<ChildHashes> {
  const listModules = (slug: string): string[] => {
    const grader = locateGrader(root, slug, folder);
    return grader === undefined ? [locatePublicSuite(root, slug), HIDDEN_SERVICE_SUITE] : [grader];
  };
  const modules = new Set([...CHILD_MODULES, ...slugs.flatMap(listModules)]);
  const loaded = await listLoadedFiles(root, [...modules]);
  const sharedFiles = CHILD_MODULES.flatMap((path) => loaded[path]);
  const graders: Record<string, string> = {};
  for (const slug of slugs) {
    const files = listModules(slug).flatMap((path) => loaded[path]).filter((path) =>
      !sharedFiles.includes(path)
    );
    graders[slug] = await hashLoadedFiles(root, files);
  }
  return { engine: await hashLoadedFiles(root, sharedFiles), graders };
}

/** Lists the files that a bundle of each module would contain, by the module's path. */
export async function listLoadedFiles(
  root: string,
  modules: readonly string[],
): Promise<Record<string, string[]>> {
  const esbuild = await import("esbuild");
  const { metafile } = esbuild.buildSync({
    ...createBundleOptions(root),
    entryPoints: modules.map((path, index) => ({ in: path, out: String(index) })),
    outdir: "unwritten",
    write: false,
    metafile: true,
    // No verdict loads the debugger, so a change to it must outdate none.
    external: ["node:*", "esbuild", resolve(root, "debugger/debug_run.ts")],
    // Not `minifySyntax`, which inlines constants and then leaves out the files that define them.
    minifyWhitespace: true,
  });
  return Object.fromEntries(modules.map((path, index) => [
    path,
    Object.keys(metafile!.outputs[`unwritten/${index}.js`].inputs),
  ]));
}

/** Hashes files, except those of other languages and the entry points, which only list names. */
export function hashLoadedFiles(
  root: string,
  paths: readonly string[],
  language: Language = DEFAULT_LANGUAGE,
): Promise<string> {
  const isOfOtherLanguage = (path: string): boolean =>
    LANGUAGES.some((other) => other !== language && path.startsWith(`languages/${other.name}/`));
  const texts = new Map<string, string>();
  for (const path of paths) {
    if (ENTRY_POINTS.includes(path) || isOfOtherLanguage(path)) continue;
    // A hash must not depend on where packages are installed.
    const name = path.replace(/^.*node_modules\//, "");
    texts.set(name, removeCommentLines(Deno.readTextFileSync(resolve(root, path))));
  }
  return hashTexts(texts);
}

/**
 * Removes blank lines, and comments that have lines of their own. A better comment must not outdate
 * verdicts or scores.
 */
export function removeCommentLines(source: string): string {
  return source.replace(/^ *(?:\/\/.*|\/\*(?:(?!\*\/)[^])*\*\/)?\n/gm, "");
}
