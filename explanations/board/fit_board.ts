/** Gives the columns of a board their widths, so that all values of the run fit as well as they can. */
import { isContainer } from "@/engine/world/to_json.ts";
import type { NodeView } from "../state/cluster_state.ts";
import { formatBriefly, formatItems } from "../state/format_briefly.ts";
import { findMention } from "./find_subject.ts";
import { DISK_ONLY } from "./mirror_disk.ts";
import { readPart, startsWith } from "../state/parts.ts";
import { type BoardPlan, isDiskOnly, listStates, type NodeGroup } from "./plan_board.ts";
import type { Column } from "./split_fields.ts";

export interface BoardLayout {
  readonly plan: BoardPlan;
  /** Width of the column with the nodes' names. */
  readonly namesPx: number;
  readonly groups: readonly GroupLayout[];
}

export interface GroupLayout extends NodeGroup {
  readonly shown: readonly FittedColumn[];
  readonly hidden: readonly Column[];
  /** Number of lines in which the items of a cell may stand. */
  readonly lineCount: number;
  /** True if no saved value belongs to a field. A disk then gets the whole width of its row. */
  readonly isDiskApart: boolean;
  /** Width of all columns, and of the room after them. */
  readonly widthPx: number;
}

export interface FittedColumn extends Column {
  readonly widthPx: number;
  /** For a collection: the width that all its items need at most. */
  readonly itemsPx?: number;
  /** For the log: the number of its indices in the run, and the widths that an entry can have. */
  readonly slots?: { readonly count: number; readonly leastPx: number; readonly fullPx: number };
}

/** Sizes in board.css, in pixels. A letter of a header is narrower than a character of a value. */
export const SIZES = { char: 7.25, letter: 5.9, cell: 16, item: 14, node: 17, more: 26, entry: 25 };
/** Number of characters to which a value may be cut, before its column is left out. */
const CHARS_MIN = 10;
/** Number of characters beyond which a cell does not grow. */
const CHARS_MAX = 90;
/** Maximum length of a number that is shown with the one before it: "6→8". */
export const SHORT_NUMBER_MAX = 3;
/** Maximum room that is added to a column which has enough. */
const SPARE_MAX_PX = 20;
/** Number of a log's indices that are shown before any column that the failure is not about. */
const INDICES_MIN = 4;
/** The columns up to this rank are what the failure is about. The log shrinks for them. */
const PEER_INDEX_RANK = -1;
/** Number of lines that a board with few rows may fill with items. */
const LINES_MAX = 3;
/** The least and the greatest number of characters that an entry has room for. */
const LABEL_CHARS = { least: 4, most: 12 };

interface MeasuredColumn extends FittedColumn {
  /** The width that all its values need. `widthPx` is the least that it can do with. */
  readonly fullPx: number;
}

export function fitBoard(plan: BoardPlan, widthPx: number): BoardLayout {
  const nameLength = Math.max(4, ...plan.histories.map(([{ name }]) => name.length + 2));
  const namesPx = Math.round(Math.min(nameLength * SIZES.char + 15, widthPx / 4));
  const groups = plan.groups.map((group) => fitGroup(group, plan, widthPx - namesPx));
  return { plan, namesPx, groups };
}

function fitGroup(group: NodeGroup, plan: BoardPlan, widthPx: number): GroupLayout {
  const isDiskApart = group.copies.every(isDiskOnly);
  const columns = group.columns.filter(({ path }) => !isDiskApart || path[0] !== DISK_ONLY);
  const states = listStates(group.rows.map(({ history }) => history));
  const ranked = columns.map((column) => ({ ...column, rank: rank(column, group, states, plan) }));
  const urgentPx = sum(
    ranked.filter(({ kind, rank }) => kind !== "log" && rank <= PEER_INDEX_RANK).map((column) =>
      measure(column, states, columns).widthPx
    ),
  );
  const measured = ranked.map((column) => ({
    ...column,
    ...column.kind === "log"
      ? measureLog(column, states, plan, widthPx - urgentPx)
      : measure(column, states, columns),
  }));
  const empty = measured.filter((column) =>
    column.rank > PEER_INDEX_RANK && isEmptyAt(plan.subject.steps, column, group)
  );
  // The keys of a map are shown or hidden together.
  const bundles = Map.groupBy(
    measured.filter((column) => !empty.includes(column)).sort((one, other) =>
      one.rank - other.rank
    ),
    ({ map, path, inner }) => `${map ?? path} ${inner}`,
  );
  const chosen = new Set<MeasuredColumn>();
  let roomPx = widthPx;
  for (const bundle of bundles.values()) {
    // Part of a map is better than an empty board.
    for (const part of chosen.size === 0 ? bundle.map((column) => [column]) : [bundle]) {
      const neededPx = sum(part.map((column) => column.widthPx));
      if (neededPx > roomPx) continue;
      roomPx -= neededPx;
      part.forEach((column) => chosen.add(column));
    }
  }
  for (const column of measured.length - empty.length > chosen.size ? [] : empty) {
    if (column.widthPx > roomPx) continue;
    roomPx -= column.widthPx;
    chosen.add(column);
  }
  const shown = widen(measured.filter((column) => chosen.has(column)), roomPx);
  const linesMax = Math.floor(LINES_MAX / plan.groups.flatMap(({ rows }) => rows).length);
  return {
    ...group,
    shown,
    hidden: measured.filter((column) => !chosen.has(column) && !column.isConstant),
    lineCount: Math.max(
      1,
      ...shown.map(({ widthPx, itemsPx = 0 }) =>
        Math.min(linesMax, Math.ceil(itemsPx / (widthPx - SIZES.cell)))
      ),
    ),
    isDiskApart,
    widthPx,
  };
}

