/** Chooses the rows and columns of a run's board. They are the same at every step. */
import type { Trace } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import type { NodeView, RecordedRun } from "../state/cluster_state.ts";
import { findLog, type Log } from "../state/find_log.ts";
import { formatBriefly } from "../state/format_briefly.ts";
import { listProgramHistories, type ProgramHistory } from "../state/program_history.ts";
import { type Copy, DISK_ONLY, listCopies, mirrorDisk } from "./mirror_disk.ts";
import { isContainer, isSameData, type Path, readPart } from "./parts.ts";
import { type Column, splitFields } from "./split_fields.ts";

export interface BoardPlan {
  readonly trace: Trace;
  readonly histories: readonly ProgramHistory[];
  readonly groups: readonly NodeGroup[];
  /** Returns undefined if the program has no log, or this state does not tell its indices. */
  readLog(state: NodeView): Log | undefined;
}

/** Nodes that start with the same fields. */
export interface NodeGroup {
  readonly rows: readonly PlannedRow[];
  /** The columns that change during the run. */
  readonly columns: readonly Column[];
  /** The plain fields that all of these nodes keep at one value. In a stall, one may be the bug. */
  readonly constants: readonly { readonly name: string; readonly text: string }[];
  readonly copies: readonly Copy[];
}

export interface PlannedRow {
  readonly history: ProgramHistory;
  /** Set for a disk: the history of its node. */
  readonly memory?: ProgramHistory;
}

export function planBoard(run: RecordedRun): BoardPlan {
  const { trace } = run;
  const histories = listProgramHistories(run);
  const logField = findLog(trace, histories);
  const logs = new Map<NodeView, Log | undefined>();
  const groups = Map.groupBy(histories, ([{ fields }]) => Object.keys(fields).sort().join());
  return {
    trace,
    histories,
    groups: [...groups.values()].map((group) => planGroup(group, trace, logField?.path)),
    readLog(state) {
      if (!logs.has(state)) logs.set(state, logField?.read(state));
      return logs.get(state);
    },
  };
}

function planGroup(
  histories: readonly ProgramHistory[],
  { nodes }: Trace,
  logPath: Path | undefined,
): NodeGroup {
  const states = listStates(histories);
  const hasPeerRows = logPath !== undefined && histories.length === nodes.length &&
    nodes.length > 1;
  const all = splitFields(states.map(({ fields }) => fields), { nodes, logPath, hasPeerRows });
  const changing = all.filter(({ kind, path, map }) =>
    kind === "log" || histories.some((history) => everChanges(history, map ?? path))
  );
  const copies = listCopies(histories);
  const rows = histories.flatMap((history): PlannedRow[] =>
    needsDiskRow(history, copies)
      ? [{ history }, { history: mirrorDisk(history, copies), memory: history }]
      : [{ history }]
  );
  const hasDiskOnly = rows.length > histories.length && copies.some(isDiskOnly);
  const hasTimers = states.some(({ timers }) => timers.size > 0);
  return {
    rows,
    columns: [
      ...mergeEqualColumns(changing, states, copies),
      ...hasDiskOnly ? [{ kind: "items", path: [DISK_ONLY] } as const] : [],
      ...hasTimers ? [{ kind: "timers", path: ["timers"] } as const] : [],
    ],
    constants: listConstants(all.filter((column) => !changing.includes(column)), states),
    copies,
  };
}

/** Returns the different states of some nodes. */
export function listStates(histories: readonly ProgramHistory[]): NodeView[] {
  return [...new Set(histories.flat())];
}

export function isDiskOnly({ field }: Copy): boolean {
  return field[0] === DISK_ONLY;
}

function everChanges(history: ProgramHistory, path: Path): boolean {
  const first = readPart(history[0].fields, path);
  return history.some(({ fields }) => !isSameData(readPart(fields, path), first));
}

/** The disk matters if the node crashes, or if it has state that no field shows. */
function needsDiskRow(history: ProgramHistory, copies: readonly Copy[]): boolean {
  if (copies.length === 0) return false;
  return history.some(({ isRunning }) => !isRunning) ||
    (copies.every(isDiskOnly) && history.some(({ disk }) => disk.size > 0));
}

function mergeEqualColumns(
  columns: readonly Column[],
  states: readonly NodeView[],
  copies: readonly Copy[],
): Column[] {
  const canMerge = ({ kind, path }: Column) =>
    kind === "value" && path.length === 1 && !copies.some(({ field }) => field[0] === path[0]);
  const merged: Column[] = [];
  for (const column of columns) {
    const isEqual = (other: Column) =>
      canMerge(other) && other.alias === undefined &&
      states.every(({ fields }) => isSameData(fields[other.path[0]], fields[column.path[0]]));
    const place = canMerge(column) ? merged.findIndex(isEqual) : -1;
    if (place < 0) merged.push(column);
    else merged[place] = { ...merged[place], alias: column.path[0] };
  }
  return merged;
}

/** Numbers come first. A list that is filled from the start, such as the peers, is no news. */
function listConstants(
  columns: readonly Column[],
  states: readonly NodeView[],
): NodeGroup["constants"] {
  const [first] = states;
  return columns.map(({ path }) => ({ path, value: readPart(first.fields, path) }))
    .filter(({ path, value }) =>
      value !== undefined && value !== first.id &&
      !(isContainer(value) && Object.keys(value).length > 0) &&
      states.every(({ fields }) => isSameData(readPart(fields, path), value))
    )
    .sort((one, other) =>
      Number(typeof other.value === "number") - Number(typeof one.value === "number")
    )
    .map(({ path, value }) => ({
      name: path.join("."),
      text: formatBriefly(value, selectTypes(first.fieldTypes, ...path)),
    }));
}
