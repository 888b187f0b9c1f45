import type { StoredPassage } from "./passage.ts";
import { readName, splitWords, toTerms } from "./terms.ts";
import { correctSpelling, type Vocabulary } from "./vocabulary.ts";

export interface Query {
  /** The terms to search for. */
  readonly terms: readonly string[];
  /** The glossary's entry, if the query asks for nothing but its term. */
  readonly entry: StoredPassage | undefined;
}

/** Corrects a query's spelling. For each synonym in it, adds the name that the course uses. */
export function readQuery(text: string, vocabulary: Vocabulary): Query {
  const typed = splitWords(text);
  const words = typed.flat().map((word, index, { length }) =>
    correctSpelling(word, vocabulary, { isUnfinished: index === length - 1 })
  );
  const compounds = typed.filter(({ length }) => length > 1).map((parts) => parts.join(""));
  const phrase = toTerms(words).join(" ");
  const named = vocabulary.names.filter(({ name }) => ` ${phrase} `.includes(` ${name} `));
  const courseNames = named.flatMap(({ entry }) => readName(entry.heading));
  return {
    terms: [...new Set([...toTerms([...words, ...compounds]), ...courseNames])],
    entry: named.find(({ name }) => name === phrase.replace(/^what /, ""))?.entry,
  };
}
