import { useEffect, useState } from "preact/hooks";
import {
  OFFER_LEAD,
  type Rung,
  RUNGS,
  TRIES_BEFORE_OFFER,
} from "@/explanations/stages/failed_runs.ts";
import { STEPS_HEADING } from "@/lib/stages/recipes.ts";
import { useElementId } from "./id_prefix.ts";
import type { Workspace } from "./use_workspace.ts";

const LABELS: Readonly<Record<Rung, string>> = {
  question: "Go to the first hint",
  idea: "Show me the idea",
  steps: STEPS_HEADING,
  code: "Go to the next hint",
};

/** Matches what opens more of a stage's hints. */
const NEXT_HINT = "details:not([open]) > summary, form button";

/** Offers a learner who seems stuck the least help that they have not taken yet. */
export function HelpOffer({ workspace }: { workspace: Workspace }) {
  const { exercise, status, staging, openFolds } = workspace;
  const panel = useHintsPanel();
  if (status.kind !== "ran" || status.outcome.kind !== "done") return null;
  if ((status.failedTries ?? 0) < TRIES_BEFORE_OFFER) return null;
  const passedCount = status.outcome.stages?.passedCount ?? 0;
  const stage = Math.min(passedCount + 1, exercise.stages.length || 1);
  const hints = panel.querySelector(`[data-stage="${stage}"]`) ?? panel;
  const nextHint = hints.querySelector<HTMLElement>(NEXT_HINT);
  const hasRecipe = exercise.recipeNumbers.includes(stage);
  const isLeft: Record<Rung, boolean> = {
    question: nextHint !== null && hints.querySelector("section") === null,
    idea: hasRecipe && !openFolds.idea.includes(stage),
    steps: hasRecipe && !openFolds.steps.includes(stage),
    code: nextHint !== null,
  };
  const rung = RUNGS.find((each) => isLeft[each]);
  if (rung === undefined) return null;
  const isRecipe = rung === "idea" || rung === "steps";
  const open = () => {
    if (isRecipe) return workspace.openRecipe(stage);
    staging.show(stage);
    workspace.openHints();
    // Instructors see which hints were opened, so the learner takes that last step.
    requestAnimationFrame(() => nextHint!.focus());
  };
  return (
    <p class="px-4 pb-1.5 text-sm">
      {OFFER_LEAD} {isRecipe && "Looking it up costs you nothing. "}
      <button
        type="button"
        onClick={open}
        class="font-semibold text-accent underline underline-offset-4"
      >
        {LABELS[rung]}
      </button>
    </p>
  );
}

/** Returns the Hints tab, which alone knows what is open in it, and renders again when it changes. */
function useHintsPanel(): HTMLElement {
  const panel = document.getElementById(useElementId("hints"))!;
  const [, setChanges] = useState<MutationRecord[]>();
  useEffect(() => {
    const observer = new MutationObserver(setChanges);
    observer.observe(panel, { subtree: true, childList: true, attributeFilter: ["open"] });
    return () => observer.disconnect();
  }, []);
  return panel;
}
