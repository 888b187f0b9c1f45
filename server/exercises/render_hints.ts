import { h } from "preact";
import { renderToString } from "preact-render-to-string";
import type { OpenedHint } from "./hints.ts";
import type { HintsProps } from "@/islands/workspace/Hints.tsx";
import { loadExerciseHints } from "@/server/chapter/sections.ts";

/**
 * Returns the hints of an exercise that the learner has opened, as HTML, and the number of all
 * hints.
 */
export async function renderHints(
  slug: string,
  opened: readonly OpenedHint[],
): Promise<HintsProps> {
  const allHints = await loadExerciseHints(slug);
  const shownHints = allHints.slice(0, opened.length).map((Hint) => renderToString(h(Hint, {})));
  return { slug, count: allHints.length, shown: shownHints };
}
