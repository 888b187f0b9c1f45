/** Finds a host's own exercises for a backup, and puts them back after a restore. */
import { resolve } from "node:path";
import { isOwnExercise } from "@/content/places.ts";
import { ROOT } from "@/files/root.ts";
import { copyFiles } from "@/server/backups/make_backup.ts";
import { listFiles } from "../install/cache.mjs";
import { EXERCISE_FOLDERS } from "../install/find_exercises.mjs";

/** Returns the folder from which the site takes its own exercises: see `tools/truthlab.mjs`. */
export function locateOwnExercises(): string {
  return Deno.env.get("OWN_EXERCISES_DIR") ?? ROOT;
}

/** Lists the files of a folder's own exercises, and those that they share. Paths start at the folder. */
export function listOwnFiles(folder: string): string[] {
  return listFiles(folder, EXERCISE_FOLDERS)
    .filter((path) => folder !== ROOT || isOwnExercise(nameOwnerOf(path)));
}

/** Returns the slug of a file's exercise, or the name of a shared file. */
function nameOwnerOf(path: string): string {
  return path.split("/")[1];
}

/**
 * Copies restored exercises to the folder from which the site takes them, and then deletes
 * `restored`. Changes no existing file: if an exercise differs there, or cannot be written,
 * `restored` stays.
 *
 * @returns the names of those exercises.
 */
export async function placeOwnExercises(restored: string, target: string): Promise<string[]> {
  if (resolve(restored) === resolve(target)) return [];
  const skipped: string[] = [];
  for (const [name, paths] of Map.groupBy(listOwnFiles(restored), nameOwnerOf)) {
    const existing = listFiles(target, EXERCISE_FOLDERS.map((folder) => `${folder}/${name}`));
    const isSame = (path: string): boolean =>
      paths.includes(path) && hasSameContent(`${restored}/${path}`, `${target}/${path}`);
    try {
      if (!existing.every(isSame)) skipped.push(name);
      else await copyFiles(paths.filter((path) => !existing.includes(path)), restored, target);
    } catch {
      // A service's clone and a container's image are read-only.
      skipped.push(name);
    }
  }
  if (skipped.length === 0) await Deno.remove(restored, { recursive: true });
  return skipped;
}

function hasSameContent(one: string, other: string): boolean {
  return Deno.readFileSync(one).toBase64() === Deno.readFileSync(other).toBase64();
}
