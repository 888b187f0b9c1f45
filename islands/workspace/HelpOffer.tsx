import { RECIPE_HEADING, RECIPE_OFFER } from "@/lib/stages/recipes.ts";
import { revealRecipe } from "./recipe_folds.ts";
import type { Workspace } from "./use_workspace.ts";

/** Offers a recipe, if the task has it and it is still closed. */
export function HelpOffer({ workspace }: { workspace: Workspace }) {
  const { exercise, task, help, staging, status, openTask } = workspace;
  const number = status.kind === "ran" ? status.recipeToOffer : undefined;
  if (number === undefined) return null;
  if (!exercise.recipeNumbers.includes(number) || help.openRecipes?.includes(number)) return null;
  const open = () => {
    staging.show(number);
    openTask();
    requestAnimationFrame(() => revealRecipe(task.current!, number));
  };
  return (
    <p class="px-4 pb-1.5 text-sm">
      {RECIPE_OFFER}{" "}
      <button
        type="button"
        onClick={open}
        class="font-semibold text-accent underline underline-offset-4"
      >
        {RECIPE_HEADING}
      </button>
    </p>
  );
}
