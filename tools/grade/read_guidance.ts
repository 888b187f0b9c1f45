import { parseTaskRules } from "@/explanations/rules/task_rules.ts";
import { ROOT } from "@/files/root.ts";
import { DEFAULT_LANGUAGE } from "@/languages/languages.ts";
import { readLanguageFiles, readTask } from "@/server/exercises/language_files.ts";
import { readKnownAs } from "@/server/exercises/parse_stages.ts";
import type { Guidance } from "../terminal/format_failure.ts";

/** Reads an exercise's hints and rules. There are none if the exercise or the language is missing. */
export async function readGuidance(
  slug: string,
  name = DEFAULT_LANGUAGE.name,
): Promise<Guidance> {
  const files = await readLanguageFiles(ROOT, slug, name);
  if (files === undefined) return {};
  const task = await readTask(ROOT, slug, name);
  return {
    checkHints: files.checkHints,
    taskRules: parseTaskRules(task),
    knownAs: readKnownAs(task),
    language: name,
  };
}
