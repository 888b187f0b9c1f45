import { joinSentence, listNamedSteps } from "@/engine/counterexamples/split_sentence.ts";
import type { Counterexample } from "@/engine/types.ts";
import { findStartStep } from "../story/find_start_step.ts";
import type { Column } from "./split_fields.ts";

/** What a finding is about, so that the board can give it room first. */
export interface Subject {
  /** The step at which the run opens, and those that the finding names. Empty if nothing failed. */
  readonly steps: readonly number[];
  /** The first entry of a log that the finding names. */
  readonly index: number | undefined;
  readonly isElection: boolean;
  /** The finding, its hint and its rule. */
  readonly text: string;
}

export function findSubject(run: Counterexample, help: string): Subject {
  const { culprit, sentence = [] } = run;
  const steps = culprit > 0 ? [findStartStep(run), culprit, ...listNamedSteps(sentence)] : [];
  const finding = joinSentence(sentence);
  const [, index] = /\b(?:entry|index|prevLogIndex) (\d+)/i.exec(finding) ?? [];
  return {
    steps: steps.filter((step) => step > 0),
    index: index === undefined ? undefined : Number(index),
    isElection: index === undefined && /\bvote/.test(finding),
    text: `${finding} ${help}`,
  };
}

/** Tells whether the text names a column as code, or only uses its name as a word. */
export function findMention(column: Column, { text }: Subject): "code" | "word" | undefined {
  const simplify = (name: string) => name.replace(/[#_]|s$/g, "").toLowerCase();
  const names = [...column.path, ...column.inner ?? [], column.alias ?? ""].map(simplify);
  // Names with digits are left out, since every finding names nodes.
  const hasName = (part: string) =>
    part.match(/\b[a-z_]+\b/gi)?.some((word) => names.includes(simplify(word)));
  if (text.match(/`[^`]*`|\b[a-z]+[A-Z_]\w*/g)?.some(hasName)) return "code";
  return hasName(text) ? "word" : undefined;
}
