import {
  getLanguage,
  isLanguageName,
  type LanguageName,
  LANGUAGES,
} from "@/languages/languages.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { listLanguagesOf } from "@/server/exercises/language_files.ts";
import { RequestError } from "@/server/http/request_error.ts";

/**
 * Reads the optional field `language` of a request.
 *
 * @throws RequestError 400 if it names no language.
 */
export function readLanguage(value: unknown): LanguageName | undefined {
  if (value === undefined || value === null) return undefined;
  if (isLanguageName(value)) return value;
  const names = LANGUAGES.map(({ name }) => `"${name}"`).join(" or ");
  throw new RequestError(400, "unknown-language", `The language is unknown. Send ${names}.`);
}

/**
 * Reads the optional field `language` of a request about an exercise. The caller handles an unknown
 * exercise.
 *
 * @throws RequestError 400 if it names no language, or one that the exercise does not have.
 */
export async function readExerciseLanguage(
  root: string,
  slug: string,
  value: unknown,
): Promise<LanguageName | undefined> {
  const language = readLanguage(value);
  if (language !== undefined && (await listExerciseSlugs(root)).includes(slug)) {
    assertLanguageOffered(language, await listLanguagesOf(root, slug));
  }
  return language;
}

/**
 * Rejects a language that an exercise does not have.
 *
 * @param offered the exercise's languages.
 * @throws RequestError 400 with these languages.
 */
export function assertLanguageOffered(
  language: LanguageName,
  offered: readonly LanguageName[],
): void {
  if (offered.includes(language)) return;
  const titles = offered.map((name) => getLanguage(name).title).join(" or ");
  throw new RequestError(
    400,
    "language-not-offered",
    `This exercise cannot be solved in ${getLanguage(language).title}. Write it in ${titles}.`,
  );
}
