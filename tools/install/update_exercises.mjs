import { existsSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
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
    if (!existsSync(join(workspace, parent))) mkdirSync(join(workspace, parent));
    for (const slug of readdirSync(join(workspace, parent))) {
      if (!exercises.has(slug)) rmSync(join(workspace, parent, slug), { recursive: true });
    }
  }
  for (const path of listFiles(workspace, EXERCISE_FOLDERS)) {
    if (!files.has(path)) rmSync(join(workspace, path), { force: true });
    else if (files.get(path).equals(readFileSync(join(workspace, path)))) files.delete(path);
  }
  // Another command may be reading these files, so each must appear complete.
  const temporary = join(workspace, `file.${process.pid}`);
  for (const [path, content] of files) {
    writeFileSync(temporary, content);
    renameSync(temporary, createParent(join(workspace, path)));
  }
}
