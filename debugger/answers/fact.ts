/** The parts of an answer, and the phrases that say where and when something happened. */
import {
  formatSentence,
  listMentionedSteps,
  mentionStep,
  type Sentence,
  words,
} from "@/explanations/sentence.ts";
import { formatCount } from "@/lib/format_count.ts";
import type { Answer } from "../protocol.ts";
import { type Code, quote } from "../recording/code_tree.ts";
import type { Recording, Report, Turn } from "../recording/recording.ts";
import type { Scope } from "./history.ts";

/** Maximum length of a name that the program has chosen, in a sentence. */
const NAME_LENGTH_MAX = 60;
const FACTS_MAX = 24;

/** A link whose note is not written yet, since a long run is recorded without its objects' contents. */
export interface Fact {
  readonly code?: Code;
  readonly turn?: Turn;
  readonly sentence: Sentence;
  readonly shown?: Report;
  /** Replaces a sentence that needs the fact before it, if that is not shown. */
  readonly alone?: Sentence;
  /** True if it tells how a missing timer came to its end. */
  readonly endsTimer?: true;
  readonly isDetail?: true;
}

export interface Findings extends Pick<Answer, "title" | "followUps"> {
  readonly facts: readonly Fact[];
  /** Default: the first fact with a step. */
  readonly focus?: Fact;
}

/** Returns whether all steps that a fact names are in the reader's trace. */
export function isInStory({ turn, sentence }: Fact, { stepCount }: Recording): boolean {
  return !turn?.isAfterStory && listMentionedSteps(sentence).every((step) => step <= stepCount);
}

/** Leaves out the facts that repeat, or name a step that the reader cannot see. */
export function tidyFacts(facts: readonly Fact[], recording: Recording): Fact[] {
  const isSame = (one: Fact, other: Fact) =>
    one.shown === other.shown && one.code === other.code &&
    (one.shown !== undefined || formatSentence(one.sentence) === formatSentence(other.sentence));
  return facts.filter((fact, index) =>
    isInStory(fact, recording) && facts.findIndex((each) => isSame(each, fact)) === index
  ).slice(0, FACTS_MAX);
}

/** Returns the fact that a line did something: "set `term` on n1 at step 4." */
export function factAt(report: Report, deed: Sentence, addition: Sentence = []): Fact {
  const { code, frame: { turn }, kind } = report;
  const sentence = words`${deed} ${describeTurn(turn)}${addition}.`;
  if (turn.isAfterStory) return { code, sentence };
  return { code, turn, sentence, ...kind !== "statement" && kind !== "enter" && { shown: report } };
}

export function describeTurn({ step, node, input, isAfterStory }: Turn): Sentence {
  if (isAfterStory) return words`on ${node} later in the run`;
  if (input.kind === "check") return words`in a call by the check at ${mentionStep(step)}`;
  if (step === 0) return words`when ${node} started`;
  if (input.kind === "start") return words`when ${node} restarted at ${mentionStep(step)}`;
  return words`on ${node} at ${mentionStep(step)}`;
}

export function describeSteps(
  { from, to }: Scope,
  { lastStep, stepCount, isCut }: Recording,
): Sentence {
  if (from === to) return from === 0 ? ["at the start"] : words`at ${mentionStep(from)}`;
  const start = from === 1 ? "the start" : mentionStep(from - 1);
  if (to >= lastStep && !isCut) return from === 0 ? ["in this run"] : words`after ${start}`;
  if (to >= stepCount) {
    return from === 0
      ? words`in the first ${formatCount(to, "step")}`
      : words`in the ${to - from + 1} steps after ${start}`;
  }
  const end = mentionStep(to + 1);
  return from === 0 ? words`before ${end}` : words`between ${start} and ${end}`;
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
