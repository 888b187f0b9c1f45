/** Divides a program's fields into columns, by the shapes of all values that they have in a run. */
import type { NodeId } from "@/engine/types.ts";
import {
  CUT,
  isContainer,
  isSameData,
  PARTS_MAX,
  readCutCount,
  UNDEFINED_TEXT,
} from "@/engine/world/to_json.ts";
import { isRecord } from "@/lib/is_record.ts";
import { formatBriefly, isCommand } from "../state/format_briefly.ts";
import { listAllKeys, type Path, readPart, startsWith } from "../state/parts.ts";

export interface Column {
  /**
   * - "nodes" is a list of node ids, and "items" any other collection.
   * - "peer" is a map with a number for each node. One node's map is shown, in the others' rows.
   */
  readonly kind: "value" | "nodes" | "items" | "peer" | "log" | "timers";
  readonly path: Path;
  /** For "peer": the way from the map's value to the number. */
  readonly inner?: Path;
  /** For a key of a map: the way to the map. Its columns are shown or hidden together. */
  readonly map?: Path;
  /** Another field that always has the same value. */
  readonly alias?: string;
  /** True if it never changes. It is shown only if there is room to spare. */
  readonly isConstant?: boolean;
}

export interface Shapes {
  readonly nodes: readonly NodeId[];
  readonly logPath: Path | undefined;
  /** True if numbers per node can be shown beside those nodes' logs. */
  readonly hasPeerRows: boolean;
}

/** Maximum length of a column's path. */
const DEPTH_MAX = 3;
/** Maximum number of columns that a map gets. With more keys, it is one column of items. */
const MAP_COLUMNS_MAX = 7;
/** Maximum length of a map's value that stays in one piece. */
const SHORT_CHARS_MAX = 14;

/** @param fields the different values of a node's fields, as one object. */
export function splitFields(fields: readonly unknown[], shapes: Shapes): Column[] {
  return splitByKey(fields, [], shapes);
}

function splitByKey(values: readonly unknown[], path: Path, shapes: Shapes): Column[] {
  return listAllKeys(values).slice(0, PARTS_MAX)
    .flatMap((key) => split(listValues(values, key), [...path, key], shapes));
}

function split(values: readonly unknown[], path: Path, shapes: Shapes): Column[] {
  const { logPath } = shapes;
  if (logPath !== undefined && startsWith(logPath, path)) {
    if (path.length === logPath.length) return [{ kind: "log", path }];
    return splitByKey(values, path, shapes);
  }
  const known = values.filter((value) => !isMissing(value));
  const filled = known.filter((value) => !isContainer(value) || Object.keys(value).length > 0);
  if (filled.length === 0 || !filled.every(isContainer) || filled.every(isCommand)) {
    return [{ kind: "value", path }];
  }
  if (filled.every(Array.isArray)) return splitList(known as unknown[][], path, shapes);
  if (!filled.every(isRecord) || path.length >= DEPTH_MAX) return [{ kind: "value", path }];
  const keys = listAllKeys(filled);
  const isByNode = keys.every((key) => isNodeId(key, shapes));
  // A record has all its keys from the start.
  const isMap = isByNode || known.some((value) => Object.keys(value!).length !== keys.length);
  if (!isMap) return splitByKey(filled, path, shapes);
  return (isByNode && splitByPeer(filled, path, shapes)) || splitMap(filled, path, shapes);
}

function splitList(lists: readonly unknown[][], path: Path, shapes: Shapes): Column[] {
  const items = [...new Set(lists.flat())].filter((item) => readCutCount(item) === 0);
  if (items.every((item) => isNodeId(item, shapes))) return [{ kind: "nodes", path }];
  const [{ length }] = lists;
  const isFixed = length <= DEPTH_MAX && lists.every((list) => list.length === length);
  const changes = lists.some((list) => !isSameData(list, lists[0]));
  if (!isFixed || !changes || path.length >= DEPTH_MAX) return [{ kind: "items", path }];
  return items.every(isRecord) ? splitByKey(lists, path, shapes) : [{ kind: "value", path }];
}

/** Returns undefined unless the map has whole numbers, or records of them. */
function splitByPeer(maps: readonly object[], path: Path, shapes: Shapes): Column[] | undefined {
  if (!shapes.hasPeerRows) return undefined;
  const values = [...new Set(maps.flatMap(Object.values))];
  const inners = values.every(isRecord) ? listAllKeys(values).map((key) => [key]) : [[]];
  const hasNumbers = inners.some((inner) =>
    values.some((value) => Number.isInteger(readPart(value, inner)))
  );
  return hasNumbers ? inners.map((inner) => ({ kind: "peer", path, inner })) : undefined;
}

function splitMap(maps: readonly object[], path: Path, shapes: Shapes): Column[] {
  const keys = listAllKeys(maps).sort(new Intl.Collator("en", { numeric: true }).compare);
  if (keys.length > MAP_COLUMNS_MAX) return [{ kind: "items", path }];
  const values = keys.flatMap((key) => listValues(maps, key));
  const isShort = values.every((value) => formatBriefly(value).length <= SHORT_CHARS_MAX);
  const parts = keys.flatMap((key): Column[] =>
    isShort
      ? [{ kind: "value", path: [...path, key] }]
      : split(listValues(maps, key), [...path, key], shapes)
  );
  const isTooWide = parts.length > MAP_COLUMNS_MAX ||
    (keys.length > 2 && parts.some(({ kind }) => kind === "items"));
  if (isTooWide) return [{ kind: "items", path }];
  return parts.map((part) => ({ ...part, map: path }));
}

function listValues(containers: readonly unknown[], key: string): unknown[] {
  return [...new Set(containers.map((container) => readPart(container, [key])))];
}

function isMissing(value: unknown): boolean {
  return value === undefined || value === null || value === UNDEFINED_TEXT || value === CUT;
}

/** A trace lists only the nodes that take part in its story, but a program knows the others too. */
function isNodeId(value: unknown, { nodes }: Shapes): boolean {
  return typeof value === "string" && (nodes.includes(value) || /^n\d+$/.test(value));
}
