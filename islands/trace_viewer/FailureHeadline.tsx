import { describeFailureInParts } from "@/explanations/results/describe_failure.ts";
import { describeFirstNaN } from "@/explanations/results/describe_first_nan.ts";
import { describeStall } from "@/explanations/story/describe_stall.ts";
import { SentenceText } from "@/components/StallReport.tsx";
import { nameNode } from "@/engine/counterexamples/name_node.ts";
import { joinSentence } from "@/engine/counterexamples/split_sentence.ts";
import type { NodeId, SentencePart, StepMention } from "@/engine/types.ts";
import type { SharedRun } from "./share_link.ts";

/**
 * Describes the failure in one sentence, and for a failure of progress what happened instead. The
 * steps that they mention are buttons. The first mention of a node has the name of its lane.
 */
export function FailureHeadline({ shared, onStep }: {
  shared: SharedRun;
  /** Selects a step that the text mentions. Absent if the run has no steps. */
  onStep?: (step: number) => void;
}) {
  const { counterexample } = shared;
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
  const summary = describeStall(counterexample)?.summary ?? [];
  const firstNaN = describeFirstNaN(counterexample);
  return (
    <>
      {firstNaN.length > 0 && (
        <p class="trace-headline">
          <SentenceText sentence={firstNaN} renderStep={renderStep} />
        </p>
      )}
      <p class="trace-headline">{describeFailureInParts(shared).map(renderPart)}</p>
      {summary.map((sentence, index) => (
        <p key={index} class="trace-headline trace-summary">
          <SentenceText sentence={sentence} renderStep={renderStep} />
        </p>
      ))}
    </>
  );
}

function StepButton({ mention: { step, text, before, after }, onStep }: {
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
