import {
  describeFailure,
  describeFailureInParts,
} from "@/explanations/results/describe_failure.ts";
import { describeFirstNaN } from "@/explanations/results/describe_first_nan.ts";
import { nameNode } from "@/engine/counterexamples/name_node.ts";
import { joinSentence } from "@/engine/counterexamples/split_sentence.ts";
import type { NodeId, SentencePart, StepMention } from "@/engine/types.ts";
import type { ExplainedResult } from "@/engine/counterexamples/read_failure_sentence.ts";
import { SentenceText } from "../story/SentenceText.tsx";

export interface FailureHeadlineProps {
  readonly failure: ExplainedResult;
  /** Selects a step that the text mentions. Without it, steps are plain text. */
  readonly onStep?: (step: number) => void;
}

/** Says what went wrong. The first mention of a node includes its role. */
export function FailureHeadline({ failure, onStep }: FailureHeadlineProps) {
  const { counterexample } = failure;
  if (!counterexample) return <p class="failure-headline">{describeFailure(failure)}</p>;
  const { trace } = counterexample;
  const renderStep = (mention: StepMention) =>
    onStep !== undefined && mention.step >= 1 && mention.step <= trace.events.length
      ? <StepButton mention={mention} onStep={onStep} />
      : joinSentence([mention]);
  const introduced = new Set<NodeId>();
  const renderPart = (part: SentencePart) => {
    if (typeof part === "string") return part;
    if ("step" in part) return renderStep(part);
    if (part.isQuoted || introduced.has(part.node)) return part.node;
    introduced.add(part.node);
    return nameNode(trace, part.node);
  };
  const firstNaN = describeFirstNaN(counterexample);
  return (
    <>
      {firstNaN.length > 0 && (
        <p class="failure-headline">
          <SentenceText sentence={firstNaN} renderStep={renderStep} />
        </p>
      )}
      <p class="failure-headline">{describeFailureInParts(failure).map(renderPart)}</p>
    </>
  );
}

/** A step that a sentence names, as a button. */
export function StepButton({ mention: { step, text, before, after }, onStep }: {
  mention: StepMention;
  onStep: (step: number) => void;
}) {
  return (
    <span class="whitespace-nowrap">
      {before}
      <button type="button" onClick={() => onStep(step)}>{text}</button>
      {after}
    </span>
  );
}
