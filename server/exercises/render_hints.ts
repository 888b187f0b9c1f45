import { h } from "preact";
import { renderToString } from "preact-render-to-string";
import { ROOT } from "@/files/root.ts";
import type { HintsProps } from "@/lib/workspace/exercise_work.ts";
import type { OpenedHint } from "./hints.ts";
import type { Language } from "@/languages/language.ts";
import { DEFAULT_LANGUAGE, LANGUAGES } from "@/languages/languages.ts";
import { loadExerciseHints } from "@/server/chapter/sections.ts";
import { RECIPE_HEADING } from "@/lib/stages/recipes.ts";
import { readHintGroups } from "./read_stages.ts";
import { RecipeHint } from "./RecipeHint.tsx";

const RECIPE_PART = new RegExp(`<h3 [^>]*><a[^>]*>${RECIPE_HEADING}</a></h3>(.*)`, "s");

/**
 * Returns the hints of an exercise that the learner has opened, as HTML in each language, and the
 * number of all hints.
 */
export async function renderHints(
  slug: string,
  opened: readonly OpenedHint[],
): Promise<HintsProps> {
  const groups = await readHintGroups(ROOT, slug);
  const count = groups.flat().length;
  const shownNumbers = opened.map(({ number }) => number).filter((number) => number <= count);
  const render = async (language: Language) =>
    (await loadExerciseHints(slug, language))
      .filter((_, index) => shownNumbers.includes(index + 1))
      .map((Hint) => foldRecipePart(renderToString(h(Hint, {}))));
  const shownByLanguage: HintsProps["shownByLanguage"] = {};
  for (const language of LANGUAGES.filter((each) => each !== DEFAULT_LANGUAGE)) {
    const shown = await render(language);
    if (shown.length > 0) shownByLanguage[language.name] = shown;
  }
  const shown = await render(DEFAULT_LANGUAGE);
  return { slug, count, groups, shownNumbers, shown, shownByLanguage };
}

function foldRecipePart(hint: string): string {
  return hint.replace(
    RECIPE_PART,
    (_, html: string, index: number) =>
      renderToString(h(RecipeHint, { html, isWhole: index === 0 })),
  );
}
