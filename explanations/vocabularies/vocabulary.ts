/**
 * The words of one protocol. Each function returns a clause whose subject is the node that acts, such
 * as "asks n2 for its vote". Where it returns undefined or is missing, the story quotes the data.
 */
import type { NodeId, TraceEvent } from "@/engine/types.ts";
import type { Sentence } from "../sentence.ts";
import type { TraceValue } from "../trace_value.ts";

export interface Vocabulary {
  /**
   * The messages of the API, of the starter and of the test's nodes, by type. A message without a
   * type has that of JSON, such as "object". "log:" stands for all types that begin so.
   */
  readonly messages?: Readonly<Record<string, MessageWords>>;
  /** Returns true if a node gives a starter's message another meaning. Its run then quotes all messages. */
  isRedefined?(message: TraceValue, sender: NodeId): boolean;
  /** Returns the words for a run in which the commands with these ids look like others. */
  withTwins?(ids: ReadonlySet<unknown>): Partial<Vocabulary>;
  /** Tells the arrival of a client's command. */
  command?(body: TraceValue, id: string): Sentence | undefined;
  /** @param body that of the command which is answered. Its data is undefined if there is none. */
  reply?(result: TraceValue, id: string, body: TraceValue): Sentence | undefined;
  /** Tells the calls of `apply` in one step. An empty clause leaves them out. */
  apply?(applied: readonly Applied[]): Sentence | undefined;
  /** Tells a note of the exercise's code. */
  note?(label: string, data: TraceValue): Sentence | undefined;
  /** Tells why a timer fires. An empty clause leaves that out. */
  timer?(name: string, event: TraceEvent): Sentence | undefined;
  /** Tells a change of the node's state that its messages do not show, such as a new role. */
  change?(event: TraceEvent): Sentence | undefined;
  /** Returns whether the program calls a function that the exercise adds, such as `append`. */
  isCall?(event: TraceEvent): boolean;
  /** Matches the values of a field for the node's role, whose changes need no further words. */
  readonly roles?: RegExp;
  /** The name of the provided code that works under the learner's. */
  readonly background?: string;
  /** True if the checks ignore a message that has its type in another field than `type`. */
  readonly requiresType?: boolean;
  /** True if the test plays a role in every run, such as that of the workers. */
  readonly hasTestRole?: boolean;
  /** True if a command to a node of the test only tells it what to send. */
  readonly hasScriptedPeers?: boolean;
  /** True if each node of the learner needs a timer, even in a run without faults. */
  readonly isDrivenByTimers?: boolean;
  /** Matches keys of the disk that the exercise's code writes, and `ProvidedCode` does not list. */
  readonly providedKeys?: RegExp;
}

export interface Applied {
  readonly index: number;
  readonly value: TraceValue;
  /** The term of the entry, if the node's log has it. */
  readonly term?: number;
}

/** The kind of each field. */
export type Shape = Readonly<Record<string, keyof Kinds>>;

interface Kinds {
  number: number;
  boolean: boolean;
  string: string;
  list: TraceValue[];
  /** Any value, or none. */
  any: TraceValue;
}

export type Fields<Of extends Shape> =
  & { readonly [Name in keyof Of]: Kinds[Of[Name]] }
  & { readonly whole: TraceValue };

/** A noun in the singular, if its plural only adds an "s", or else in both forms. */
export type Noun = string | readonly [string, string];

export interface MessageWords<Of extends Shape = Shape> {
  /**
   * The fields that the words stand for. A message in which one has another kind is quoted, since
   * that may be the mistake. Fields that the learner has added are quoted after the words.
   */
  readonly shape: Of;
  /** Returns false for a message of this shape that the words do not fit. */
  fits?(fields: Fields<Of>): boolean;
  /** Fits all messages of this type: "vote request". */
  readonly noun: Noun;
  /** A better noun for this one: "heartbeat". */
  kind?(fields: Fields<Of>): Noun | undefined;
  /** Follows the noun: "for term 5". */
  details?(fields: Fields<Of>): Sentence;
  /**
   * Default: "sends n2 a NOUN DETAILS".
   * @param received the message or the body of the command that the node is handling.
   */
  sends?(fields: Fields<Of>, to: string, received?: TraceValue): Sentence;
  /**
   * Default: "gets n1's NOUN DETAILS".
   * @param isKnown true if the reader has just seen the details.
   */
  gets?(fields: Fields<Of>, from: string, isKnown: boolean): Sentence;
  /** The types that this one answers. */
  readonly answers?: readonly string[];
  /** Replaces `sends` right after the arrival of such a request: "says yes". */
  replies?(fields: Fields<Of>, request: TraceValue): Sentence | undefined;
  /** What this answer means for its request: "accepted". It may depend only on boolean fields. */
  outcome?(fields: Fields<Of>): string;
}

/** Gives the functions of a message's words the types of its shape. */
export function defineMessage<const Of extends Shape>(words: MessageWords<Of>): MessageWords {
  return words as unknown as MessageWords;
}

/** Returns the fields of a value, or undefined if one of them is not of its kind. */
export function readFields<const Of extends Shape>(
  whole: TraceValue,
  shape: Of,
): Fields<Of> | undefined {
  const fields = Object.entries(shape).map(([name, kind]) => [name, read(whole.field(name), kind)]);
  if (fields.some(([, value]) => value === undefined)) return undefined;
  return { ...Object.fromEntries(fields), whole };
}

function read(value: TraceValue, kind: keyof Kinds): Kinds[keyof Kinds] | undefined {
  if (kind === "any") return value;
  if (kind === "list") return Array.isArray(value.data) ? value.items() : undefined;
  const actualKind: string = typeof value.data;
  return actualKind === kind && !value.isUndefined ? value.data as string : undefined;
}
