import {
  type ExplainedResult,
  readFailureSentence,
} from "@/engine/counterexamples/read_failure_sentence.ts";
import { joinSentence } from "@/engine/counterexamples/split_sentence.ts";
import type { SentencePart } from "@/engine/types.ts";

/** Returns what went wrong in a failed check. Omits the promise, which is shown next to it. */
export function describeFailure(result: ExplainedResult): string {
  return joinSentence(describeFailureInParts(result));
}

/** Like `describeFailure`, with a part for each step and node. */
export function describeFailureInParts(result: ExplainedResult): readonly SentencePart[] {
  const { counterexample } = result;
  // The engine blames a node, since a learner's monitor runs inside the handlers of the nodes.
  if (counterexample?.exception && counterexample.trace.slug.startsWith("judge-")) {
    const { culprit: step, exception } = counterexample;
    const when = { step, text: `step ${step}`, after: ":" };
    return ["Your monitor failed with an exception at ", when, ` ${exception.text}.`];
  }
  return readFailureSentence(result);
}
