/** The content of `/learn/exercises.json`. */
import type { CheckHints } from "@/engine/check_hints.ts";
import { DEFAULT_LANGUAGE, type LanguageName } from "@/languages/languages.ts";
import type { ExerciseFiles } from "../exercise/exercise_files.ts";

/** An exercise in one language. */
export interface Edition {
  readonly files: ExerciseFiles;
  readonly checkHints?: CheckHints;
  /** Version of the language's image, if it has one. */
  readonly imageVersion?: string;
}

/** The default language is at the top level, where Deno's cached copies of the program read it. */
export interface SiteExercise extends Edition {
  readonly title: string;
  readonly unit: string;
  readonly continues?: string;
  readonly otherLanguages: Readonly<Partial<Record<LanguageName, Edition>>>;
}

/** The content of `/api/exercises/SLUG/learn.json`, which only private exercises have. */
export interface PrivateExercise {
  readonly exercise: SiteExercise;
  /** The text of a `checks.mjs` with this exercise's public checks. */
  readonly checks: string;
}

/** By slug. */
export type SiteExercises = Readonly<Record<string, SiteExercise>>;

/** Returns undefined if the site lacks the exercise, or the exercise lacks the language. */
export function findEdition(
  exercises: SiteExercises,
  slug: string,
  language: LanguageName,
): Edition | undefined {
  return language === DEFAULT_LANGUAGE.name
    ? exercises[slug]
    : exercises[slug]?.otherLanguages[language];
}

export function listWithSlugs(
  exercises: SiteExercises,
): (SiteExercise & { readonly slug: string })[] {
  return Object.entries(exercises).map(([slug, exercise]) => ({ ...exercise, slug }));
}
