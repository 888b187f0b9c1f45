import { parseTaskRules } from "@/explanations/rules/task_rules.ts";
import { DEFAULT_LANGUAGE, getLanguage } from "@/languages/languages.ts";
import { ROOT } from "@/lib/root.ts";
import { readLanguageFiles } from "@/server/exercises/language_files.ts";
import { readExerciseTexts } from "../build/content/read_exercise_texts.ts";
import type { Guidance } from "../terminal/format_failure.ts";

/** Reads an exercise's hints and rules. There are none if the exercise or the language is missing. */
export async function readGuidance(
  slug: string,
  language = DEFAULT_LANGUAGE.name,
): Promise<Guidance> {
  const files = await readLanguageFiles(ROOT, slug, language);
  if (files === undefined) return {};
  const { task } = await readExerciseTexts(ROOT, slug, getLanguage(language));
  return { checkHints: files.checkHints, taskRules: parseTaskRules(task) };
}
