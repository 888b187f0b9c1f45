import { Button } from "@/components/Button.tsx";
import type { Workspace } from "./use_workspace.ts";

const BUTTON_CLASS = "head-button !min-h-[2rem] !px-3.5 !text-sm";

/** Run, which becomes Stop until it has a first answer, and Submit. */
export function RunButtons({ workspace }: { workspace: Workspace }) {
  const { program, status, isSubmitting, run, stop } = workspace;
  const isRunning = status.kind === "running";
  const main = program.hasScript ? chooseMainButton(workspace) : "submit";
  return (
    <div data-awaits-language={!program.hasScript || undefined} class="flex shrink-0 gap-2">
      {program.hasScript && (
        <Button
          type="button"
          kind={main === "run" ? "primary" : "secondary"}
          class={BUTTON_CLASS}
          title="Ctrl Enter"
          onClick={isRunning ? stop : run}
        >
          {isRunning ? "Stop" : "Run"}
        </Button>
      )}
      {/* A disabled button would lose the keyboard focus. */}
      <Button
        form={program.formId}
        kind={main === "submit" ? "primary" : "secondary"}
        title="Ctrl Shift Enter"
        class={`${BUTTON_CLASS} ${isSubmitting ? "opacity-50" : ""}`}
        aria-disabled={isSubmitting}
        // A verdict can arrive between the two clicks of a double click.
        onClick={(click) => click.detail > 1 && click.preventDefault()}
      >
        Submit
      </Button>
    </div>
  );
}

/** Returns the button that leads on: Run until it has nothing left to find, and then Submit. */
export function chooseMainButton(workspace: Workspace): "run" | "submit" | undefined {
  const { status, exercise: { stages }, staging, hasPassed, failedSubmission } = workspace;
  if (["sending", "unanswered", "grading"].includes(status.kind)) return undefined;
  if (status.kind === "ran") {
    const { outcome } = status;
    const isReady = outcome.kind === "done" && outcome.verdict === "passed" &&
      !outcome.stages?.hasMore;
    return isReady ? "submit" : "run";
  }
  // Without a result, as after a reload, only the stages remember how far the last Run got.
  const hasPassedStages = stages.length > 0 && staging.progress.passedCount === stages.length;
  const hasVerdict = status.kind === "graded" || hasPassed || failedSubmission !== undefined;
  return hasPassedStages && !hasVerdict ? "submit" : "run";
}