/** Returns whether a column has nothing in any row, before and after each of some steps. */
function isEmptyAt(steps: readonly number[], { kind, path }: Column, { rows }: NodeGroup): boolean {
  const states = steps.flatMap((step) =>
    rows.flatMap(({ history }) => history.slice(step - 1, step + 1))
  );
  return kind !== "log" && kind !== "timers" && states.length > 0 && states.every(({ fields }) => {
    const value = readPart(fields, path);
    return value === undefined || (isContainer(value) && Object.keys(value).length === 0);
  });
}

/** Columns with a lower rank get their room first. */
function rank(
  column: Column,
  { copies, rows }: NodeGroup,
  states: readonly NodeView[],
  plan: BoardPlan,
): number {
  const { kind, path, map, isConstant } = column;
  const mention = findMention(column, plan.subject);
  const isSaved = rows.some(({ memory }) => memory) &&
    copies.some((copy) => !isDiskOnly(copy) && startsWith(path, copy.field));
  const isDeep = path.length > 2 || path[0] === DISK_ONLY;
  if (kind === "log") return -3;
  if (mention === "code") return -2;
  if (!plan.subject.isElection && isPeerIndex(column, states, plan)) return PEER_INDEX_RANK;
  if (mention === "word") return 0;
  if (isConstant) return 7;
  if (isSaved && !isDeep) return 1;
  if (kind === "value" && path.length === 1) return 2;
  if (kind === "timers") return 3;
  if (kind === "peer" || isSaved || (map !== undefined && !isDeep)) return 4;
  return isDeep ? 6 : 5;
}

/** Returns whether a column has a number for each peer that points into the log at some step. */
function isPeerIndex(
  { kind, path, inner = [] }: Column,
  states: readonly NodeView[],
  plan: BoardPlan,
): boolean {
  const lastIndex = findLastIndex(states, plan);
  const numbers = states.map(({ fields }) => readPart(fields, path)).flatMap((value) => {
    if (kind === "peer" || Array.isArray(value)) {
      return Object.values(value ?? {}).map((each) => readPart(each, inner));
    }
    return path.some((key) => /^n?\d+$/.test(key)) ? [value] : [];
  }).filter((value) => typeof value === "number");
  const isTime = max(numbers) > 0 && numbers.every((each) => each <= 0 || each > lastIndex + 1);
  return lastIndex > 0 && numbers.length > 0 && !isTime;
}

function findLastIndex(states: readonly NodeView[], { readLog }: BoardPlan): number {
  return max(
    states.map(readLog).map((log) => log?.entries.at(-1)?.index ?? log?.snapshotIndex ?? 0),
  );
}

/** Shares the room that is left: among the columns that cut their values, constants last, then among all. */
function widen(columns: readonly MeasuredColumn[], roomPx: number): FittedColumn[] {
  const [changingPx, constantPx] = [undefined, true].map((wanted) =>
    sum(
      columns.filter(({ isConstant }) => isConstant === wanted).map((each) =>
        each.fullPx - each.widthPx
      ),
    )
  );
  const findShare = (lackingPx: number, leftPx: number) =>
    Math.min(1, Math.max(0, leftPx) / Math.max(1, lackingPx));
  const sparePx = Math.min(
    SPARE_MAX_PX,
    Math.max(0, roomPx - changingPx - constantPx) / columns.length,
  );
  return columns.map(({ fullPx, ...column }) => {
    const share = column.isConstant
      ? findShare(constantPx, roomPx - changingPx)
      : findShare(changingPx, roomPx);
    return {
      ...column,
      widthPx: Math.floor(column.widthPx + share * (fullPx - column.widthPx) + sparePx),
    };
  });
}

