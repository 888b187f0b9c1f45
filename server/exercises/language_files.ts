import type { CheckHints } from "@/engine/check_hints.ts";
import type { Wording } from "@/engine/exercise_files.ts";
import { importFile } from "@/files/import_file.ts";
import type { Language } from "@/languages/language.ts";
import {
  DEFAULT_LANGUAGE,
  getLanguage,
  type LanguageName,
  LANGUAGES,
  locateFiles,
} from "@/languages/languages.ts";
import { applyEdits } from "./apply_edits.ts";
import { readExercise } from "./exercises.ts";

/** The parts of an exercise that depend on the language. */
export interface LanguageFiles {
  readonly starter: string;
  /** Text of the file with the types for the learner's program. */
  readonly api: string;
  /** Hints of all checks, public and hidden. */
  readonly checkHints: CheckHints;
}

/** Lists the languages of an exercise, the default one first. */
export async function listLanguagesOf(root: string, slug: string): Promise<LanguageName[]> {
  const names: LanguageName[] = [];
  for (const language of LANGUAGES) {
    const hasLanguage = language === DEFAULT_LANGUAGE ||
      await readIfPresent(`${root}/${locateFiles(slug, language).api}`) !== undefined;
    if (hasLanguage) names.push(language.name);
  }
  return names;
}

/** Returns an exercise's files in a language, or undefined if the exercise or the language is missing. */
export async function readLanguageFiles(
  root: string,
  slug: string,
  name: LanguageName,
): Promise<LanguageFiles | undefined> {
  const exercise = await readExercise(root, slug);
  if (exercise === undefined) return undefined;
  const language = getLanguage(name);
  if (language === DEFAULT_LANGUAGE) {
    const { starter, api, checkHints = {} } = exercise;
    return { starter, api, checkHints };
  }
  const paths = locateFiles(slug, language);
  const [api, starter = ""] = await Promise.all(
    [paths.api, paths.starter].map((path) => readIfPresent(`${root}/${path}`)),
  );
  if (api === undefined) return undefined;
  const translate = (text: string) => language.translateText?.(text, api) ?? text;
  const translatedHints = Object.entries(exercise.checkHints ?? {}).map(([check, hints]) => {
    if (typeof hints === "string") return [check, translate(hints)];
    return [
      check,
      hints.map((hint) =>
        typeof hint === "string" ? translate(hint) : { ...hint, text: translate(hint.text) }
      ),
    ];
  });
  const wording = await readWording(root, slug, language);
  return {
    starter,
    api,
    checkHints: { ...Object.fromEntries(translatedHints), ...wording.checkHints },
  };
}

/** Returns an exercise's README in one of its languages, for commands that have no built site. */
export async function readTask(root: string, slug: string, name: LanguageName): Promise<string> {
  const language = getLanguage(name);
  const readme = await readIfPresent(`${root}/exercises/${slug}/README.md`) ?? "";
  if (language.translateText === undefined) return readme;
  const { task: edits = [] } = await readWording(root, slug, language);
  const { api = "", starter = "" } = await readLanguageFiles(root, slug, name) ?? {};
  return language.translateText(applyEdits(readme, edits), `${api}\n${starter}`);
}

async function readWording(root: string, slug: string, language: Language): Promise<Wording> {
  const path = `${root}/exercises/${slug}/${language.subfolder}wording.ts`;
  if (await readIfPresent(path) === undefined) return {};
  return (await importFile(path) as { default: Wording }).default;
}

async function readIfPresent(path: string): Promise<string | undefined> {
  try {
    return await Deno.readTextFile(path);
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) return undefined;
    throw error;
  }
}
