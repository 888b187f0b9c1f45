/**
 * Full-text search for server and browser. The build creates the index. The server uses it for
 * visitors without JavaScript, the browser for everyone else. The caller passes the search library.
 */

/** A searchable text: the text below a heading, a glossary term, or an exercise. */
export interface Passage {
  /** URL of the passage: `/chapter/vector-clocks#reading-two-clocks`. */
  readonly id: string;
  /** Title of the section or exercise. */
  readonly title: string;
  /** Heading above the passage; empty before the first heading. */
  readonly heading: string;
  readonly text: string;
}

/** Options for creating and for loading the index. They must be equal. */
export const INDEX_OPTIONS = {
  fields: ["title", "heading", "text"],
  storeFields: ["title", "heading", "text"],
};

/**
 * Options for a normal search. All words must match. The last one may be incomplete, and long ones
 * may contain a typo.
 */
const SEARCH_OPTIONS = {
  combineWith: "AND",
  boost: { title: 4, heading: 3 },
  prefix: (_term: string, index: number, terms: string[]) => index === terms.length - 1,
  fuzzy: (term: string) => term.length > 5 ? 0.2 : false as number | false,
} as const;

/**
 * Options for a second search if nothing was found. They allow a typo in short words too, such as
 * "clok".
 */
const LENIENT_OPTIONS = {
  ...SEARCH_OPTIONS,
  fuzzy: (term: string) => term.length > 3 ? 0.25 : false as number | false,
};

/** The methods of the search library that are used here. */
export interface SearchIndex {
  search(query: string, options: typeof SEARCH_OPTIONS): {
    readonly id: unknown;
    readonly match: Readonly<Record<string, unknown>>;
    readonly [stored: string]: unknown;
  }[];
}

/** A part of a text, with a flag for whether it matches the search. */
export interface SnippetPart {
  readonly text: string;
  readonly isMatch: boolean;
}

export interface SearchHit {
  readonly path: string;
  readonly title: string;
  readonly heading: string;
  readonly snippet: readonly SnippetPart[];
}

/** Maximum number of results shown. */
export const HITS_MAX = 12;

export function findHits(index: SearchIndex, query: string): SearchHit[] {
  const strictResults = index.search(query, SEARCH_OPTIONS);
  const results = strictResults.length > 0 ? strictResults : index.search(query, LENIENT_OPTIONS);
  return results.slice(0, HITS_MAX).map((result) => ({
    path: String(result.id),
    title: String(result.title),
    heading: String(result.heading),
    snippet: cutSnippet(String(result.text), Object.keys(result.match)),
  }));
}

/** Number of characters to show before the first match. */
const LENGTH_BEFORE_HIT = 60;
/** Maximum number of characters in a snippet. */
const SNIPPET_LENGTH = 180;

/**
 * Returns the part of a text around the first match, split into pieces. `words` must be in lower
 * case.
 */
export function cutSnippet(text: string, words: readonly string[]): SnippetPart[] {
  const matches = [...text.matchAll(/[\p{L}\p{N}]+/gu)]
    .filter(([word]) => words.includes(word.toLowerCase()));
  const firstMatchIndex = matches[0]?.index ?? 0;
  const start = firstMatchIndex <= LENGTH_BEFORE_HIT
    ? 0
    : text.indexOf(" ", firstMatchIndex - LENGTH_BEFORE_HIT) + 1;
  const isWhole = text.length <= start + SNIPPET_LENGTH;
  const end = isWhole ? text.length : text.lastIndexOf(" ", start + SNIPPET_LENGTH);
  const pieces: SnippetPart[] = [];
  let position = start;
  const addPart = (to: number, isMatch: boolean) => {
    if (to > position) pieces.push({ text: text.slice(position, to), isMatch });
    position = to;
  };
  for (const { 0: word, index } of matches) {
    if (index + word.length > end) break;
    addPart(index, false);
    addPart(index + word.length, true);
  }
  addPart(end, false);
  return [
    ...start > 0 ? [{ text: "… ", isMatch: false }] : [],
    ...pieces,
    ...isWhole ? [] : [{ text: " …", isMatch: false }],
  ];
}

export {
  /** @deprecated Use `SearchHit`. */
  type SearchHit as Hit,
  /** @deprecated Use `SnippetPart`. */
  type SnippetPart as Piece,
};
