import MiniSearch from "minisearch";
import SearchableMap from "minisearch/SearchableMap";
import type { SearchIndex, StoredPassage } from "./passage.ts";
import { isStopWord, listWords, readName } from "./terms.ts";

/** The words of the course. The index has only stems, and a misspelled word has the wrong stem. */
export interface Vocabulary {
  /** How often each word occurs. */
  readonly counts: SearchableMap<number>;
  /** Returns whether the index has a word in some form. */
  readonly has: (word: string) => boolean;
  /** Every name of every glossary entry, as terms with spaces between them. */
  readonly names: readonly { readonly name: string; readonly entry: StoredPassage }[];
}

const vocabularies = new WeakMap<SearchIndex, Vocabulary>();

/** Returns the vocabulary of an index. Reads it from the stored texts, at the first call. */
export function getVocabulary(index: SearchIndex): Vocabulary {
  if (!vocabularies.has(index)) vocabularies.set(index, createVocabulary(index));
  return vocabularies.get(index)!;
}

function createVocabulary(index: SearchIndex): Vocabulary {
  const passages = index.search(MiniSearch.wildcard) as unknown as StoredPassage[];
  const counts = new Map<string, number>();
  for (const { title, heading, text, also = [] } of passages) {
    for (const word of listWords([title, heading, text, ...also].join(" "))) {
      counts.set(word, (counts.get(word) ?? 0) + 1);
    }
  }
  return {
    counts: SearchableMap.from(counts),
    has: (word) => index.search(word).length > 0,
    names: passages.flatMap((entry) =>
      listNames(entry).map((name) => ({ name: readName(name).join(" "), entry }))
    ),
  };
}

function listNames({ heading, also }: StoredPassage): string[] {
  return also === undefined ? [] : [heading, ...also];
}

/**
 * Returns a word itself if the course has it in some form. Otherwise, returns the most common word
 * that it is the beginning of, or that it resembles.
 */
export function correctSpelling(
  word: string,
  { counts, has }: Vocabulary,
  options: { isUnfinished: boolean },
): string {
  if (isStopWord(word) || has(word)) return word;
  const completions = options.isUnfinished ? [...counts.atPrefix(word).keys()] : [];
  const candidates = completions.length > 0 ? completions : listSimilarWords(word, counts);
  return candidates.sort((a, b) => counts.get(b)! - counts.get(a)!)[0] ?? word;
}

/** Lists the words that differ by one typo. Almost any short word is a typo of some other word. */
function listSimilarWords(word: string, counts: SearchableMap<number>): string[] {
  if (word.length < 4) return [];
  const withSwappedLetters = [...word.slice(1)]
    .map((letter, index) => word.slice(0, index) + letter + word[index] + word.slice(index + 2));
  return [...counts.fuzzyGet(word, 1).keys(), ...withSwappedLetters.filter((w) => counts.has(w))];
}
