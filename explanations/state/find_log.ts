import type { Trace } from "@/engine/types.ts";
import type { NodeView } from "./cluster_state.ts";
import type { ProgramHistory } from "./program_history.ts";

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
  /** Its key or position in the program's collection. */
  readonly key: string;
  /** All of it, as the trace has it. */
  readonly value: unknown;
  readonly term?: number;
  /** Its command in short: the body, without quotes if it is a word. */
  readonly label: string;
}

/** Returns undefined if the exercise has no log, or if the numbering of this program's is unsure. */
export function findLog(
  _trace: Trace,
  _histories: readonly ProgramHistory[],
): LogField | undefined {
  return undefined;
}

/** Returns whether a node has applied this entry's command at this entry's index. */
export function isApplied(_entry: LogEntry, _state: Pick<NodeView, "applied">): boolean {
  return false;
}
