import { Chevron } from "@/components/Chevron.tsx";
import { Html } from "@/components/Html.tsx";
import { RECIPE_HEADING } from "@/lib/stages/recipes.ts";

/**
 * The part of a hint that assumes the recipe's design, and a note to show in its place. Only the
 * browser knows whether the steps are open, so the stylesheet chooses.
 */
export function RecipeHint({ html, isWhole }: { html: string; isWhole: boolean }) {
  return (
    <div class="recipe-hint">
      <p>
        {isWhole ? "This hint" : "The rest of this hint"} builds on the steps under{" "}
        <button type="button">{RECIPE_HEADING}</button>. Open them to see it.
      </p>
      <details open={isWhole} class="task-fold group">
        <summary class="font-sans">
          If you follow our steps
          <Chevron />
        </summary>
        <Html html={html} class="prose prose-small" />
      </details>
    </div>
  );
}
