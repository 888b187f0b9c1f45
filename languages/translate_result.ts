/** Separate from `Language`, since every page loads the languages and none translates a result. */
import type { Language } from "./language.ts";
import { translatePythonResult } from "./python/translate_result.ts";

/**
 * Returns a verdict, a replay or a part of them with the names that a language uses, instead of
 * those in `api.ts`.
 *
 * @param api text of the exercise's API file in that language.
 */
export function translateResult<Result>(result: Result, language: Language, api: string): Result {
  return language.name === "python" ? translatePythonResult(result, api) : result;
}
