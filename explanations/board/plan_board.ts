/** Chooses the rows and columns of a run's board. They are the same at every step. */
import type { Counterexample, Trace } from "@/engine/types.ts";
import { isSameData } from "@/engine/world/to_json.ts";
import type { NodeView } from "../state/cluster_state.ts";
import { findLog, type Log } from "../state/find_log.ts";
import { formatBriefly } from "../state/format_briefly.ts";
import { listProgramHistories, type ProgramHistory } from "../state/program_history.ts";
import { findMention, findSubject, type Subject } from "./find_subject.ts";
import { type Copy, DISK_ONLY, listCopies, mirrorDisk } from "./mirror_disk.ts";
import { type Path, readPart } from "../state/parts.ts";
import { type Column, splitFields } from "./split_fields.ts";

export interface BoardPlan {
  readonly trace: Trace;
  readonly histories: readonly ProgramHistory[];
  readonly groups: readonly NodeGroup[];
  readonly subject: Subject;
  /** Returns undefined if the program has no log, or this state does not tell its indices. */
  readLog(state: NodeView): Log | undefined;
}

/** Nodes that start with the same fields. */
export interface NodeGroup {
  readonly rows: readonly PlannedRow[];
  readonly columns: readonly Column[];
  readonly copies: readonly Copy[];
}

export interface PlannedRow {
  readonly history: ProgramHistory;
  /** Set for a disk: the history of its node. */
  readonly memory?: ProgramHistory;
}

/** Maximum length of the saved values that get a row even if their node never crashes. */
const SAVED_CHARS_MAX = 50;
/** A program with no more columns than this may keep most of its state on the disk. */
const FEW_COLUMNS_MAX = 3;

/** @param help the hint and the rule that the reader sees with the finding. */
export function planBoard(run: Counterexample, help = ""): BoardPlan {
  const { trace } = run;
  const subject = findSubject(run, help);
  const histories = listProgramHistories(run);
  const logField = findLog(trace, histories);
  const byFields = Map.groupBy(histories, ([{ fields }]) => Object.keys(fields).sort().join());
  const groups = [...byFields.values()].map((group) =>
    planGroup(group, run, logField?.path, subject)
  );
  const logs = new Map<NodeView, Log | undefined>();
  const readLog = (state: NodeView): Log | undefined => {
    if (!logs.has(state)) logs.set(state, logField?.read(state));
    return logs.get(state);
  };
  for (const row of groups.flatMap(({ rows }) => rows)) {
    for (const disk of listShiftedDisks(row, readLog)) logs.set(disk, undefined);
  }
  return { trace, histories, groups, subject, readLog };
}

/**
 * A program may save its log and the log's offset apart. In between, the two do not fit, and the entries
 * on the disk would get other indices than they have in memory.
 */
function listShiftedDisks(
  { history, memory }: PlannedRow,
  readLog: BoardPlan["readLog"],
): NodeView[] {
  if (memory === undefined) return [];
  return history.filter((disk, step) => {
    if (step === 0 || disk === history[step - 1]) return false;
    const held = memory.slice(step - 1, step + 1).flatMap((state) => readLog(state)?.entries ?? []);
    const saved = readLog(disk)?.entries ?? [];
    return [saved[0], saved.at(-1)].some((entry) => {
      const equal = held.filter(({ value }) => isSameData(value, entry?.value));
      return equal.length > 0 && equal.every(({ index }) => index !== entry!.index);
    });
  });
}

function planGroup(
  histories: readonly ProgramHistory[],
  { trace: { nodes }, stall }: Counterexample,
  logPath: Path | undefined,
  subject: Subject,
): NodeGroup {
  const states = listStates(histories);
  const hasPeerRows = logPath !== undefined && histories.length > 1;
  const all = splitFields(states.map(({ fields }) => fields), { nodes, logPath, hasPeerRows });
  const changing = all.filter(({ kind, path, map }) =>
    kind === "log" || histories.some((history) => everChanges(history, map ?? path))
  );
  const columns = all.flatMap((column) => {
    if (changing.includes(column)) return column;
    // In a stall, a field that never changes may be the bug.
    const isNeeded = stall || changing.length === 0 || findMention(column, subject) ||
      !isSharedValue(column, states);
    return isNeeded && !isAboutCluster(column, states) ? { ...column, isConstant: true } : [];
  });
  const copies = listCopies(histories);
  const rows = histories.flatMap((history): PlannedRow[] =>
    needsDiskRow(history, copies, changing.length)
      ? [{ history }, { history: mirrorDisk(history, copies), memory: history }]
      : [{ history }]
  );
  const hasDiskOnly = rows.length > histories.length && copies.some(isDiskOnly);
  const hasTimers = states.some(({ timers }) => timers.size > 0);
  return {
    rows,
    columns: [
      ...mergeEqualColumns(columns, states, copies),
      ...hasDiskOnly ? [{ kind: "items", path: [DISK_ONLY] } as const] : [],
      ...hasTimers ? [{ kind: "timers", path: ["timers"] } as const] : [],
    ],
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

/** The disk matters if the node crashes, or if it has state that no field shows and a row can. */
function needsDiskRow(
  history: ProgramHistory,
  copies: readonly Copy[],
  columnCount: number,
): boolean {
  const crashStep = history.findIndex(({ isRunning }) => !isRunning);
  const restarts = crashStep >= 0 &&
    history.findLastIndex(({ isRunning }) => isRunning) > crashStep;
  // An empty disk explains nothing if the exercise's code does the saving.
  if (copies.length === 0) return restarts && history[0].provided === undefined;
  if (crashStep >= 0) return true;
  const saved = [...history.at(-1)!.disk.values()];
  return columnCount <= FEW_COLUMNS_MAX && copies.every(isDiskOnly) && saved.length > 0 &&
    saved.every(({ value }) => formatBriefly(value).length <= SAVED_CHARS_MAX);
}

/** Returns whether a constant only repeats a node's id or its peers, or has no value at all. */
function isAboutCluster({ kind, path }: Column, states: readonly NodeView[]): boolean {
  return kind === "nodes" ||
    states.every(({ id, fields }) => [id, undefined].includes(readPart(fields, path) as string));
}

function isSharedValue({ kind, path }: Column, states: readonly NodeView[]): boolean {
  const [first, ...others] = states.map(({ fields }) => readPart(fields, path));
  return kind === "value" && others.every((value) => isSameData(value, first));
}

function mergeEqualColumns(
  columns: readonly Column[],
  states: readonly NodeView[],
  copies: readonly Copy[],
): Column[] {
  const canMerge = ({ kind, path, isConstant }: Column) =>
    kind === "value" && !isConstant && path.length === 1 &&
    !copies.some(({ field }) => field[0] === path[0]);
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
