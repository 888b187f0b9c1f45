/** The list of languages. It imports no runtime, so any page may use it. */
import type { Language } from "./language.ts";
import { PYTHON } from "./python/language.ts";
import { TYPESCRIPT } from "./typescript/language.ts";

export const LANGUAGES = [TYPESCRIPT, PYTHON] as const;
export type LanguageName = (typeof LANGUAGES)[number]["name"];

/** The language of programs that name none. Every exercise has it. */
export const DEFAULT_LANGUAGE: Language & { readonly name: LanguageName } = TYPESCRIPT;

export function isLanguageName(value: unknown): value is LanguageName {
  return LANGUAGES.some(({ name }) => name === value);
}

export function getLanguage(name: LanguageName | undefined): typeof DEFAULT_LANGUAGE {
  return LANGUAGES.find((language) => language.name === name) ?? DEFAULT_LANGUAGE;
}

/** Returns the language of a program's file, by the ending of its name. */
export function findLanguageOfFile(path: string): typeof DEFAULT_LANGUAGE {
  const lowerCasePath = path.toLowerCase();
  return LANGUAGES.find(({ extension }) => lowerCasePath.endsWith(extension)) ?? DEFAULT_LANGUAGE;
}

/** Returns the language whose subfolder contains a file of `exercises/` or `solutions/`. */
export function findLanguageOfFolder(path: string): typeof DEFAULT_LANGUAGE {
  const inExercise = path.split("/").slice(2).join("/");
  return LANGUAGES.find(({ subfolder }) => subfolder !== "" && inExercise.startsWith(subfolder)) ??
    DEFAULT_LANGUAGE;
}

/** Returns the paths of an exercise's files in a language, from the project's root. */
export function locateFiles(
  slug: string,
  { subfolder, extension }: Language,
): Readonly<Record<"api" | "starter" | "hints" | "solution" | "solutions", string>> {
  const [exercise, solutions] = ["exercises", "solutions"].map((top) =>
    `${top}/${slug}/${subfolder}`
  );
  return {
    api: `${exercise}api${extension}`,
    starter: `${exercise}starter${extension}`,
    hints: `${exercise}hints.md`,
    solution: `${solutions}solution${extension}`,
    /** The folder with the solution, variants and mutants, with a slash. */
    solutions,
  };
}

/** Returns the language that is used where only some are allowed: the chosen one, or else the first. */
export function findUsedLanguage(
  choice: LanguageName,
  allowed: readonly LanguageName[],
): LanguageName {
  return allowed.includes(choice) ? choice : allowed[0];
}
