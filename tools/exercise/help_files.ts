/** Help in a learner's folder. An editor folds nothing, so each rung has a file of its own. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { OFFER_LEAD, type Rung, TRIES_BEFORE_OFFER } from "@/explanations/stages/failed_runs.ts";
import { listRecipes, RECIPE_HEADING, removeRecipes, STEPS_HEADING } from "@/lib/stages/recipes.ts";
import type { ExerciseFiles } from "./exercise_files.ts";

/** Captures the rest of a hint after a recipe's heading. */
const RECIPE_IN_HINT = new RegExp(
  `^### ${RECIPE_HEADING} *$([^]*?)(?=^---$|^## Stage |(?![^]))`,
  "gm",
);
/** Captures a recipe's first paragraph and the rest, unless it begins with code or a list. */
const IDEA_AND_STEPS = /^(?!```|[-*] |\d+\. )([^]*?)\n\s*\n([^]+)/;

/** Moves the recipes out of the README and the hints, and leaves links to them. */
export function moveRecipesOut(files: ExerciseFiles): ExerciseFiles {
  const { "README.md": readme, "hints.md": hints } = files;
  if (readme === undefined) return files;
  const moved: Record<string, string> = {
    "README.md": removeRecipes(readme, (number) => `[${RECIPE_HEADING}](${locate(number)})\n\n`),
  };
  const append = (path: string, text: string): void => {
    moved[path] = `${moved[path] ?? "# One way\n"}\n${text.trim()}\n`;
  };
  for (const { number, text } of listRecipes(readme)) {
    const [, idea = text, steps] = IDEA_AND_STEPS.exec(text) ?? [];
    append(locate(number), idea);
    if (steps === undefined) continue;
    append(locate(number), `[${STEPS_HEADING}](${number}-steps.md)`);
    append(locate(number, "steps"), steps);
  }
  if (hints === undefined) return { ...files, ...moved };
  moved["hints.md"] = hints.replace(RECIPE_IN_HINT, (_, text: string, index: number) => {
    const path = locate(hints.slice(0, index).match(/^## Stage /gm)?.length ?? 1, "code");
    append(path, text);
    return `[More, if you follow the steps under "${RECIPE_HEADING}"](${path})\n\n`;
  });
  return { ...files, ...moved };
}

/**
 * Returns the offer to a learner who seems stuck, or "". Nothing tells which files they have read, so
 * it moves up a rung every few tries.
 */
export function describeOffer(folder: string, stage: number, failedTries: number): string {
  const find = (name: string) => existsSync(join(folder, name)) ? join(folder, name) : undefined;
  const [idea, steps, code] = (["idea", "steps", "code"] as const)
    .map((rung) => find(locate(stage, rung)));
  const hints = find("hints.md") ?? "the Hints tab of the exercise's page";
  const offers = [
    `Try the first hint, in ${hints}.`,
    idea && `Looking up the idea costs you nothing: it's in ${idea}.`,
    steps && `Looking up the steps costs you nothing: they're in ${steps}.`,
    code ? `There's more help in ${code}.` : `Have you read all the hints in ${hints}?`,
  ].filter((offer) => offer !== undefined);
  const offer = offers.slice(0, Math.floor(failedTries / TRIES_BEFORE_OFFER)).at(-1);
  return offer === undefined ? "" : `${OFFER_LEAD} ${offer}`;
}

function locate(number: number, rung: Rung = "idea"): string {
  return `one-way/${number}${rung === "idea" ? "" : `-${rung}`}.md`;
}
