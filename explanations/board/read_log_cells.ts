/** Reads the part of a log that the board has room for, with a cell for each index. */
import type { TraceEvent } from "@/engine/types.ts";
import { CUT, isSameData, listParts } from "@/engine/world/to_json.ts";
import type { NodeView } from "../state/cluster_state.ts";
import { isApplied, type Log, type LogEntry } from "../state/find_log.ts";
import type { BoardValue, Cell, Header } from "./board.ts";
import { type FittedColumn, SIZES } from "./fit_board.ts";
import { readPart } from "../state/parts.ts";
import type { BoardPlan } from "./plan_board.ts";
import { readArrivingEntries } from "./read_input.ts";
import {
  describePart,
  findChangeStep,
  listStepStates,
  type Locator,
  type RowAtStep,
} from "./read_values.ts";

/** A log's column, with the indices that it shows at one step. */
export interface LogWindow {
  readonly plan: BoardPlan;
  readonly column: FittedColumn;
  readonly indices: readonly number[];
  /** True if other indices do not fit. A narrow column on each side then counts their entries. */
  readonly isPartial: boolean;
}

/** Chooses the indices: all of them, or else those around the step's work or the finding's entry. */
export function openLogWindow(plan: BoardPlan, column: FittedColumn, step: number): LogWindow {
  const { count: indexCount, leastPx } = column.slots!;
  const roomPx = column.widthPx - SIZES.cell;
  const isPartial = roomPx < indexCount * leastPx;
  const count = isPartial ? Math.floor((roomPx - 2 * SIZES.more) / leastPx) : indexCount;
  const { steps, index: named } = plan.subject;
  const focus = findFocus(plan, step) + Number(count > 1);
  const wanted = named && steps.includes(step)
    ? Math.max(named, Math.min(focus, named + count - 1))
    : focus;
  const last = Math.max(count, Math.min(indexCount, wanted));
  const indices = Array.from({ length: count }, (_, place) => last - count + 1 + place);
  return { plan, column, indices, isPartial };
}

/** Returns the last index of the arriving entries, or of the log of the node that acted last. */
function findFocus({ trace, histories, readLog }: BoardPlan, step: number): number {
  const findHistory = ({ node }: TraceEvent) => histories.find(([{ id }]) => id === node);
  const event = trace.events.slice(0, step).findLast(findHistory);
  const arriving = event && readArrivingEntries(event);
  if (arriving?.entries.length) return arriving.entries.at(-1)!.index;
  const log = readLog((event ? findHistory(event)! : histories[0])[step]);
  return Math.max(
    log?.entries.at(-1)?.index ?? log?.snapshotIndex ?? 0,
    arriving?.previous.index ?? 0,
  );
}

export function listLogHeaders({ column, indices, isPartial }: LogWindow): Header[] {
  const log = { field: column.path[0], group: column.path.join(".") };
  const roomPx = column.widthPx - SIZES.cell - (isPartial ? 2 * SIZES.more : 0);
  const widthPx = Math.floor(Math.min(roomPx / indices.length, column.slots!.fullPx));
  const headers = indices.map((index) => ({ ...log, name: String(index), index, widthPx }));
  const restPx = column.widthPx - indices.length * widthPx;
  const toMargin = (name: string, widthPx: number) => ({ ...log, name, widthPx, isMargin: true });
  if (!isPartial) return [...headers, toMargin("end", restPx)];
  return [toMargin("earlier", SIZES.more), ...headers, toMargin("later", restPx - SIZES.more)];
}

/** Returns a cell for each of the window's headers. */
export function readLogCells(row: RowAtStep, window: LogWindow): Cell[] {
  const { plan, indices, isPartial } = window;
  const log = plan.readLog(row.history[row.step]);
  const indexed = indices.map((index): Cell => ({ values: readEntry(row, window, index) }));
  if (!isPartial) return [...indexed, { values: [] }];
  const lastIndex = log?.entries.at(-1)?.index ?? log?.snapshotIndex ?? 0;
  const earlierCount = Math.min(lastIndex, indices[0] - 1);
  const laterCount = Math.max(0, lastIndex - indices.at(-1)!);
  const [earlier, later] = [earlierCount, laterCount].map((moreCount) => ({
    values: [],
    moreCount,
  }));
  return [earlier, ...indexed, later];
}

function readEntry(row: RowAtStep, window: LogWindow, index: number): BoardValue[] {
  const { plan: { readLog }, column: { path } } = window;
  const [state, earlier] = listStepStates(row);
  const log = readLog(state);
  const [entry, old] = [log, readLog(earlier)].map((each) => findEntry(each, index));
  const title = `${path.join(".")}, entry ${index}`;
  const held = row.memory && readLog(row.memory[row.step]);
  // Memory and disk may keep an entry at different positions, so only its index tells.
  const differs = held !== undefined && index > held.snapshotIndex &&
    !isSameData(findEntry(held, index)?.value, entry?.value);
  const warning = differs ? "differs from memory" : undefined;
  if (entry === undefined && index <= (log?.snapshotIndex ?? 0)) {
    const isNew = index > (readLog(earlier)?.snapshotIndex ?? 0);
    return [{
      kind: "snapshot",
      text: "",
      title: `${title}: in the snapshot`,
      ...isNew && { change: "set" },
    }];
  }
  if (entry === undefined && isUnknown(row, window, index)) {
    return [{ kind: "plain", text: "…", title: `${title}: unknown` }];
  }
  const shown = entry ?? old;
  if (shown === undefined) return [{ kind: "absent", text: "", title, warning }];
  const locate: Locator = (each) => {
    const found = findEntry(readLog(each), index);
    return found && [...path, found.key];
  };
  const part = describePart(row, locate);
  return [{
    ...part,
    kind: "entry",
    text: shown.label,
    term: shown.term,
    isApplied: entry !== undefined && isApplied(entry, state),
    warning: part.warning === "not synced" ? part.warning : warning,
    before: entry && findOverwritten(row, window, { index, locate })?.label,
  }];
}

function findEntry(log: Log | undefined, index: number): LogEntry | undefined {
  return log?.entries.find((entry) => entry.index === index);
}

/** A trace has only the last entries of a long log, and a state may not tell their indices. */
function isUnknown(
  { history, step }: RowAtStep,
  { plan, column }: LogWindow,
  index: number,
): boolean {
  const log = plan.readLog(history[step]);
  if (log === undefined) return readPart(history[step].fields, column.path) !== undefined;
  const [first] = listParts(Object(readPart(history[step].fields, column.path)));
  return first?.[0] === CUT && index < (log.entries[0]?.index ?? 0);
}

/** Returns the entry that one has replaced in this step. One that a node has applied is not forgotten. */
function findOverwritten(
  row: RowAtStep,
  { plan: { histories, readLog } }: LogWindow,
  { index, locate }: { readonly index: number; readonly locate: Locator },
): LogEntry | undefined {
  const step = findChangeStep(row, locate);
  const [entry, old] = listStepStates({ ...row, step })
    .map((state: NodeView) => findEntry(readLog(state), index));
  if (old === undefined || isSameData(old.value, entry?.value)) return undefined;
  const wasApplied = histories.some((history) => isApplied(old, history[row.step]));
  return step === row.step || wasApplied ? old : undefined;
}
