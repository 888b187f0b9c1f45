/** Fills the tables of a board with the values of one step. */
import { isContainer, isSameData } from "@/engine/world/to_json.ts";
import type { ProgramHistory } from "../state/program_history.ts";
import type { Board, BoardTable, Cell, Header, Row } from "./board.ts";
import { type BoardLayout, type FittedColumn, type GroupLayout, nameColumn } from "./fit_board.ts";
import { DISK_ONLY } from "./mirror_disk.ts";
import { readPart, startsWith } from "../state/parts.ts";
import type { BoardPlan } from "./plan_board.ts";
import { listLogHeaders, openLogWindow, readLogCells } from "./read_log_cells.ts";
import {
  findChangeStep,
  listStepStates,
  readItems,
  readTimers,
  readValue,
  type RowAtStep,
} from "./read_values.ts";
import type { Column } from "./split_fields.ts";

/** The signs with which the first columns of numbers per node point at the logs. */
const MARKS = ["▲", "●"];

const EMPTY_CELL: Cell = { values: [] };

/** One or more of a table's columns at a step. */
interface FilledColumn {
  readonly headers: readonly Header[];
  /** Returns a cell for each header. */
  read(row: RowAtStep): readonly Cell[];
}

interface TableAtStep {
  readonly plan: BoardPlan;
  readonly group: GroupLayout;
  readonly rows: readonly RowAtStep[];
  readonly step: number;
  /** The node whose numbers per node are shown. */
  readonly owner: RowAtStep | undefined;
}

export function fillBoard({ plan, groups }: BoardLayout, step: number): Board {
  const tables = groups.map((group): TableAtStep => {
    const rows = group.rows.map((row) => ({
      ...row,
      step,
      copies: group.copies,
      lineCount: group.lineCount,
    }));
    return { plan, group, rows, step, owner: findOwner(rows, group.shown) };
  });
  return {
    tables: tables.filter(({ group, rows }) =>
      group.shown.length > 0 || rows.some(({ memory }) => memory)
    )
      .map(fillTable),
    hiddenFields: [...new Set(groups.flatMap(({ hidden }) => hidden.map(({ path }) => path[0])))],
    hasHiddenChange: tables.some(({ group, rows }) =>
      group.hidden.some((column) => rows.some((row) => changesInStep(row, column)))
    ),
  };
}

function changesInStep(row: RowAtStep, { path }: Column): boolean {
  const [value, old] = listStepStates(row).map(({ fields }) => readPart(fields, path));
  return !isSameData(value, old);
}

/** Returns the running node that has changed its numbers per node last. In Raft, that is a leader. */
function findOwner(rows: readonly RowAtStep[], columns: readonly Column[]): RowAtStep | undefined {
  const candidates = rows.filter(({ memory, history, step }) => !memory && history[step].isRunning)
    .flatMap((row) =>
      columns.filter(({ kind, path }) => kind === "peer" && isFilled(row.history, row.step, path))
        .map(({ path }) => ({ row, changeStep: findChangeStep(row, () => path) }))
    );
  return candidates.sort((one, other) => other.changeStep - one.changeStep).at(0)?.row;
}

function isFilled(history: ProgramHistory, step: number, path: Column["path"]): boolean {
  const map = readPart(history[step].fields, path);
  return isContainer(map) && Object.keys(map).length > 0;
}

function fillTable(table: TableAtStep): BoardTable {
  const { group, rows, step } = table;
  const columns = group.shown.map((column) => fillColumn(column, table));
  const readCells = (row: RowAtStep): Cell[] =>
    row.memory && group.isDiskApart
      ? [readItems(row, [DISK_ONLY], { kind: "item", widthPx: group.widthPx })]
      : columns.flatMap((column) => column.read(row));
  return {
    lineCount: group.lineCount,
    headers: columns.flatMap(({ headers }) => headers),
    rows: rows.map((row): Row => {
      const { id: node, name, isRunning, isPaused } = row.history[step];
      const status = isRunning ? "running" : "down";
      const isDisk = row.memory !== undefined;
      return {
        node,
        name,
        isDisk,
        isOneCell: isDisk && group.isDiskApart,
        status: isPaused && !isDisk ? "paused" : status,
        cells: readCells(row),
      };
    }),
  };
}

function fillColumn(column: FittedColumn, table: TableAtStep): FilledColumn {
  const { kind, path, widthPx } = column;
  if (kind === "log") return fillLog(column, table);
  if (kind === "peer") return fillPeerColumn(column, table);
  const nowMs = table.plan.trace.events[table.step - 1]?.timeMs ?? 0;
  const readCell = (row: RowAtStep): Cell => {
    if (kind === "timers") return readTimers(row, widthPx, nowMs);
    if (!hasColumn(row, column)) return EMPTY_CELL;
    if (kind === "value") return { values: [readValue(row, path)] };
    return readItems(row, path, { kind: kind === "nodes" ? "node" : "item", widthPx });
  };
  return {
    headers: [{ ...nameColumn(column), field: path[0], widthPx }],
    read: (row) => [readCell(row)],
  };
}

/** A disk has only the fields that are ever saved. */
function hasColumn({ memory, copies }: RowAtStep, { path }: Column): boolean {
  if (path[0] === DISK_ONLY) return memory !== undefined;
  return memory === undefined || copies.some(({ field }) => startsWith(path, field));
}

function fillPeerColumn(column: FittedColumn, table: TableAtStep): FilledColumn {
  const { owner, step } = table;
  const header = {
    field: column.path[0],
    group: owner ? `${owner.history[step].id}’s` : "",
    name: nameColumn(column).name,
    mark: MARKS[listPeerColumns(table).indexOf(column)],
    widthPx: column.widthPx,
  };
  const read = (row: RowAtStep): Cell[] => {
    const value = owner && !row.memory && readValue(owner, findPeerPath(column, row));
    return [value && value.kind !== "absent" ? { values: [value] } : EMPTY_CELL];
  };
  return { headers: [header], read };
}

function fillLog(column: FittedColumn, table: TableAtStep): FilledColumn {
  const { plan, step, owner } = table;
  const window = openLogWindow(plan, column, step);
  const headers = listLogHeaders(window);
  const listMarks = (row: RowAtStep, index: number | undefined): string =>
    MARKS.filter((_, place) => {
      const peer = listPeerColumns(table).at(place);
      if (!owner || !peer || row.memory || index === undefined) return false;
      return readPart(owner.history[step].fields, findPeerPath(peer, row)) === index;
    }).join("");
  const read = (row: RowAtStep): Cell[] =>
    hasColumn(row, column)
      ? readLogCells(row, window).map((cell, place) => ({
        ...cell,
        marks: listMarks(row, headers[place].index),
      }))
      : headers.map(() => EMPTY_CELL);
  return { headers, read };
}

function listPeerColumns({ group }: TableAtStep): FittedColumn[] {
  return group.shown.filter(({ kind }) => kind === "peer");
}

function findPeerPath({ path, inner = [] }: Column, { history }: RowAtStep): Column["path"] {
  return [...path, history[0].id, ...inner];
}
