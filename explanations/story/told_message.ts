import { findType, splitMessage } from "@/engine/counterexamples/message_type.ts";
import { joinNames } from "@/engine/counterexamples/name_node.ts";
import type { DataTypes, NodeId } from "@/engine/types.ts";
import { nameMessageType } from "../format_trace_data.ts";
import {
  abridge,
  aside,
  formatSentence,
  joinItems,
  joinSentences,
  type Sentence,
  words,
} from "../sentence.ts";
import { TraceValue } from "../trace_value.ts";
import { type MessageWords, type Noun, readFields } from "../vocabularies/vocabulary.ts";
import type { Fields, Shape, Vocabulary } from "../vocabularies/vocabulary.ts";

/** The phrases for one message: in its protocol's words if it fits them, and otherwise quoted. */
export interface ToldMessage {
  /** "heartbeat", or for several "heartbeats". */
  noun(count: number): Sentence;
  /** The same, but true of every message of this type. */
  typeNoun(count: number): Sentence;
  /** "heartbeat in term 2" */
  readonly content: Sentence;
  /** For an answer: "accepted". */
  readonly outcome: Sentence;
  sends(to: string, received?: TraceValue): Sentence;
  /** Like `sends`, but without the fields that the learner has added to a protocol's message. */
  sendsBriefly(to: string, received?: TraceValue): Sentence;
  /** Tells it as the answer to a message that has just arrived. Undefined if it is none. */
  replies(request: TraceValue): Sentence | undefined;
  /** @param isKnown true if the reader has just seen its content. */
  gets(from: string, isKnown: boolean): Sentence;
}

export function tellMessage(value: TraceValue, vocabulary: Vocabulary): ToldMessage {
  const declared = findMessageWords(value.data, vocabulary);
  if (declared === undefined) return quoteMessage(value);
  if (isAbridged(value)) {
    return wordMessage({ shape: {}, noun: declared.noun }, { whole: new TraceValue({}) });
  }
  const fields = readFields(value, declared.shape);
  return fields && declared.fits?.(fields) !== false
    ? wordMessage(declared, fields)
    : quoteMessage(value);
}

export function findMessageWords(
  message: unknown,
  { messages = {}, requiresType }: Vocabulary,
): MessageWords | undefined {
  if (requiresType && typeof Object(message).type !== "string") return undefined;
  const key = findType(message).replace(/:.*/s, ":");
  return Object.hasOwn(messages, key) ? messages[key] : undefined;
}

/** Returns `add` for the type "log:add", which shares its noun with other types. Otherwise: nothing. */
export function nameSubtype(message: unknown, vocabulary: Vocabulary): Sentence {
  const [, code] = /:(.+)/s.exec(findType(message)) ?? [];
  return code && findMessageWords(message, vocabulary) ? [{ code }] : [];
}

/** Returns "n2, n3 and itself". */
export function nameReceivers(from: NodeId | null, to: readonly NodeId[]): string {
  const others = [...new Set(to)].filter((node) => node !== from);
  return joinNames([...others, ...to.some((node) => node === from) ? ["itself"] : []]);
}

/** Tells how `total` requests were answered: ", all accepted", or ", 3 accepted and 2 refused". */
export function tellOutcomes(
  answers: readonly { payload?: unknown; types?: DataTypes; count: number }[],
  total: number,
  vocabulary: Vocabulary,
): Sentence {
  const outcomes = answers.map((answer) => tellMessage(TraceValue.of(answer), vocabulary).outcome);
  // "2 answered and 1 accepted" would sound as if those two were not accepted.
  const isVague = outcomes.some((outcome) => formatSentence(outcome) === "answered");
  const told = answers.map(({ count }, index) => ({
    count,
    outcome: isVague ? ["answered"] : outcomes[index],
  }));
  const tallies = [...Map.groupBy(told, ({ outcome }) => formatSentence(outcome)).values()].map(
    (same) => {
      const count = same.reduce((sum, each) => sum + each.count, 0);
      const amount = count === total ? ["which is", "both"][total - 1] ?? "all" : count;
      return words`${amount} ${same[0].outcome}`;
    },
  );
  return tallies.length === 0 ? [] : words`, ${joinItems(tallies)}`;
}

function wordMessage(declared: MessageWords, fields: Fields<Shape>): ToldMessage {
  const value = fields.whole;
  const noun = declared.kind?.(fields) ?? declared.noun;
  const ownFields = new TraceValue(splitMessage(value.data).content, value.types, value.isEvidence)
    .quoteOtherFields(Object.keys(declared.shape));
  const extra = ownFields ? [aside(words` with ${ownFields}`)] : [];
  const name = inflect(noun, 1);
  const details = declared.details?.(fields);
  const core = details?.length ? [name, abridge(words` ${details}`)] : [name];
  const content = words`${core}${extra}`;
  const sendsBriefly = (to: string, received?: TraceValue) =>
    declared.sends?.(fields, to, received) ??
      words`sends ${to} ${/^[aeiou]/.test(name) ? "an" : "a"} ${core}`;
  const addExtra = (clause?: Sentence) => clause && words`${clause}${extra}`;
  return {
    content,
    noun: (count) => [inflect(noun, count)],
    typeNoun: (count) => [inflect(declared.noun, count)],
    outcome: [declared.outcome?.(fields) ?? "answered"],
    sends: (to, received) => words`${sendsBriefly(to, received)}${extra}`,
    sendsBriefly,
    replies: (request) =>
      declared.answers?.includes(findType(request.data))
        ? addExtra(declared.replies?.(fields, request))
        : undefined,
    gets: (from, isKnown) =>
      addExtra(declared.gets?.(fields, from, isKnown)) ??
        words`gets ${toPossessive(from)} ${isKnown ? name : content}`,
  };
}

function quoteMessage(value: TraceValue): ToldMessage {
  const type = nameMessageType(value.data, value.types);
  const typeCode = type === undefined ? [] : [{ code: type }];
  const noun = (count: number) => joinSentences([typeCode, [inflect("message", count)]]);
  const quote = () =>
    abridge([value.quoteMessage()], type === undefined ? ["a message"] : typeCode);
  const sends = (to: string) => words`sends ${quote()} to ${to}`;
  return {
    get content() {
      return [value.quoteMessage()];
    },
    noun,
    typeNoun: noun,
    outcome: type === undefined ? ["answered"] : words`answered with ${typeCode}`,
    sends,
    sendsBriefly: sends,
    replies: () => words`sends back ${quote()}`,
    gets: (from, isKnown) =>
      isKnown && typeof value.data === "object"
        ? words`gets ${toPossessive(from)} ${type === undefined ? "message" : typeCode}`
        : words`gets ${quote()} from ${from}`,
  };
}

/** Long runs and the tallies of stalls have "…" in place of a field, or at the end of its list. */
function isAbridged({ data }: TraceValue): boolean {
  return Object.values(Object(data)).some((part) => [part].flat().at(-1) === "…");
}

function inflect(noun: Noun, count: number): string {
  const [singular, plural] = typeof noun === "string" ? [noun, `${noun}s`] : noun;
  return count === 1 ? singular : plural;
}

function toPossessive(name: string): string {
  return name === "itself" ? "its own" : `${name}'s`;
}
