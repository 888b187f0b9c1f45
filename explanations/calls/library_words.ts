import { joinNames } from "@/engine/counterexamples/name_node.ts";
import type { Trace, TraceCall, TraceEffect, TraceEvent, TracePayload } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { type Code, type Sentence } from "../sentence.ts";
import { quoteValue } from "./describe_calls.ts";

/** The words of an exercise whose nodes call the program like a library. */
export interface LibraryWords {
  /** Returns a noun for a message, without an article: "state". */
  nameMessage(payload: unknown): string;
  /** True if the program only sees what nodes send, so that a row need not say why they do. */
  readonly showsOnlySends?: boolean;
  /** Returns the clauses for what the node does, after any for an arrival or a restart. */
  tellActions(event: TraceEvent): Sentence[];
  /** Describes the calls that matter. */
  tellCalls(calls: readonly TraceCall[], event: TraceEvent, trace: Trace): Sentence;
  /** Describes them for a row that is too long. Default: without long arguments and states. */
  tellCallsBriefly?(event: TraceEvent): Sentence;
  /** Describes the program's part in a step that has no calls, from its notes. */
  tellNotes(event: TraceEvent): Sentence;
}

export function findNote({ effects }: TraceEvent, label: string): TraceEffect | undefined {
  return effects.find(({ kind, name }) => kind === "note" && name === label);
}

/** Returns the nodes to which some effects send messages: "n2 and n3", or "". */
export function nameReceivers(effects: readonly TraceEffect[]): string {
  return joinNames([...new Set(effects.flatMap(({ to }) => to ?? []))]);
}

/** Returns a part of a payload. A link can contain anything, so the part may be missing. */
export function readPart(payload: unknown, ...path: readonly string[]): unknown {
  return path.reduce((value, key) => Object(value)[key], payload);
}

/** Returns a part of a payload that is a word or a number, or else "…". */
export function readWord(payload: unknown, ...path: readonly string[]): string {
  const part = readPart(payload, ...path);
  return typeof part === "string" || typeof part === "number" ? String(part) : "…";
}

export function quotePart(
  { payload, types }: Partial<TracePayload>,
  ...path: readonly string[]
): Code {
  return quoteValue({ payload: readPart(payload, ...path), types: selectTypes(types, ...path) });
}
