import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { Counterexample, FirstNaN } from "@/engine/types.ts";
import { mentionStep, type Sentence } from "../sentence.ts";

const PLACE_TEXTS: Readonly<Record<FirstNaN["place"], string>> = {
  field: "the state of",
  message: "a message from",
  disk: "a value saved by",
  answer: "an answer from",
  result: "a result of",
};

/** Says where a run has its first NaN. The sentence is empty if it has none. */
export function describeFirstNaN({ firstNaN, trace }: Counterexample): Sentence {
  if (firstNaN === undefined) return [];
  const { step, node, place } = firstNaN;
  const { field, isData } = trace.provided?.[node] ?? {};
  const isInWrapper = place === "field" && field !== undefined && !isData;
  const path = isInWrapper ? firstNaN.path.slice(field.length + 1) : firstNaN.path;
  return [
    "NaN first appears at ",
    step === 0 ? "the start," : mentionStep(step, ","),
    ` in ${PLACE_TEXTS[place]} ${nameNode(trace, node)}`,
    ...path === "" ? [] : [": ", { code: path }],
    ".",
  ];
}
