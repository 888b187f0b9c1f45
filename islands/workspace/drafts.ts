import { DEFAULT_LANGUAGE, getLanguage, type LanguageName } from "@/languages/languages.ts";

/** The browser's storage, which may be full, disabled or missing. */
export type BrowserStorage = Pick<Storage, "getItem" | "setItem">;

/** Drafts of one exercise's program in the browser's storage. */
export interface Drafts {
  /** Returns the draft, or undefined if there is none or it cannot be read. */
  read(): string | undefined;
  /** Returns the editor's undo history. */
  readHistory(): string | undefined;
  /**
   * Stores the draft, and the history if there is enough space. Returns false if the draft could
   * not be stored.
   */
  write(source: string, history?: string): boolean;
}

/** Returns the name of an exercise's program in keys of the storage: `gcounter`, `gcounter.py`. */
export function nameStoredProgram(slug: string, language = DEFAULT_LANGUAGE.name): string {
  return language === DEFAULT_LANGUAGE.name ? slug : slug + getLanguage(language).extension;
}

export function getDraftKey(slug: string, language?: LanguageName): string {
  return `truthlab:draft:${nameStoredProgram(slug, language)}`;
}

export function createDrafts(
  slug: string,
  storage: () => BrowserStorage,
  language?: LanguageName,
): Drafts {
  const key = getDraftKey(slug, language);
  const historyKey = `truthlab:history:${nameStoredProgram(slug, language)}`;
  const read = (key: string) => {
    try {
      return storage().getItem(key) ?? undefined;
    } catch {
      return undefined;
    }
  };
  const write = (key: string, text: string) => {
    try {
      storage().setItem(key, text);
      return true;
    } catch {
      return false;
    }
  };
  return {
    read: () => read(key),
    readHistory: () => read(historyKey),
    write(source, history) {
      const isSaved = write(key, source);
      if (history !== undefined) write(historyKey, history);
      return isSaved;
    },
  };
}
