import type { ComponentChildren } from "preact";
import { FailureHeadline } from "./FailureHeadline.tsx";
import type { SharedRun } from "./share_link.ts";

/** Everything above a run: why it failed, and help with that. */
export function FailureCause({ shared, hint, onStep }: {
  shared: SharedRun;
  hint: ComponentChildren;
  /** Selects a step that the text mentions. Absent if the run has no steps. */
  onStep?: (step: number) => void;
}) {
  return (
    <div class={`trace-cause ${shared.counterexample.culprit > 0 ? "trace-failed" : ""}`}>
      <div class="trace-explanation">
        <FailureHeadline shared={shared} onStep={onStep} />
      </div>
      {hint}
    </div>
  );
}
