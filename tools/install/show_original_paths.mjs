import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { EXERCISE_FOLDERS, listSharedFiles } from "./find_exercises.mjs";

/**
 * Replaces the paths of a workspace's copies in an error message with those of their originals.
 * Otherwise an author would fix the copy, which the next command overwrites.
 *
 * @param {string} text
 * @param {string} workspace
 * @param {{ home: string, exercises: import("./find_exercises.mjs").Exercises }} originals
 */
export function showOriginalPaths(text, workspace, { home, exercises }) {
  const roots = [...exercises].flatMap(([slug, root]) =>
    EXERCISE_FOLDERS.map((folder) => [`${folder}/${slug}/`, root])
  );
  const shared = [...new Set(exercises.values())]
    .flatMap((root) => listSharedFiles(root).map((path) => [path, root]));
  for (const [path, root] of [...roots, ...shared, ["engine/", home], ["lib/", home]]) {
    const copy = join(workspace, path);
    const original = () => join(root, path);
    text = text.replaceAll(pathToFileURL(copy).href, original).replaceAll(copy, original);
  }
  return text;
}
