/**
 * A recipe is the folded part of a task, which says how to reach its goal: see "Goals and recipes"
 * in docs/hints.md. It has the number of its stage, or 1 in a task without stages. Its first
 * paragraph is the idea, and the rest are the steps. It counts as open once its steps are.
 */

export const RECIPE_HEADING = "Show me one way";
export const STEPS_HEADING = "Show me the steps";

export interface Recipe {
  readonly number: number;
  /** Markdown, without the heading. */
  readonly text: string;
}

/** Captures the text up to the next heading of its level or above. Code has no headings. */
const RECIPE_PATTERN = new RegExp(
  `^### ${RECIPE_HEADING} *$((?:\`\`\`[^]*?\`\`\`|(?!^#{2,3} )[^])*)`,
  "gm",
);

export function listRecipes(markdown: string): Recipe[] {
  return [...markdown.matchAll(RECIPE_PATTERN)].map((match) => ({
    number: findRecipeNumber(markdown, match.index),
    text: match[1].trim(),
  }));
}

/** Returns what learners read without asking. `standIn` writes what takes a recipe's place. */
export function removeRecipes(
  markdown: string,
  standIn: (number: number) => string = () => "",
): string {
  return markdown.replace(
    RECIPE_PATTERN,
    (_, _text, index: number) => standIn(findRecipeNumber(markdown, index)),
  );
}

function findRecipeNumber(markdown: string, index: number): number {
  const section = markdown.slice(0, index).split(/^## /m).at(-1)!;
  return Number(/^Stage (\d+):/.exec(section)?.[1] ?? 1);
}
