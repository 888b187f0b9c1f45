import type { LanguageHints } from "./language.ts";
import type { LanguageName } from "./languages.ts";
import { PYTHON_HINTS } from "./python/hints.ts";
import { TYPESCRIPT_HINTS } from "./typescript/hints.ts";

/** They are no part of `Language`, since a page loads them only when it shows a failure. */
export const LANGUAGE_HINTS: Readonly<Record<LanguageName, LanguageHints>> = {
  typescript: TYPESCRIPT_HINTS,
  python: PYTHON_HINTS,
};
