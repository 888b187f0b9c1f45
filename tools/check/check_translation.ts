import type { Language } from "@/languages/language.ts";
import { DEFAULT_LANGUAGE, getLanguage, locateFiles } from "@/languages/languages.ts";
import { formatHiddenLine } from "@/server/exercises/hidden_program.ts";
import { readExerciseTexts } from "../build/content/read_exercise_texts.ts";
import { listCodeLanguages } from "../build/content/select_code_blocks.ts";
import { buildMutants } from "../mutants/build_mutants.ts";
import { buildVariants } from "../mutants/correct_programs.ts";
import type { ExerciseFolders } from "./exercise_folders.ts";

/**
 * Checks an exercise's files in another language than TypeScript, without running anything. Returns
 * errors, each with its location and a fix.
 */
export function checkTranslationFiles(folders: ExerciseFolders): string[] {
  const { slug, files } = folders;
  const language = getLanguage(folders.language);
  const { api, starter, solution } = locateFiles(slug, language);
  const missing = [api, starter, solution].filter((path) => !files.has(path));
  if (missing.length > 0) {
    return missing.map((path) => `${path} is missing: write it, as docs/exercises.md describes`);
  }
  const complaints = [
    ...buildVariants(folders).complaints.values(),
    ...buildMutants(folders).complaints.values(),
  ];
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

/** Checks that an exercise has all its hints in another language, and their code in both. */
export async function checkTranslatedHints(
  root: string,
  folders: ExerciseFolders,
): Promise<string[]> {
  const { slug, files } = folders;
  const language = getLanguage(folders.language);
  const { hints } = await readExerciseTexts(root, slug, language);
  const ownPath = locateFiles(slug, language).hints;
  const path = files.has(ownPath) ? ownPath : locateFiles(slug, DEFAULT_LANGUAGE).hints;
  const original = await readExerciseTexts(root, slug, DEFAULT_LANGUAGE);
  if (hints.length !== original.hints.length) {
    return [
      `${path}: write ${original.hints.length} hints in ${language.title}, with a line --- between them`,
    ];
  }
  if (path === ownPath) return [];
  const findMissingCode = (texts: readonly string[], { name, title }: Language) =>
    texts.flatMap((hint, index) =>
      listCodeLanguages(hint).some((other) => other !== name)
        ? [`${path}: hint ${index + 1} has code without a ${title} version: put a block next to it`]
        : []
    );
  return [
    ...findMissingCode(original.hints, DEFAULT_LANGUAGE),
    ...findMissingCode(hints, language),
  ];
}
