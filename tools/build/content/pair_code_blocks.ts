import { type LanguageName, LANGUAGES } from "@/languages/languages.ts";
import { createElement, type TreeNode } from "./tree.ts";

/**
 * A rehype plugin for code blocks in different languages that follow each other: readers see only
 * the one in their language. Must run before the code is highlighted.
 */
export function pairCodeBlocks() {
  return (tree: TreeNode): void => {
    const blocks = (tree.children ?? []).filter(({ value }) => value?.trim() !== "");
    const languages = blocks.map(findLanguageOfBlock);
    tree.children = tree.children?.map((node) => {
      const index = blocks.indexOf(node);
      return hasPartner(languages, index)
        ? createElement("div", { dataForLanguage: languages[index] }, [node])
        : node;
    });
  };
}

/**
 * Returns whether a block is code that stands next to code in another language.
 *
 * @param languages the language of each block of a text. Undefined for prose.
 */
export function hasPartner(
  languages: readonly (LanguageName | undefined)[],
  index: number,
): boolean {
  return languages[index] !== undefined && [languages[index - 1], languages[index + 1]]
    .some((other) => other !== undefined && other !== languages[index]);
}

/** Returns the language that a code block names, by its name or by the ending of its files. */
export function findLanguageOfLabel(label: string): LanguageName | undefined {
  return LANGUAGES.find(({ name, extension }) => label === name || `.${label}` === extension)?.name;
}

function findLanguageOfBlock({ tagName, children }: TreeNode): LanguageName | undefined {
  if (tagName !== "pre") return undefined;
  return findLanguageOfLabel(String(children?.[0].properties?.className).replace("language-", ""));
}
