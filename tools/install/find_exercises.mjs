/** Finds the exercises of the package and of EXERCISES_DIR, and those that each one needs. */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { listFiles } from "./cache.mjs";

/** @typedef {ReadonlyMap<string, string>} Exercises The folder that has each exercise, by slug. */

/** Folders that each have a subfolder for every exercise. */
export const EXERCISE_FOLDERS = ["exercises", "graders", "solutions"];

/** A string that could name a module of the project. */
const SPECIFIER = /(?<=["'`])(?:@|\.\.?)\/[^"'`\n]+/g;

/**
 * Lists all exercises. One in `own` replaces the one of the same name in `home`.
 *
 * @param {{ home: string, own?: string }} folders
 * @returns {Exercises}
 */
export function findExercises({ home, own }) {
  const roots = own === undefined ? [home] : [home, own];
  return new Map(roots.flatMap((root) => listSlugs(root).map((slug) => [slug, root])));
}

/**
 * Returns the names of the exercises in a folder.
 *
 * @param {string} root
 */
export function listSlugs(root) {
  const folder = join(root, "exercises");
  const isExercise = (name) =>
    !name.startsWith(".") && statSync(join(folder, name), { throwIfNoEntry: false })?.isDirectory();
  return existsSync(folder) ? readdirSync(folder).filter(isExercise).sort() : [];
}

/**
 * Lists the modules that lie beside a folder's exercises, which any of them may import. Paths start
 * at `root`.
 *
 * @param {string} root
 */
export function listSharedFiles(root) {
  return EXERCISE_FOLDERS.filter((folder) => existsSync(join(root, folder)))
    .flatMap((folder) => readdirSync(join(root, folder)).map((name) => `${folder}/${name}`))
    .filter((path) => /\/[^.].*\.(?:m?[jt]sx?|json)$/.test(path))
    .filter((path) => statSync(join(root, path), { throwIfNoEntry: false })?.isFile());
}

/**
 * Lists an exercise's files and the shared ones. Paths start at `root`.
 *
 * @param {string} root
 * @param {string} slug
 */
export function listExerciseFiles(root, slug) {
  return listFiles(root, EXERCISE_FOLDERS.map((folder) => `${folder}/${slug}`))
    .concat(listSharedFiles(root));
}

/**
 * Returns some exercises, and all that they import or inherit mutants from, also indirectly.
 *
 * @param {Exercises} exercises
 * @param {readonly string[]} slugs
 */
export function addDependencies(exercises, slugs) {
  const needed = new Set(slugs);
  for (const slug of needed) {
    for (const other of listDependencies(exercises, slug)) needed.add(other);
  }
  return [...needed];
}

/**
 * Returns some exercises, and those that import them.
 *
 * @param {Exercises} exercises
 * @param {readonly string[]} slugs
 */
export function addDependents(exercises, slugs) {
  return [...exercises.keys()].filter((slug) =>
    [slug, ...listDependencies(exercises, slug)].some((other) => slugs.includes(other))
  );
}

/**
 * Searches the text instead of parsing it, since a draft may not parse.
 *
 * @param {Exercises} exercises
 * @param {string} slug
 */
function listDependencies(exercises, slug) {
  const root = exercises.get(slug);
  const modules = listExerciseFiles(root, slug).filter((path) => /\.m?[jt]sx?$/.test(path));
  return modules.flatMap((path) => {
    const text = readFileSync(join(root, path), "utf8");
    const imported = (text.match(SPECIFIER) ?? [])
      .map((name) => name.startsWith("@/") ? name.slice(2) : posix.join(path, "..", name))
      .map((target) => target.split("/"))
      .flatMap(([folder, other]) => EXERCISE_FOLDERS.includes(folder) ? [other] : []);
    // The keys of `inherits` are slugs.
    const keys = path.endsWith("/families.ts") ? text.match(/[\w-]+(?=["']?\s*:)/g) : null;
    return [...imported, ...keys ?? []].filter((other) => exercises.has(other));
  });
}
