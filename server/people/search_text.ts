/** Maximum length of a search; the rest is ignored. */
export const SEARCH_LENGTH_MAX = 254;

/** Returns the text in a page's search field. */
export function readSearchText(url: URL): string {
  return (url.searchParams.get("q") ?? "").trim().slice(0, SEARCH_LENGTH_MAX);
}

/** A person's names, addresses and student numbers. */
export type PersonTexts = readonly (string | null | undefined)[];

/**
 * Returns a test for people whose texts contain all words of a search, in any order. It ignores
 * case, accents and apostrophes. Everybody matches an empty search.
 */
export function createPersonMatcher(search: string): (texts: PersonTexts) => boolean {
  const words = fold(search).split(/[\s,;<>]+/).filter((word) => word !== "");
  if (words.length === 0) return () => true;
  return (texts) => {
    const text = texts.join(" ");
    const spellings = IS_PLAIN.test(text) ? text.toLowerCase() : fold(`${text} ${spellOut(text)}`);
    return words.every((word) => spellings.includes(word));
  };
}

/** Matches the many texts that need no folding except of their case. */
const IS_PLAIN = /^[\w @.,+-]*$/;

/** Letters that Unicode does not split into a plain letter and an accent. */
const PLAIN_LETTERS: Readonly<Record<string, string>> = {
  ...{ "ß": "ss", "æ": "ae", "œ": "oe", "þ": "th", "ø": "o", "ł": "l", "đ": "d", "ð": "d" },
  ...{ "ħ": "h", "ŧ": "t", "ŋ": "n", "ı": "i", "ə": "e", "ς": "σ" },
};

/** Removes case, accents and apostrophes. */
export function fold(text: string): string {
  return text.replace(/['’‘`´ʻʼ]/g, "").normalize("NFKD").toLowerCase()
    .replace(/[\p{M}\p{Cf}]/gu, "")
    .replace(/\p{Pd}/gu, "-")
    .replace(/[^ -~]/g, (letter) => PLAIN_LETTERS[letter] ?? letter);
}

const SPELLED_OUT: Readonly<Record<string, string>> = {
  ...{ "ä": "ae", "ö": "oe", "ü": "ue", "ø": "oe", "å": "aa" },
};

/** Spells letters as German and Scandinavian addresses do, so that "mueller" finds "Müller". */
function spellOut(text: string): string {
  return text.normalize("NFC").toLowerCase().replace(/[äöüøå]/g, (letter) => SPELLED_OUT[letter]);
}
