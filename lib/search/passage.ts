import type MiniSearch from "minisearch";
import { listTerms } from "./terms.ts";

/** A searchable text: the text below a heading of a section or a task, or a glossary entry. */
export interface Passage {
  /** URL of the passage: `/chapter/vector-clocks#reading-two-clocks`. */
  readonly id: string;
  /** Title of the section or exercise. */
  readonly title: string;
  /** Heading above the passage; empty before the first heading. */
  readonly heading: string;
  /** One line for each paragraph, list item, table row or code block. */
  readonly text: string;
  /** The parts of the text in bold. A section introduces its terms that way. */
  readonly bold?: string;
  /** The questions that the passage answers, as a reader would ask them. */
  readonly questions?: string;
  /** For a glossary entry: the synonyms of its heading. */
  readonly also?: readonly string[];
  /** For a glossary entry: the URL of the section that explains it. */
  readonly see?: string;
}

/** The fields of a passage that the index returns. */
export type StoredPassage = Omit<Passage, "bold" | "questions">;

/** How many times a word counts in each part of a passage. */
const WEIGHTS = { questions: 8, title: 4, heading: 4, also: 4, bold: 3, text: 1 };

/**
 * Options for creating and for loading the index. They must be equal.
 *
 * All parts of a passage go into one field, as in BM25F. With a field for each part, a common word
 * would count as rare in a heading, and outweigh the word that names the subject.
 */
export const INDEX_OPTIONS = {
  fields: ["words"],
  storeFields: ["title", "heading", "text", "also", "see"],
  extractField: (passage: Passage, name: string) =>
    name === "words" ? repeatByWeight(passage) : passage[name as keyof Passage],
  tokenize: listTerms,
};

function repeatByWeight(passage: Passage): string {
  return Object.entries(WEIGHTS)
    .map(([part, weight]) => `${passage[part as keyof Passage] ?? ""} `.repeat(weight))
    .join("");
}

export type SearchIndex = Pick<MiniSearch, "search">;

/**
 * Returns the id of a line of a section's passage. Counts from 0. The first line needs no id, since
 * it stands right below the heading.
 */
export function toParagraphId(headingId: string, line: number): string {
  return `${headingId || "intro"}-paragraph-${line + 1}`;
}
