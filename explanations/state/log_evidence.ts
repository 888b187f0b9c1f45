/** What the messages and effects of a run tell about its log, apart from the program's fields. */
import type { TraceEvent } from "@/engine/types.ts";
import { listParts, toJson, UNDEFINED_TEXT } from "@/engine/world/to_json.ts";
import { isCommand } from "./format_briefly.ts";

export type LogEvent = Pick<TraceEvent, "kind" | "payload" | "effects">;

/** Commands and entries are named by `nameCommand` and `nameEntry`. */
export interface LogEvidence {
  /** By command: the indices at which it is sent or applied. A wrong program may give it several. */
  readonly commands: Map<string, Set<number>>;
  /** By entry: the indices at which it is sent. */
  readonly entries: Map<string, Set<number>>;
  readonly terms: Set<unknown>;
  /** The last indices of the snapshots that are sent. */
  readonly snapshotIndices: Set<number>;
  /** By step: the highest index that a snapshot could include. */
  readonly committedIndices: number[];
}

/** The name of the command of an entry that has none. */
export const NO_COMMAND = "null";

export function collectEvidence(events: readonly LogEvent[]): LogEvidence {
  const evidence: LogEvidence = {
    commands: new Map(),
    entries: new Map(),
    terms: new Set(),
    snapshotIndices: new Set(),
    committedIndices: [0],
  };
  for (const { kind, payload, effects } of events) {
    evidence.committedIndices.push(evidence.committedIndices.at(-1)!);
    if (kind === "command") selectIndices(evidence.commands, nameCommand(payload));
    if (kind === "deliver") addMessage(evidence, payload);
    for (const effect of effects) {
      if (effect.kind === "send") addMessage(evidence, effect.payload);
      if (effect.kind === "apply") addApplied(evidence, Number(effect.name), effect.payload);
    }
  }
  return evidence;
}

/** A program may store a client's whole command and apply only its body, or the reverse. */
export function nameCommand(command: unknown): string {
  const body = isCommand(command) ? command.body : command;
  return body === undefined || body === UNDEFINED_TEXT ? NO_COMMAND : JSON.stringify(toJson(body));
}

export function nameEntry(term: unknown, commandName: string): string {
  return `${term} ${commandName}`;
}

export function isWholeNumber(value: unknown): value is number {
  return Number.isSafeInteger(value);
}

function addMessage(evidence: LogEvidence, message: unknown): void {
  const { term, prevLogIndex, entries, lastIncludedIndex } = Object(message);
  evidence.terms.add(term);
  if (isWholeNumber(lastIncludedIndex)) {
    evidence.snapshotIndices.add(lastIncludedIndex);
    raiseCommitted(evidence, lastIncludedIndex);
  }
  if (!isWholeNumber(prevLogIndex) || !Array.isArray(entries)) return;
  for (const [place, entry] of listParts<Record<string, unknown> | null>(entries)) {
    if (!isWholeNumber(entry?.term)) continue;
    const index = prevLogIndex + Number(place) + 1;
    const command = nameCommand(entry.command);
    selectIndices(evidence.commands, command).add(index);
    selectIndices(evidence.entries, nameEntry(entry.term, command)).add(index);
  }
}

function addApplied(evidence: LogEvidence, index: number, command: unknown): void {
  const name = nameCommand(command);
  const indices = selectIndices(evidence.commands, name);
  // A wrong program also applies "no command" past the end of its log.
  if (!isWholeNumber(index) || name === NO_COMMAND && !indices.has(index)) return;
  indices.add(index);
  raiseCommitted(evidence, index);
}

function raiseCommitted({ committedIndices }: LogEvidence, index: number): void {
  committedIndices.push(Math.max(committedIndices.pop()!, index));
}

function selectIndices(indices: Map<string, Set<number>>, name: string): Set<number> {
  if (!indices.has(name)) indices.set(name, new Set());
  return indices.get(name)!;
}
