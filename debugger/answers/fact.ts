/** The parts of an answer, and the phrases that say where and when something happened. */
import type { NodeId } from "@/engine/types.ts";
import { mentionStep, type Sentence, words } from "@/explanations/sentence.ts";
import type { Answer } from "../protocol.ts";
import { type Code, quote } from "../recording/code_tree.ts";
import type { Recording, Report, Turn } from "../recording/recording.ts";
import type { Scope } from "./history.ts";

/** Maximum length of a name that the program has chosen, in a sentence. */
const NAME_LENGTH_MAX = 60;

/** A link whose note is not written yet, since a long run is recorded without its objects' contents. */
export interface Fact {
  readonly code?: Code;
  readonly turn?: Turn;
  readonly sentence: Sentence;
  readonly shown?: Report;
}

export interface Findings extends Pick<Answer, "title" | "followUps"> {
  readonly facts: readonly Fact[];
  /** Default: the first fact with a step. */
  readonly focus?: Fact;
}

/** Returns the fact that a line did something: "set `term` on n1 at step 4." */
export function factAt(report: Report, deed: Sentence, addition: Sentence = []): Fact {
  const { code, frame: { turn }, kind } = report;
  const sentence = words`${deed} ${describeTurn(turn)}${addition}.`;
  return { code, turn, sentence, ...kind !== "statement" && kind !== "enter" && { shown: report } };
}

export function describeTurn({ step, node, input }: Turn): Sentence {
  if (input.kind === "check") return words`in a call by the check at ${mentionStep(step)}`;
  if (step === 0) return words`when ${node} started`;
  if (input.kind === "start") return words`when ${node} restarted at ${mentionStep(step)}`;
  return words`on ${node} at ${mentionStep(step)}`;
}

export function describeSteps({ from, to }: Scope, { lastStep, isCut }: Recording): Sentence {
  if (from === to) return from === 0 ? ["at the start"] : words`at ${mentionStep(from)}`;
  const start = from === 1 ? "the start" : mentionStep(from - 1);
  if (to >= lastStep && !isCut) return from === 0 ? ["in this run"] : words`after ${start}`;
  const end = mentionStep(to + 1);
  return from === 0 ? words`before ${end}` : words`between ${start} and ${end}`;
}

/** Returns "n1, n2 or n3". */
export function nameAnyOf(nodes: readonly NodeId[]): string {
  return [nodes.slice(0, -1).join(", "), nodes.at(-1)].filter(Boolean).join(" or ");
}

export function mentionCode(code: Code): Sentence {
  return [{ code: quote(code) }];
}

export function mentionFunction({ name }: Code): Sentence {
  return name === undefined ? ["a function without a name"] : [{ code: `${shorten(name)}()` }];
}

/** Quotes the name of a timer, or a key. */
export function mentionString(name: unknown): Sentence {
  return [{ code: JSON.stringify(shorten(String(name))) }];
}

export function shorten(name: string): string {
  return name.length <= NAME_LENGTH_MAX ? name : `${name.slice(0, NAME_LENGTH_MAX - 1)}…`;
}
