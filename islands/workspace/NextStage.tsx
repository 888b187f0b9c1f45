import { Button } from "@/components/Button.tsx";
import { describeHeadStart } from "@/lib/stages/stage_progress.ts";
import type { Workspace } from "./use_workspace.ts";

/** Leads from a stage that has just passed to the next one. */
export function NextStage({ workspace, number }: { workspace: Workspace; number: number }) {
  const goOn = () => {
    // The new stage takes the place of the last one's result.
    workspace.clear();
    workspace.staging.open(number);
    workspace.openTask();
  };
  return (
    <p class="px-4 pb-3 pt-1">
      <Button type="button" onClick={goOn}>
        Go on to stage {number}: {workspace.exercise.stages[number - 1].title}
      </Button>
    </p>
  );
}

/** Says which stages the program from the earlier part passes, and leads past them. */
export function HeadStart({ workspace }: { workspace: Workspace }) {
  const { staging: { progress, shown }, exercise: { stages } } = workspace;
  const { passedCount } = progress;
  const text = describeHeadStart(progress);
  const isShown = text !== "" && (shown === "whole" || shown <= passedCount);
  return (
    <div aria-live="polite">
      {isShown && (
        <div class="mx-5 mt-4 rounded-xl border border-good/40 bg-good/10">
          <p class="px-4 py-2 text-[0.9375rem]">{text}</p>
          {passedCount < stages.length && (
            <NextStage workspace={workspace} number={passedCount + 1} />
          )}
        </div>
      )}
    </div>
  );
}
