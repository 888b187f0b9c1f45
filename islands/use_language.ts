import { useLayoutEffect, useState } from "preact/hooks";
import { DEFAULT_LANGUAGE, isLanguageName, type LanguageName } from "@/languages/languages.ts";

/** The choice belongs to the browser, like the theme. So its key lacks the prefix of learners' data. */
const STORAGE_KEY = "truthlab-language";
const CHANGE_EVENT = "truthlab-language";

/**
 * Script for the head of a page, which shows the chosen language before the first paint, and again
 * when "Back" restores the page as it was.
 */
export const APPLY_LANGUAGE_SCRIPT = `{
  const apply = () => {
    try {
      const choice = localStorage.getItem("${STORAGE_KEY}");
      if (choice) document.documentElement.dataset.language = choice;
    } catch {}
    dispatchEvent(new Event("${CHANGE_EVENT}"));
  };
  apply();
  addEventListener("pageshow", ({ persisted }) => persisted && apply());
}`;

/**
 * Returns the learner's one choice of a language, and a function that changes it for the whole site.
 * The first rendering gets the default language, as on the server: effects that run only once need
 * `readLanguage()`.
 */
export function useLanguage(): [LanguageName, (name: LanguageName) => void] {
  const [language, setLanguage] = useState(DEFAULT_LANGUAGE.name);
  useLayoutEffect(() => {
    const update = () => setLanguage(readLanguage());
    update();
    addEventListener(CHANGE_EVENT, update);
    return () => removeEventListener(CHANGE_EVENT, update);
  }, []);
  return [language, chooseLanguage];
}

/** Returns the learner's choice. Works only in a browser. */
export function readLanguage(): LanguageName {
  const { language } = document.documentElement.dataset;
  return isLanguageName(language) ? language : DEFAULT_LANGUAGE.name;
}

export function hasChosenLanguage(): boolean {
  return "language" in document.documentElement.dataset;
}

function chooseLanguage(name: LanguageName): void {
  document.documentElement.dataset.language = name;
  try {
    localStorage.setItem(STORAGE_KEY, name);
  } catch {
    // Without storage, the choice holds for this page.
  }
  dispatchEvent(new Event(CHANGE_EVENT));
}
