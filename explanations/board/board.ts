/**
 * The board: all nodes at one step of a run, as tables. It is drawn from the shapes of the recorded
 * fields, whatever their names. `planBoard` chooses the columns once for a run, `fitBoard` gives
 * them their widths, and `fillBoard` reads a step.
 */
import type { NodeId } from "@/engine/types.ts";
import type { Path } from "../state/parts.ts";

export interface Board {
  /** One for each group of nodes with the same fields. */
  readonly tables: readonly BoardTable[];
  /** The fields with a column that changes during the run, but does not fit. */
  readonly hiddenFields: readonly string[];
  /** True if one of them changes in this step. */
  readonly hasHiddenChange: boolean;
}

export interface BoardTable {
  /** Without that of the nodes' names. */
  readonly headers: readonly Header[];
  readonly rows: readonly Row[];
  /** Number of lines that each row has for items. */
  readonly lineCount: number;
}

export interface Header {
  /** The node's field that has this column. */
  readonly field: string;
  /** The field around this one, or whose map this is. */
  readonly group: string;
  readonly name: string;
  /** For a column of the log. */
  readonly index?: number;
  /** True for a narrow column beside the log's indices. */
  readonly isMargin?: boolean;
  /** The sign with which this column's numbers point at the log. */
  readonly mark?: string;
  readonly widthPx: number;
}

export interface Row {
  readonly node: NodeId;
  readonly name: string;
  /** True for what the node of the row above has on its disk. */
  readonly isDisk: boolean;
  /** A node that is down shows the memory that it has lost. */
  readonly status: "running" | "paused" | "down";
  /** True if it has a single cell, as wide as the table. Otherwise, it has one for each header. */
  readonly isOneCell: boolean;
  readonly cells: readonly Cell[];
}

export interface Cell {
  readonly values: readonly BoardValue[];
  /** Number of items that are left out. */
  readonly moreCount?: number;
  /** The signs of the columns that point at this place in a log. */
  readonly marks?: string;
}

export interface BoardValue {
  /** "absent" is a part that does not exist, and "snapshot" an entry that one has replaced. */
  readonly kind: "plain" | "item" | "node" | "entry" | "snapshot" | "absent";
  readonly text: string;
  /** The field's name, and all of its value. */
  readonly title: string;
  readonly term?: number;
  readonly isApplied?: boolean;
  /** What has happened to it in this step. A removed value stays in view for that step. */
  readonly change?: "set" | "removed";
  /** The value that it has replaced. */
  readonly before?: string;
  /** For a value on a disk. */
  readonly warning?: "differs from memory" | "not synced";
  readonly findOrigin?: () => Origin;
}

/** The last change of a value. */
export interface Origin {
  readonly node: NodeId;
  readonly step: number;
  readonly place: "field" | "disk" | "timer";
  /** The keys that led to it in that step. */
  readonly path: Path;
}
