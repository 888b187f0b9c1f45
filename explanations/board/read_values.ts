/** Reads the values of one row at one step, with what that step has changed. */
import { selectTypes } from "@/engine/world/data_types.ts";
import { countParts, CUT, isContainer, isSameData } from "@/engine/world/to_json.ts";
import { formatDataBriefly } from "../format_trace_data.ts";
import type { NodeView } from "../state/cluster_state.ts";
import { formatBriefly, formatItems } from "../state/format_briefly.ts";
import { matchItem } from "../state/match_item.ts";
import type { BoardValue, Cell, Origin } from "./board.ts";
import { measureItem, measureNode, SIZES } from "./fit_board.ts";
import { type Copy, DISK_ONLY } from "./mirror_disk.ts";
import { type Path, readPart, startsWith } from "../state/parts.ts";
import type { PlannedRow } from "./plan_board.ts";

export interface RowAtStep extends PlannedRow {
  readonly step: number;
  readonly copies: readonly Copy[];
  readonly lineCount: number;
}

/** Returns where a value is in a state. An item of a list moves when others are removed. */
export type Locator = (state: NodeView) => Path | undefined;

/** Maximum length of a value in a tooltip. */
const TITLE_CHARS_MAX = 400;

/** Reads a field, or a part of one. */
export function readValue(row: RowAtStep, path: Path): BoardValue {
  const [state, earlier] = listStepStates(row);
  const [value, old] = [state, earlier].map(({ fields }) => readPart(fields, path));
  const format = ({ fields, fieldTypes }: NodeView) =>
    formatBriefly(readPart(fields, path), selectTypes(fieldTypes, ...path));
  const isChanged = isChange(old, value);
  if (value === undefined && !isChanged) {
    return { kind: "absent", text: "", title: path.join("."), warning: findWarning(row, path) };
  }
  const common = describePart(row, () => path);
  if (value === undefined) return { ...common, kind: "plain", text: format(earlier) };
  const before = isChanged && old !== undefined ? format(earlier) : undefined;
  return { ...common, kind: "plain", text: format(state), before };
}

/** Reads as many of a collection's items as fit: those that this step has changed, then the last. */
export function readItems(row: RowAtStep, path: Path, { kind, widthPx }: {
  readonly kind: "item" | "node";
  readonly widthPx: number;
}): Cell {
  const [state, earlier] = listStepStates(row);
  const container = readPart(state.fields, path);
  const [current, removed] = [state, earlier].map((owner) =>
    listItems(owner, path).map(({ locate, text }): BoardValue => ({
      ...describePart(row, locate),
      kind,
      text,
    }))
  );
  const all = [...removed.filter(({ change }) => change === "removed"), ...current];
  if (all.length === 0) return { values: [readValue(row, path)] };
  const values = selectFitting(all, widthPx, row.lineCount);
  const shownCount = values.filter(({ change }) => change !== "removed").length;
  return { values, moreCount: isContainer(container) ? countParts(container) - shownCount : 0 };
}

function listItems(state: NodeView, path: Path): { locate: Locator; text: string }[] {
  const container = readPart(state.fields, path);
  if (!isContainer(container)) return [];
  const parts = formatItems(container, selectTypes(state.fieldTypes, ...path));
  return parts.map(({ key, isPair, text }) => {
    const identify = (item: unknown): unknown => isPair ? readPart(item, ["0"]) : item;
    const locate: Locator = ({ fields }) => {
      const match = matchItem(key, container, readPart(fields, path), identify);
      return match === undefined ? undefined : [...path, match];
    };
    return { text, locate };
  });
}

export function readTimers(row: RowAtStep, widthPx: number, nowMs: number): Cell {
  const [{ id: node, timers }, earlier] = listStepStates(row);
  const all = [...timers].map(([name, atMs]): BoardValue => {
    const findOrigin = (): Origin => {
      const states = row.history.slice(0, row.step + 1);
      const step = states.findLastIndex(({ timers }) => timers.get(name) !== atMs) + 1;
      return { node, step, place: "timer", path: [name] };
    };
    return {
      kind: "item",
      text: name,
      title: `timer ${name}: ${describeTimer(atMs, nowMs)}`,
      change: earlier.timers.get(name) === atMs ? undefined : "set",
      findOrigin,
    };
  });
  if (all.length === 0 && !row.memory) {
    return { values: [{ kind: "absent", text: "", title: "No timer is set" }] };
  }
  const values = selectFitting(all, widthPx, row.lineCount);
  return { values, moreCount: all.length - values.length };
}

