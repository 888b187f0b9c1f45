import { mkdirSync, readdirSync, readFileSync } from "node:fs";
import { renameSync, rmSync, writeFileSync } from "node:fs";
import { Buffer } from "node:buffer";
import { join } from "node:path";
import { createParent, listFiles } from "./cache.mjs";
import { addDependencies, EXERCISE_FOLDERS, listExerciseFiles } from "./find_exercises.mjs";

/**
 * Makes a workspace's exercises equal to the originals. Those that `slugs` do not need are empty
 * placeholders, so that their names stay known.
 *
 * @param {string} workspace
 * @param {import("./find_exercises.mjs").Exercises} exercises
 * @param {readonly string[]} slugs
 */
export function updateExercises(workspace, exercises, slugs) {
  const needed = addDependencies(exercises, slugs);
  const files = new Map(
    [...exercises].flatMap(([slug, root]) =>
      needed.includes(slug)
        ? listExerciseFiles(root, slug).map((path) => [path, readFileSync(join(root, path))])
        : [`exercises/${slug}/exercise.ts`, `graders/${slug}/grader.ts`]
          .map((path) => [path, Buffer.from("export default {};\n")])
    ),
  );
  for (const parent of EXERCISE_FOLDERS) {
    mkdirSync(join(workspace, parent), { recursive: true });
    removeOtherEntries(workspace, parent, [...files.keys()]);
  }
  for (const path of listFiles(workspace, EXERCISE_FOLDERS)) {
    if (files.get(path)?.equals(readFileSync(join(workspace, path)))) files.delete(path);
  }
  // Another command may be reading these files, so each must appear complete.
  const temporary = join(workspace, `file.${process.pid}`);
  for (const [path, content] of files) {
    writeFileSync(temporary, content);
    renameSync(temporary, createParent(join(workspace, path)));
  }
}

/**
 * Removes everything below a folder except some files and the folders that lead to them.
 *
 * @param {string} workspace
 * @param {string} folder
 * @param {readonly string[]} kept
 */
function removeOtherEntries(workspace, folder, kept) {
  for (const entry of readdirSync(join(workspace, folder), { withFileTypes: true })) {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory() && kept.some((file) => file.startsWith(`${path}/`))) {
      removeOtherEntries(workspace, path, kept);
    } else if (entry.isDirectory() || !kept.includes(path)) {
      rmSync(join(workspace, path), { recursive: true, force: true });
    }
  }
}
