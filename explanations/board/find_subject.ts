import { joinSentence, listNamedSteps } from "@/engine/counterexamples/split_sentence.ts";
import type { Counterexample } from "@/engine/types.ts";
import { findStartStep } from "../story/find_start_step.ts";

/** What a finding is about, so that the board can give it room first. */
export interface Subject {
  /** The step at which the run opens, and those that the finding names. Empty if nothing failed. */
  readonly steps: readonly number[];
  /** The first entry of a log that the finding names. */
  readonly index: number | undefined;
}

export function findSubject(run: Counterexample): Subject {
  const { culprit, sentence = [], trace } = run;
  const steps = culprit > 0 ? [findStartStep(run), culprit, ...listNamedSteps(sentence)] : [];
  const [, index] = /\b(?:entry|index|prevLogIndex) (\d+)/i.exec(joinSentence(sentence)) ?? [];
  return {
    steps: steps.filter((step) => step > 0 && step <= trace.events.length),
    index: index === undefined ? undefined : Number(index),
  };
}
