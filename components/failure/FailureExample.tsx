import type { CheckResult, Counterexample } from "@/engine/types.ts";
import { RunStory } from "../story/RunStory.tsx";
import { VerdictIcon } from "../VerdictLabel.tsx";
import { FailureCause } from "./FailureCause.tsx";

/** A failed check of a wrong program, which the build has graded. */
export interface ExampleFailure extends Pick<CheckResult, "promise" | "message"> {
  readonly caption: string;
  readonly counterexample: Counterexample;
}

/** The example of a failed check on the home page. */
export function FailureExample({ failure }: { failure: ExampleFailure }) {
  return (
    <figure class="check min-w-0 overflow-hidden rounded-xl border border-line bg-panel">
      <figcaption class="mb-1 border-b border-line px-4 py-3 text-sm text-muted">
        {failure.caption}
      </figcaption>
      <p class="check-line font-semibold">
        <VerdictIcon verdict="failed" class="h-5 w-5" />
        {failure.promise}
      </p>
      <FailureCause failure={failure} />
      <RunStory counterexample={failure.counterexample} isOthers />
    </figure>
  );
}
