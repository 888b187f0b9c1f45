import { useLayoutEffect, useState } from "preact/hooks";
import { DEFAULT_LANGUAGE, isLanguageName, type LanguageName } from "@/languages/languages.ts";

/** The choice belongs to the browser, like the theme. So its key lacks the prefix of learners' data. */
const STORAGE_KEY = "truthlab-language";
/** Exists while the stored language is only the site's guess. */
const GUESS_KEY = "truthlab-language-guess";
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
  return [language, (name) => switchLanguage(name, false)];
}

/** Returns the learner's choice. Works only in a browser. */
export function readLanguage(): LanguageName {
  const { language } = document.documentElement.dataset;
  return isLanguageName(language) ? language : DEFAULT_LANGUAGE.name;
}

/** Switches to the language of the learner's work, unless they have chosen one in this browser. */
export function guessLanguage(name: LanguageName): void {
  if (name === readLanguage() || hasChosenLanguage()) return;
  switchLanguage(name, true);
}

function hasChosenLanguage(): boolean {
  try {
    return localStorage.getItem(STORAGE_KEY) !== null && !localStorage.getItem(GUESS_KEY);
  } catch {
    return false;
  }
}

function switchLanguage(name: LanguageName, isGuess: boolean): void {
  document.documentElement.dataset.language = name;
  try {
    localStorage.setItem(STORAGE_KEY, name);
    if (isGuess) localStorage.setItem(GUESS_KEY, "true");
    else localStorage.removeItem(GUESS_KEY);
  } catch {
    // Without storage, the choice holds for this page.
  }
  dispatchEvent(new Event(CHANGE_EVENT));
}
