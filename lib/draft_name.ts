/** The names of drafts: `gcounter`, `gcounter.py`, `warm-up/majority.py`, `answer/summary/why`. */
import {
  DEFAULT_LANGUAGE,
  getLanguage,
  type LanguageName,
  LANGUAGES,
} from "@/languages/languages.ts";

export function nameDraft(slug: string, language: LanguageName = DEFAULT_LANGUAGE.name): string {
  return language === DEFAULT_LANGUAGE.name ? slug : slug + getLanguage(language).extension;
}

export function parseDraftName(name: string): { slug: string; language: LanguageName } {
  const language = LANGUAGES.find((each) =>
    each !== DEFAULT_LANGUAGE && name.endsWith(each.extension)
  );
  if (language === undefined) return { slug: name, language: DEFAULT_LANGUAGE.name };
  return { slug: name.slice(0, -language.extension.length), language: language.name };
}

/** Returns whether a slug belongs to a warm-up or a written answer. Staff never see those. */
export function isLessonDraft(slug: string): boolean {
  return /^(?:warm-up|answer)\//.test(slug);
}