function measure(
  column: Column,
  states: readonly NodeView[],
  all: readonly Column[],
): MeasuredColumn {
  const { group, name } = nameColumn(column);
  // The name of a group goes on above its next columns.
  const groupSize = all.filter((other) => nameColumn(other).group === group).length;
  const letters = Math.max(name.length, group.length / (column.alias ? 1 : groupSize));
  // A header has no box around it.
  const headerPx = Math.min(letters, CHARS_MIN * 2) * SIZES.letter - SIZES.letter;
  const contentPx = measureContent(column, states);
  const leastPx = CHARS_MIN * SIZES.char + (column.kind === "items" ? SIZES.item + SIZES.more : 0);
  return {
    ...column,
    ...column.kind === "items" && { itemsPx: contentPx },
    widthPx: Math.max(headerPx, Math.min(contentPx, leastPx)) + SIZES.cell,
    fullPx: Math.max(headerPx, Math.min(contentPx, CHARS_MAX * SIZES.char)) + SIZES.cell,
  };
}

/** Returns the width that a column's longest content needs. */
function measureContent({ kind, path, inner = [] }: Column, states: readonly NodeView[]): number {
  if (kind === "timers") {
    return max(states.map(({ timers }) => sum([...timers.keys()].map(measureItem))));
  }
  const values = [...new Set(states.map(({ fields }) => readPart(fields, path)))];
  const containers = values.filter(isContainer);
  if (kind === "nodes") {
    return max(containers.map((ids) => sum(Object.values(ids).map(measureNode))));
  }
  if (kind === "items") {
    return max(
      containers.map((container) =>
        sum(formatItems(container).map(({ text }) => measureItem(text)))
      ),
    );
  }
  const plain = kind === "peer"
    ? containers.flatMap(Object.values).map((value) => readPart(value, inner))
    : values;
  return max(plain.map(countCharacters)) * SIZES.char;
}

function countCharacters(value: unknown): number {
  const { length } = formatBriefly(value);
  return typeof value === "number" && length <= SHORT_NUMBER_MAX ? 2 * length + 1 : length;
}

function measureLog(
  column: Column,
  states: readonly NodeView[],
  plan: BoardPlan,
  roomPx: number,
): MeasuredColumn {
  const logs = states.flatMap((state) => plan.readLog(state) ?? []);
  const labelLength = max(logs.map(({ entries }) => max(entries.map(({ label }) => label.length))));
  const termLength = max(logs.map(({ entries }) => String(entries.at(-1)?.term ?? 0).length));
  const measureEntry = (charsMax: number) =>
    Math.ceil(SIZES.entry + (Math.min(labelLength + 1, charsMax) + termLength - 1) * SIZES.char);
  // A leader's next index is one beyond its log.
  const slots = {
    count: findLastIndex(states, plan) + 1,
    leastPx: measureEntry(LABEL_CHARS.least),
    fullPx: measureEntry(LABEL_CHARS.most) + SIZES.item,
  };
  const fittingCount = Math.floor((roomPx - SIZES.cell - 2 * SIZES.more) / slots.leastPx);
  const shownCount = Math.max(1, Math.min(INDICES_MIN, fittingCount));
  const leastPx = Math.min(
    slots.count * slots.leastPx,
    shownCount * slots.leastPx + 2 * SIZES.more,
  );
  const fullPx = Math.max(leastPx, Math.min(slots.count * slots.fullPx, CHARS_MAX * SIZES.char));
  return { ...column, slots, widthPx: leastPx + SIZES.cell, fullPx: fullPx + SIZES.cell };
}

export function nameColumn(
  { kind, path, inner = [], alias }: Column,
): { group: string; name: string } {
  if (alias !== undefined) return { group: `${path[0]},`, name: alias };
  if (kind === "peer") return { group: "", name: [...path, ...inner].slice(-2).join(".") };
  return { group: path.slice(0, -1).join("."), name: path.at(-1) || '""' };
}

export function measureItem(text: string): number {
  return text.length * SIZES.char + SIZES.item;
}

/** A node is drawn as its number. */
export function measureNode(id: unknown): number {
  return SIZES.node + Math.max(0, String(id).length - 2) * SIZES.letter;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

function max(numbers: readonly number[]): number {
  return numbers.reduce((most, number) => Math.max(most, number), 0);
}
