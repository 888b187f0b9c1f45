import type { LanguageName } from "@/languages/languages.ts";
import { findLanguageOfLabel, hasPartner } from "./pair_code_blocks.ts";

/** A fenced code block, with the blank lines after it. */
const CODE_BLOCK = /(^ *```[^]*?^ *```$[\r\n]*)/gm;
/** Stands for a code block while the prose changes. */
const PLACEHOLDER = "\0";

/**
 * Returns Markdown for the readers of one language. Of neighboring code blocks in different
 * languages, only theirs is left, as `pairCodeBlocks` arranges on a page.
 */
export function selectCodeBlocks(markdown: string, language: LanguageName): string {
  const parts = markdown.split(CODE_BLOCK).filter((part) => part !== "");
  const languages = parts.map(findLanguageOfPart);
  return parts.filter((_, index) => languages[index] === language || !hasPartner(languages, index))
    .join("");
}

/** Lists the languages of a text's code blocks, without those that learners cannot choose. */
export function listCodeLanguages(markdown: string): LanguageName[] {
  return markdown.split(CODE_BLOCK).flatMap((part) => findLanguageOfPart(part) ?? []);
}

/** Changes a text as a whole, but hides its code blocks from the change. */
export function changeProse(markdown: string, change: (prose: string) => string): string {
  const blocks = [...markdown.match(CODE_BLOCK) ?? []];
  return change(markdown.replace(CODE_BLOCK, PLACEHOLDER))
    .replaceAll(PLACEHOLDER, () => blocks.shift()!);
}

function findLanguageOfPart(part: string): LanguageName | undefined {
  return findLanguageOfLabel(part.match(/^ *```(\w+)/)?.[1] ?? "");
}
