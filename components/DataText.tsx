import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { LanguageName } from "@/languages/languages.ts";

/**
 * The language of the program whose data is shown. Only older traces need it: they have no `types`,
 * so their data is formatted as TypeScript.
 */
export const DataLanguage = createContext<LanguageName | undefined>(undefined);

/** Words in formatted data that a language spells differently from TypeScript. */
const SPELLINGS: Partial<Record<LanguageName, ReadonlyMap<string, string>>> = {
  python: new Map([
    ["null", "None"],
    ["undefined", "None"],
    ["true", "True"],
    ["false", "False"],
    ["canCommit", "can_commit"],
  ]),
};

/** Matches a string, even one that is cut off, or a word outside of strings. */
const TOKEN_PATTERN = /"(?:[^"\\]|\\.)*"?|“[^”]*”?|[\w-]+/g;

/** Formatted data of a trace, with the constants of the program's language, such as `None`. */
export function DataText({ text }: { text: string }) {
  return <>{useDataText(text)}</>;
}

/** Returns what `DataText` shows, for an attribute. */
export function useDataText(text: string): string {
  const language = useContext(DataLanguage);
  const spellings = language && SPELLINGS[language];
  return spellings ? text.replace(TOKEN_PATTERN, (word) => spellings.get(word) ?? word) : text;
}
