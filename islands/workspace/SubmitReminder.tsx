import { describeUnsubmitted } from "../describe_unsubmitted.ts";
import { chooseMainButton } from "./RunButtons.tsx";
import type { Workspace } from "./use_workspace.ts";

/** Tells a learner in a class that Run does not count, from their first draft until they submit. */
export function SubmitReminder({ workspace }: { workspace: Workspace }) {
  const { exercise, attempts, program } = workspace;
  const hasDraft = exercise.workedIn !== undefined || program.draft.place !== "no draft";
  if (!exercise.needsSubmission || !hasDraft || attempts.length > 0) return null;
  const hasPassedRun = chooseMainButton(workspace) === "submit";
  return (
    <p role="status" class="submit-reminder" data-urgent={hasPassedRun || undefined}>
      {describeUnsubmitted(hasPassedRun)}
    </p>
  );
}
