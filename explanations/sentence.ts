import { joinSentence } from "@/engine/counterexamples/split_sentence.ts";
import type { NodeId, StepMention } from "@/engine/types.ts";

/** Data or a name from the program. */
export interface Code {
  readonly code: string;
  /** The term of the log entry that has this command. Pages then draw the entry. */
  readonly term?: number;
  /** The entry's text on pages. Default: `code`. */
  readonly label?: string;
}

/** A verb that says that something is destroyed. Pages make it red. */
export interface Loss {
  readonly loss: string;
}

/** Words that a row may shorten if the reader can look them up: see `fitSentence`. */
export interface Detail {
  readonly full: Sentence;
  readonly brief: Sentence;
  readonly isAside: boolean;
}

/** The node that acts in a sentence. Pages make it bold. */
export interface Actor {
  readonly actor: NodeId;
  /** "n1", or "Worker n1". */
  readonly text: string;
}

/** Text, with the program's data and names as code, and the steps that it names. */
export type Sentence = readonly (string | StepMention | Code | Actor | Loss | Detail)[];

/** Returns a sentence as plain text, with its code in backticks. */
export function formatSentence(sentence: Sentence): string {
  return sentence.map((part) => {
    if (typeof part === "string" || "step" in part) return joinSentence([part]);
    if (isDetail(part)) return formatSentence(part.full);
    if ("loss" in part) return part.loss;
    return "code" in part ? `\`${part.code}\`` : part.text;
  }).join("");
}

/** Fills a template with words, numbers and parts: words`asks ${name} for ${code}`. */
export function words(
  texts: TemplateStringsArray,
  ...values: readonly (Sentence | Sentence[number] | number)[]
): Sentence {
  return texts.flatMap((text, index) => [text, values[index] ?? ""].flat())
    .map((part) => typeof part === "number" ? String(part) : part)
    .filter((part) => part !== "");
}

/** Marks words that a row shortens only if it is too long. */
export function abridge(full: Sentence, brief: Sentence = []): Detail {
  return { full, brief, isAside: false };
}

/** Marks words that a row needs only if the failure rests on it, such as a message's term. */
export function aside(full: Sentence, brief: Sentence = []): Detail {
  return { full, brief, isAside: true };
}

export function isDetail(part: Sentence[number]): part is Detail {
  return typeof part !== "string" && "full" in part;
}

/** Puts a space between the sentences that are not empty. */
export function joinSentences(sentences: readonly Sentence[]): Sentence {
  return sentences.filter(({ length }) => length > 0)
    .flatMap((sentence, index) => index === 0 ? sentence : [" ", ...sentence]);
}

/** Joins the clauses that are not empty: "a", "a, and b", "a, b, and c". */
export function joinClauses(clauses: readonly Sentence[]): Sentence {
  return clauses.filter(({ length }) => length > 0).flatMap((clause, index, { length }) =>
    index === 0 ? clause : [index === length - 1 ? ", and " : ", ", ...clause]
  );
}

/** Joins the items of a list: "a, b and c". */
export function joinItems(items: readonly Sentence[]): Sentence {
  return items.flatMap((item, index) =>
    index === 0 ? item : [index === items.length - 1 ? " and " : ", ", ...item]
  );
}

/** Makes one clause of several that differ in a single part: "commits t1 and t2". */
export function mergeClauses(clauses: readonly Sentence[]): readonly Sentence[] {
  const [first] = clauses;
  if (clauses.length < 2 || clauses.some(({ length }) => length !== first.length)) return clauses;
  const places = [...first.keys()].filter((place) =>
    new Set(clauses.map((clause) => formatSentence([clause[place]]))).size > 1
  );
  if (places.length !== 1) return clauses;
  const [place] = places;
  return [first.toSpliced(place, 1, ...joinItems(clauses.map((clause) => [clause[place]])))];
}

/** Returns "once" or "3 times". */
export function countTimes(count: number): string {
  return count === 1 ? "once" : `${count} times`;
}

/** @param after punctuation that follows the number. */
export function mentionStep(step: number, after?: string): StepMention {
  return { step, text: `step ${step}`, ...after && { after } };
}

export function listMentionedSteps(sentence: Sentence): number[] {
  return sentence.flatMap((part) => typeof part !== "string" && "step" in part ? part.step : []);
}