export function describeTimer(atMs: number, nowMs: number): string {
  const inMs = Math.round(atMs) - Math.round(nowMs);
  return inMs < 0 ? `${-inMs} ms late, as on a busy machine` : `due in ${inMs} ms`;
}

function selectFitting(
  values: readonly BoardValue[],
  widthPx: number,
  lineCount: number,
): readonly BoardValue[] {
  const roomPx = widthPx - SIZES.cell + 1;
  const measure = ({ kind, text }: BoardValue) =>
    (kind === "node" ? measureNode : measureItem)(text);
  if (countLines(values.map(measure), roomPx) <= lineCount) return values;
  const byUrgency = values.toReversed().sort((one, other) => +!one.change - +!other.change);
  const selectFirst = (count: number) => values.filter((value) => byUrgency.indexOf(value) < count);
  const fits = ([first, ...rest]: readonly BoardValue[]) =>
    countLines([SIZES.more + measure(first), ...rest.map(measure)], roomPx) <= lineCount;
  let count = 1;
  while (fits(selectFirst(count + 1))) count++;
  return selectFirst(count);
}

/** An item that is wider than a line is cut. */
function countLines(widths: readonly number[], roomPx: number): number {
  let [lineCount, usedPx] = [0, Infinity];
  for (const widthPx of widths) {
    if (usedPx + widthPx > roomPx) [lineCount, usedPx] = [lineCount + 1, 0];
    usedPx += widthPx;
  }
  return lineCount;
}

/** Returns the state after the step, and the one before it. */
export function listStepStates({ history, step }: RowAtStep): [NodeView, NodeView] {
  return [history[step], history[Math.max(0, step - 1)]];
}

/** Returns what all kinds of values have. The part exists in this step, or in the one before. */
export function describePart(
  row: RowAtStep,
  locate: Locator,
): Pick<BoardValue, "title" | "change" | "warning" | "findOrigin"> {
  const [state, earlier] = listStepStates(row);
  const [value, old] = [state, earlier].map((each) => readLocated(each, locate));
  const owner = value === undefined ? earlier : state;
  const path = locate(owner)!;
  const text = formatDataBriefly(
    value ?? readPart(owner.fields, path),
    selectTypes(owner.fieldTypes, ...path),
    TITLE_CHARS_MAX,
  );
  return {
    title: `${findSavedPath(row, path).join(".")}: ${text}`,
    ...isChange(old, value) && { change: value === undefined ? "removed" : "set" },
    warning: value === undefined ? undefined : findWarning(row, path),
    findOrigin: () => findOrigin(row, locate),
  };
}

function readLocated(state: NodeView, locate: Locator): unknown {
  const path = locate(state);
  return path && readPart(state.fields, path);
}

/** A value that a long trace has left out may or may not have changed. */
function isChange(old: unknown, value: unknown): boolean {
  return old !== CUT && value !== CUT && !isSameData(old, value);
}

/** Returns the step that last changed a part. A restart counts as a change of all fields. */
export function findChangeStep({ history, step }: RowAtStep, locate: Locator): number {
  const value = readLocated(history[step], locate);
  for (let at = step; at > 0; at--) {
    const [state, earlier] = [history[at], history[at - 1]];
    if (state === earlier) continue;
    if (state.isRunning && !earlier.isRunning) return at;
    if (!isSameData(readLocated(earlier, locate), value)) return at;
  }
  return 0;
}

function findOrigin(row: RowAtStep, locate: Locator): Origin {
  const step = findChangeStep(row, locate);
  const [state, earlier] = listStepStates({ ...row, step });
  const path = findSavedPath(row, locate(state) ?? locate(earlier)!);
  return { node: state.id, step, place: row.memory ? "disk" : "field", path };
}

/** Returns where a disk really has a part of its mirror. Any other path stays as it is. */
function findSavedPath({ memory, copies }: RowAtStep, path: Path): Path {
  const copy = memory && copies.find(({ field }) => startsWith(path, field));
  return copy ? [...copy.saved, ...path.slice(copy.field.length)] : path;
}

/** A field that has never been saved needs no warning while it has the value that it starts with. */
function findWarning(row: RowAtStep, path: Path): BoardValue["warning"] {
  const { history, memory, step } = row;
  if (memory === undefined) return undefined;
  const [key] = findSavedPath(row, path);
  if (memory[step].disk.get(key)?.isDurable === false) return "not synced";
  if (path[0] === DISK_ONLY) return undefined;
  const [saved, held, first] = [history[step], memory[step], memory[0]]
    .map(({ fields }) => readPart(fields, path));
  return isChange(saved === undefined ? first : saved, held) ? "differs from memory" : undefined;
}
