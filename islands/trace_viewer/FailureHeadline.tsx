import { describeFailure } from "@/components/describe_failure.ts";
import type { SharedRun } from "./share_link.ts";

/** Describes the failure in one sentence. The steps that it mentions are buttons. */
export function FailureHeadline({ shared, onStep }: {
  shared: SharedRun;
  /** Selects a step that the text mentions. Absent if the run has no steps. */
  onStep?: (step: number) => void;
}) {
  // Separate each mentioned step from the text around it. Brackets and punctuation stay with the
  // step, since they must be on the same line.
  const parts = describeFailure(shared).split(/(\(?\bstep \d+\b[).,:;]*)/);
  return (
    <p class="trace-headline">
      {parts.map((part, index) =>
        index % 2 === 0 || onStep === undefined
          ? part
          : <StepLink key={index} text={part} onStep={onStep} />
      )}
    </p>
  );
}

function StepLink({ text, onStep }: { text: string; onStep: (step: number) => void }) {
  const [, before, label, step, after] = /^(\(?)(step (\d+))(.*)$/.exec(text)!;
  return (
    <span class="whitespace-nowrap">
      {before}
      <button type="button" onClick={() => onStep(Number(step))}>{label}</button>
      {after}
    </span>
  );
}
