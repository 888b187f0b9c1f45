import type { Workspace } from "./use_workspace.ts";

/** Returns the button that leads on: Run until it has nothing left to find, and then Submit. */
export function chooseMainButton(workspace: Workspace): "run" | "submit" | undefined {
  const { status, exercise: { stages }, staging, hasPassed, failedSubmission } = workspace;
  if (status.kind === "sending" || status.kind === "grading") return undefined;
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
