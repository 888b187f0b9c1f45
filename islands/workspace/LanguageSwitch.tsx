import {
  findUsedLanguage,
  getLanguage,
  type LanguageName,
  LANGUAGES,
} from "@/languages/languages.ts";
import { useHydration } from "../figures/kit/use_is_hydrated.ts";
import { useLanguage } from "../use_language.ts";

export interface LanguageSwitchProps {
  /** The languages to offer. With only one, there is no switch. Default: all. */
  readonly languages?: readonly LanguageName[];
  readonly class?: string;
}

const ALL_LANGUAGES = LANGUAGES.map(({ name }) => name);

/** Chooses the programming language for the whole site. */
export function LanguageSwitch(
  { languages = ALL_LANGUAGES, class: className = "" }: LanguageSwitchProps,
) {
  const [choice, choose] = useLanguage();
  const isHydrated = useHydration();
  if (languages.length < 2) return null;
  const usedLanguage = findUsedLanguage(choice, languages);
  return (
    <div
      role="group"
      aria-label="Programming language"
      data-awaits-language={!isHydrated || undefined}
      class={`not-printed inline-flex shrink-0 rounded-md border border-line bg-panel p-0.5 font-sans text-[0.8125rem] font-medium leading-5 ${className}`}
    >
      {languages.map((name) => (
        <button
          key={name}
          type="button"
          aria-pressed={name === usedLanguage}
          onClick={({ currentTarget }) => keepInPlace(currentTarget, () => choose(name))}
          class={`rounded px-2 py-0.5 ${
            name === usedLanguage ? "bg-ink text-paper" : "text-muted hover:text-ink"
          }`}
        >
          {getLanguage(name).title}
        </button>
      ))}
    </div>
  );
}

/** Keeps an element under the pointer while the texts above it change their length. */
function keepInPlace(element: Element, changeTexts: () => void): void {
  const { top } = element.getBoundingClientRect();
  changeTexts();
  scrollBy({ top: element.getBoundingClientRect().top - top, behavior: "instant" });
}
