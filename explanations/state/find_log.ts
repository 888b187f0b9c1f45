/** Finds a program's log by the shapes and values of its fields, whatever their names are. */
import type { DataTypes, Trace } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { CUT, isContainer, toJson } from "@/engine/world/to_json.ts";
import type { NodeView } from "./cluster_state.ts";
import { formatBriefly, isCommand } from "./format_briefly.ts";
import {
  collectEvidence,
  isWholeNumber,
  type LogEvent,
  type LogEvidence,
  nameCommand,
  NO_COMMAND,
} from "./log_evidence.ts";
import {
  findLayout,
  isKeyed,
  listSlots,
  type LogLayout,
  nameItem,
  type Slot,
} from "./log_layout.ts";
import { findOffsetFields, readOffset } from "./log_offset.ts";
import { listOffsetClues, type LogState } from "./offset_clues.ts";
import { readPart } from "./parts.ts";

/** Where a program keeps its log, and how it numbers the entries. */
export interface LogField {
  /** The keys that lead to the log in a node's fields. */
  readonly path: readonly string[];
  /** Returns undefined if these fields do not tell the indices. */
  read(state: Pick<NodeView, "fields" | "fieldTypes">): Log | undefined;
}

export interface Log {
  /** The last index that a snapshot has replaced, or 0. */
  readonly snapshotIndex: number;
  /** By ascending index, without a placeholder. The trace has only the last ones of a long log. */
  readonly entries: readonly LogEntry[];
}

export interface LogEntry {
  readonly index: number;
  /** Its key or position in the program's collection, as in the paths of the trace's changes. */
  readonly key: string;
  /** All of it, as the trace has it. */
  readonly value: unknown;
  readonly term?: number;
  /** A client's command or its body. Null if the entry has none. */
  readonly command: unknown;
  /** Its command in short: the body, without quotes if it is a word. */
  readonly label: string;
}

/** The label of an entry without a command. */
const NO_COMMAND_LABEL = "no-op";

/**
 * Returns undefined if the exercise has no log, or if the numbering of this program's is unsure.
 *
 * @param histories each node's state after each step: see `listProgramHistories`.
 */
export function findLog(
  trace: Pick<Trace, "hasLog"> & { readonly events: readonly LogEvent[] },
  histories: readonly (readonly LogState[])[],
): LogField | undefined {
  if (!trace.hasLog) return undefined;
  const { events } = trace;
  const evidence = collectEvidence(events);
  const recorded = new Set(histories.flat().map(({ fields }) => fields));
  const layout = findLayout([...recorded], evidence);
  const base = layout && findBase(histories, layout, evidence);
  if (layout === undefined || base === undefined) return undefined;
  const clues = histories.flatMap((history) =>
    listOffsetClues(history, { events, evidence, layout, base })
  );
  // Keys tell the indices even if no field tells where the snapshot ends.
  const hasKeys = clues.every(({ fields }) => isKeyed(readPart(fields, layout.path), layout));
  const placeholderPath = base === 0 && !hasKeys ? [...layout.path, "0"] : undefined;
  const offsetFields = findOffsetFields(clues, evidence, placeholderPath) ??
    (hasKeys ? [] : undefined);
  if (offsetFields === undefined) return undefined;
  return {
    path: layout.path,
    read({ fields, fieldTypes }) {
      const collection = readPart(fields, layout.path);
      const offsets = offsetFields.map((field) => readOffset(fields, field, recorded.has(fields)));
      const snapshotIndex = offsets.length === 0 ? 0 : offsets.find(isWholeNumber);
      if (!isContainer(collection) || snapshotIndex === undefined) return undefined;
      const first = isKeyed(collection, layout) ? base : base + snapshotIndex;
      const types = selectTypes(fieldTypes, ...layout.path);
      const entries = listSlots(collection, layout)
        .filter(({ place, item }) =>
          first + place > snapshotIndex && (isContainer(item) || item === CUT)
        )
        .map((slot) => ({ index: first + slot.place, ...describeSlot(slot, layout, types) }));
      return { snapshotIndex, entries };
    },
  };
}

/** Returns whether a node has applied this entry's command at this entry's index. */
export function isApplied(
  { index, command }: LogEntry,
  { applied }: Pick<NodeView, "applied">,
): boolean {
  const other = applied.get(index);
  const hasIds = isCommand(command) && isCommand(other);
  if (hasIds && readPart(command, ["id"]) !== readPart(other, ["id"])) return false;
  return command !== CUT && applied.has(index) && nameCommand(other) === nameCommand(command);
}

/**
 * Returns the index of the item at place 0: 1 if a node's first entry goes there, and 0 if that place
 * has a placeholder or stays empty. Returns undefined if the nodes disagree.
 */
function findBase(
  histories: readonly (readonly LogState[])[],
  layout: LogLayout,
  evidence: LogEvidence,
): number | undefined {
  const bases = new Set(histories.flatMap((history) => suggestBases(history, layout, evidence)));
  return bases.size === 1 ? [0, 1].find((base) => bases.has(base)) : undefined;
}

function suggestBases(
  history: readonly LogState[],
  layout: LogLayout,
  evidence: LogEvidence,
): number[] {
  const values = history.map(({ fields }) => readPart(fields, layout.path));
  const collections = [...new Set(values)].filter(isContainer);
  const first = collections.find((collection) => Object.keys(collection).length > 0);
  const [slot] = first ? listSlots(first, layout) : [];
  if (slot === undefined) return [];
  const name = nameItem(slot.item, layout);
  if (slot.place > 0 && isKeyed(first, layout)) {
    const indices = [...evidence.entries.get(name ?? "") ?? []];
    return slot.place === 1 ? [0] : indices.map((index) => index - slot.place);
  }
  // If the trace has left out the first item, a list that began empty has no placeholder.
  const isUnknown = slot.place > 0 || readPart(slot.item, layout.termPath) === CUT;
  if (isUnknown && first !== collections[0]) return [1];
  return slot.place > 0 ? [] : [name === undefined ? 0 : 1];
}

function describeSlot(
  { key, item }: Slot,
  layout: LogLayout,
  types: DataTypes | undefined,
): Omit<LogEntry, "index"> {
  const term = readPart(item, layout.termPath);
  const stored = readPart(item, layout.commandPath);
  const command = nameCommand(stored) === NO_COMMAND ? null : toJson(stored);
  const label = command === null
    ? NO_COMMAND_LABEL
    : formatBriefly(command, selectTypes(types, key, ...layout.commandPath));
  return { key, value: item, ...isWholeNumber(term) && { term }, command, label };
}
