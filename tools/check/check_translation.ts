import { formatHiddenLine } from "@/lib/hidden_program.ts";
import { getLanguage, locateFiles } from "@/languages/languages.ts";
import { splitHints } from "@/lib/split_hints.ts";
import { buildMutants } from "../mutants/build_mutants.ts";
import { buildVariants } from "../mutants/correct_programs.ts";
import { HINT_COUNT } from "./check_exercise.ts";
import type { ExerciseFolders } from "./exercise_folders.ts";

/**
 * Checks an exercise's files in another language than TypeScript, without running anything. Returns
 * errors, each with its location and a fix.
 */
export function checkTranslationFiles(folders: ExerciseFolders): string[] {
  const { slug, files } = folders;
  const language = getLanguage(folders.language);
  const { api, starter, hints, solution } = locateFiles(slug, language);
  const missing = [api, starter, hints, solution].filter((path) => !files.has(path));
  if (missing.length > 0) {
    return missing.map((path) => `${path} is missing: write it, as docs/languages.md describes`);
  }
  const complaints = [
    ...buildVariants(folders).complaints.values(),
    ...buildMutants(folders).complaints.values(),
  ];
  if (splitHints(files.get(hints)!).length !== HINT_COUNT) {
    complaints.push(`${hints}: write ${HINT_COUNT} hints, with a line --- between them`);
  }
  if (!files.get(starter)!.includes("TODO")) {
    complaints.push(`${starter}: mark with TODO what the learner must write`);
  }
  for (const [path, text] of files) {
    const line = formatHiddenLine(path.endsWith(language.extension) ? language.comment : "//");
    if (path.startsWith("solutions/") && !text.startsWith(`${line}\n`)) {
      complaints.push(`${path}: line 1 must be: ${line}`);
    }
  }
  return complaints;
}
