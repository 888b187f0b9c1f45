import { ROOT } from "@/files/root.ts";
import { DEFAULT_LANGUAGE, type LanguageName } from "@/languages/languages.ts";
import type { ExercisePage } from "@/server/exercises/exercises.ts";
import { readLanguageFiles } from "@/server/exercises/language_files.ts";

/**
 * Returns an exercise with the starter, API and checks' hints of a submission's language. If the
 * exercise no longer has that language, returns it unchanged.
 */
export async function readExerciseIn(
  exercise: ExercisePage,
  language: LanguageName,
): Promise<ExercisePage> {
  if (language === DEFAULT_LANGUAGE.name) return exercise;
  return { ...exercise, ...await readLanguageFiles(ROOT, exercise.slug, language) };
}
