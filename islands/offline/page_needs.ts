/** Finds the files that a page needs in order to work offline. */
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { locateExerciseFiles } from "../run/load_exercise_files.ts";
import { locateWorker } from "../run/locate_worker.ts";

/** Matches a static or dynamic import. The bundler puts a hash into the name, and uses one folder. */
const IMPORT_PATTERN = /"\.\/([\w-]+-\w{8}\.js)"/g;
/** Large parts that a page works without. They come with the whole course, or at their first use. */
const OPTIONAL_PATTERN = /^(?:format_program|OwnRaftDialog|SearchDialog)-/;

/** Returns whether a path is a file that may be cached: it has an extension, and is not in the API. */
export function isFilePath(path: string): boolean {
  return /\.[a-z0-9]+$/.test(path) && !path.startsWith("/api/");
}

/** Returns everything in a text that looks like the path of a file, even in a comment. */
export function listMentionedPaths(text: string): string[] {
  return text.match(/\/[\w/-]+\.(?:js|json|css|svg|woff2)\b/g) ?? [];
}

/** Returns the paths of the scripts that a script imports, at once or later. */
export function listImports(url: string, source: string): string[] {
  const folder = url.slice(0, url.lastIndexOf("/") + 1);
  return [...source.matchAll(IMPORT_PATTERN)]
    .filter(([, name]) => !OPTIONAL_PATTERN.test(name))
    .map(([, name]) => folder + name);
}

/** Returns the slugs of the exercises that have an editor on a page. */
export function listSlugs(path: string, html: string): string[] {
  const matches = [
    ...path.matchAll(/^\/exercises\/([\w-]+)$/g),
    ...html.matchAll(/<section id="exercise-([\w-]+)"[^>]* class="embedded-exercise"/g),
  ];
  return matches.map(([, slug]) => slug);
}

/** Returns the paths that Run loads for exercises, without their imports and the runtime's image. */
export function listRunFiles(slugs: readonly string[], language: LanguageName): string[] {
  const workers = slugs.map((slug) => locateWorker(slug, language));
  if (getLanguage(language).imagePackages === undefined) return workers;
  const files = slugs.map((slug) => locateExerciseFiles(slug, language));
  return [...workers, ...files, `/images/${language}.json`];
}
