/** Turns text into terms: the word stems that the index contains. */
import { stemmer } from "stemmer";

const WORD_PATTERN = /[\p{L}\p{N}]+(?:[-_][\p{L}\p{N}]+)*/gu;
const PART_BOUNDARY = /[-_]|(?<=\p{Ll})(?=\p{Lu})/u;

/** Words that say nothing about a subject. Neither the index nor a query includes them. */
const STOP_WORDS = new Set(
  `a an the that it and for in of to i me my we us our you your s t am is are was be do does did`
    .split(/\s+/),
);

/**
 * Splits a text into lower-case words, each a list of its parts: `commitIndex`, `commit_index` and
 * "commit-index" all have two.
 */
export function splitWords(text: string): string[][] {
  return (text.match(WORD_PATTERN) ?? [])
    .map((word) => word.split(PART_BOUNDARY).map((part) => part.toLowerCase()));
}

/** Lists a text's words in lower case. A word with several parts is listed whole, and in parts. */
export function listWords(text: string): string[] {
  return splitWords(text).flatMap((parts) => parts.length > 1 ? [parts.join(""), ...parts] : parts);
}

export function isStopWord(word: string): boolean {
  return STOP_WORDS.has(word);
}

export function listTerms(text: string): string[] {
  return toTerms(listWords(text));
}

/** Returns the stems of some words, without those of stop words. */
export function toTerms(words: readonly string[]): string[] {
  return words.filter((word) => !isStopWord(word)).map((word) => stemmer(word));
}

/** Returns the terms of a name in their order, without those for whole words that have parts. */
export function readName(name: string): string[] {
  return toTerms(splitWords(name).flat());
}
