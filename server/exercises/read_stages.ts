import { listRecipes } from "@/lib/stages/recipes.ts";
import type { Stage } from "@/lib/stages/stage.ts";
import { parseStages } from "./parse_stages.ts";
import { splitHintsByStage } from "./split_hints.ts";

/** Returns the stages of an exercise, without their texts. Most short exercises have none. */
export async function readStages(root: string, slug: string): Promise<Stage[]> {
  const readme = await readIfPresent(`${root}/exercises/${slug}/README.md`);
  return parseStages(readme).map(({ number: _number, text: _text, ...stage }) => stage);
}

/**
 * Returns the numbers of each stage's hints. They count on from one stage to the next. Hints without
 * stages are a single group.
 */
export async function readHintGroups(root: string, slug: string): Promise<number[][]> {
  const groups = splitHintsByStage(await readIfPresent(`${root}/exercises/${slug}/hints.md`));
  let number = 0;
  return groups.map((hints) => hints.map(() => ++number));
}

/** Returns the code blocks and inline code of an exercise's hints and recipes, in all languages. */
export async function readHintCode(root: string, slug: string): Promise<string[]> {
  const hints = await readIfPresent(`${root}/exercises/${slug}/hints.md`);
  const recipes = listRecipes(await readIfPresent(`${root}/exercises/${slug}/README.md`));
  const help = [hints, ...recipes.map(({ text }) => text)].join("\n");
  return Array.from(help.matchAll(/```\w*([^]*?)```|`([^`]+)`/g), (code) => code[1] ?? code[2]);
}

function readIfPresent(path: string): Promise<string> {
  return Deno.readTextFile(path).catch((error) => {
    if (error instanceof Deno.errors.NotFound) return "";
    throw error;
  });
}
