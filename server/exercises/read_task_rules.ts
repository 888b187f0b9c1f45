import type { TaskRule } from "@/explanations/rules/task_rules.ts";
import { ROOT } from "@/files/root.ts";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";

/** Reads the rules that an exercise's failed checks quote, as compiled by the build. */
export async function readTaskRules(slug: string, language: LanguageName): Promise<TaskRule[]> {
  const folder = `${ROOT}/_fresh/content/exercises/${slug}/${getLanguage(language).subfolder}`;
  try {
    return JSON.parse(await Deno.readTextFile(`${folder}rules.json`));
  } catch (error) {
    // The exercise may no longer have the language of an old submission.
    if (error instanceof Deno.errors.NotFound) return [];
    throw error;
  }
}
