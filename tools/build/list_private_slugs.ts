import type { Exercise } from "@/engine/exercise_files.ts";
import { isPrivateExercise, listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { importDefault } from "./mistakes/import_changed.ts";

/**
 * Lists the private exercises. A file for browsers may contain something of such an exercise only
 * if its `privateSlug` says so.
 */
export async function listPrivateSlugs(root: string): Promise<string[]> {
  const slugs: string[] = [];
  for (const slug of await listExerciseSlugs(root)) {
    const exercise = await importDefault<Exercise>(`${root}/exercises/${slug}/exercise.ts`);
    if (isPrivateExercise(root, slug, exercise)) slugs.push(slug);
  }
  return slugs;
}
