/** What the messages and effects of a run tell about its log, apart from the program's fields. */
import type { TraceEvent } from "@/engine/types.ts";
import { CUT, listParts, toJson, UNDEFINED_TEXT } from "@/engine/world/to_json.ts";
import { isCommand } from "./format_briefly.ts";

export type LogEvent = Pick<TraceEvent, "kind" | "payload" | "effects" | "prevented">;

/** Commands and entries are named by `nameCommand` and `nameEntry`. */
export interface LogEvidence {
  /** By command: the indices at which it is sent or applied. A wrong program may give it several. */
  readonly commands: Map<string, Set<number>>;
  /** By entry: the indices at which it is sent, or its command is applied. */
  readonly entries: Map<string, Set<number>>;
  readonly terms: Set<unknown>;
  /** The last indices of the snapshots that are sent. */
  readonly snapshotIndices: Set<number>;
  /** By step: the highest index that a snapshot could include. */
  readonly committedIndices: number[];
  /** True if the trace has left out the content of a message. */
  isAbridged: boolean;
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
    isAbridged: false,
  };
  for (const { kind, payload, effects, prevented = [] } of events) {
    evidence.committedIndices.push(evidence.committedIndices.at(-1)!);
    if (kind === "command") selectIndices(evidence.commands, nameCommand(payload));
    if (kind === "deliver") addMessage(evidence, payload);
    // The fields of a node that crashes inside a handler are those after the whole handler.
    for (const effect of [...effects, ...prevented]) {
      if (effect.kind === "send") addMessage(evidence, effect.payload);
      if (effect.kind === "apply") addApplied(evidence, Number(effect.name), effect.payload);
    }
  }
  for (const [name, indices] of evidence.entries) {
    const command = name.slice(name.indexOf(" ") + 1);
    // Two indices are enough to make an entry useless as a clue.
    const [first, second] = command === NO_COMMAND ? [] : evidence.commands.get(command)!;
    for (const index of [first, second]) if (index !== undefined) indices.add(index);
  }
  return evidence;
}

/** Lists the entries in a message, with the names of their commands. */
export function listSentEntries(
  message: unknown,
): { index: number; term: number; command: string }[] {
  const { prevLogIndex, entries } = Object(message);
  if (!isWholeNumber(prevLogIndex) || !Array.isArray(entries)) return [];
  return listParts(entries).flatMap(([place, entry]) => {
    const { term, command } = Object(entry);
    const index = prevLogIndex + Number(place) + 1;
    return isWholeNumber(term) ? [{ index, term, command: nameCommand(command) }] : [];
  });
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
  const { term, entries, lastIncludedIndex, [CUT]: rest } = Object(message);
  evidence.isAbridged ||= entries === CUT || rest === CUT;
  evidence.terms.add(term);
  if (isWholeNumber(lastIncludedIndex)) {
    evidence.snapshotIndices.add(lastIncludedIndex);
    raiseCommitted(evidence, lastIncludedIndex);
  }
  for (const { index, term, command } of listSentEntries(message)) {
    selectIndices(evidence.commands, command).add(index);
    selectIndices(evidence.entries, nameEntry(term, command)).add(index);
  }
}

function addApplied(evidence: LogEvidence, index: number, command: unknown): void {
  const name = nameCommand(command);
  const indices = selectIndices(evidence.commands, name);
  // A wrong program also applies "no command" past the end of its log.
  const isMadeUp = name === NO_COMMAND && !indices.has(index) && !evidence.isAbridged;
  if (isMadeUp || !isWholeNumber(index)) return;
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
