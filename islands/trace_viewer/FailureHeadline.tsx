import { describeFailure } from "@/components/describe_failure.ts";
import { describeStall } from "@/components/describe_stall.ts";
import { SentenceText } from "@/components/StallReport.tsx";
import type { SharedRun } from "./share_link.ts";

/**
 * Describes the failure in one sentence, and for a failure of progress what happened instead. The
 * steps that they mention are buttons.
 */
export function FailureHeadline({ shared, onStep }: {
  shared: SharedRun;
  /** Selects a step that the text mentions. Absent if the run has no steps. */
  onStep?: (step: number) => void;
}) {
  const { counterexample } = shared;
  // Older counterexamples do not list their named steps.
  const steps = counterexample.namedSteps ?? counterexample.trace.events.map(({ step }) => step);
  const linkSteps = (text: string) =>
    onStep === undefined ? text : <TextWithSteps text={text} steps={steps} onStep={onStep} />;
  const summary = describeStall(counterexample)?.summary ?? [];
  return (
    <>
      <p class="trace-headline">{linkSteps(describeFailure(shared))}</p>
      {summary.length > 0 && (
        <p class="trace-headline">
          <SentenceText sentence={summary} renderText={linkSteps} />
        </p>
      )}
    </>
  );
}

/** A text in which each mention of one of `steps` is a button. */
function TextWithSteps({ text, steps, onStep }: {
  text: string;
  steps: readonly number[];
  onStep: (step: number) => void;
}) {
  // Brackets and punctuation stay with the step, since they must be on the same line.
  const parts = text.split(/(\(?\bstep \d+\b[).,:;]*)/);
  return (
    <>
      {parts.map((part, index) => {
        const [, before, label, step, after] = /^(\(?)(step (\d+))(.*)$/.exec(part) ?? [];
        return index % 2 === 0 || !steps.includes(Number(step))
          ? part
          : (
            <span key={index} class="whitespace-nowrap">
              {before}
              <button type="button" onClick={() => onStep(Number(step))}>{label}</button>
              {after}
            </span>
          );
      })}
    </>
  );
}
