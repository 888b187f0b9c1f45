import { joinSentence } from "@/engine/counterexamples/split_sentence.ts";
import type { StepMention } from "@/engine/types.ts";

/** Text, with the program's data and names as code, and the steps that it names. */
export type Sentence = readonly (string | StepMention | { readonly code: string })[];

/** Returns a sentence as plain text, with its code in backticks. */
export function formatSentence(sentence: Sentence): string {
  return sentence.map((part) =>
    typeof part === "string" || "step" in part ? joinSentence([part]) : `\`${part.code}\``
  ).join("");
}

/** Puts a space between the sentences that are not empty. */
export function joinSentences(sentences: readonly Sentence[]): Sentence {
  return sentences.filter(({ length }) => length > 0)
    .flatMap((sentence, index) => index === 0 ? sentence : [" ", ...sentence]);
}

/** @param after punctuation that follows the number. */
export function mentionStep(step: number, after?: string): StepMention {
  return { step, text: `step ${step}`, ...after && { after } };
}
