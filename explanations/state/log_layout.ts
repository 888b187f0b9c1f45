/** Finds the collection that holds a program's log, and the term and command in its items. */
import { CUT, listParts } from "@/engine/world/to_json.ts";
import { isCommand, isRecord } from "./format_briefly.ts";
import {
  isWholeNumber,
  type LogEvidence,
  nameCommand,
  nameEntry,
  NO_COMMAND,
} from "./log_evidence.ts";

export type Path = readonly string[];

export interface LogLayout {
  readonly path: Path;
  /** The way from an item to its term. */
  readonly termPath: Path;
  readonly commandPath: Path;
}

/** An item of the collection. */
export interface Slot {
  /** Its key or position in the trace. */
  readonly key: string;
  /** The number by which the program finds it. A `Map` is a list of pairs in the trace. */
  readonly place: number;
  readonly item: unknown;
}

/** Maximum length of the path to the log or to its offset. */
export const DEPTH_MAX = 4;
/** Maximum number of paths that are tried for one purpose. Only a forged link has more. */
export const PATHS_MAX = 100;
/** Maximum number of a collection's items that show its layout. */
const SAMPLE_SIZE_MAX = 200;

/** Returns the layout of the collection that holds the most entries, in all states of all nodes. */
export function findLayout(
  allFields: readonly unknown[],
  evidence: LogEvidence,
): LogLayout | undefined {
  let best: { layout?: LogLayout; count: number } = { count: 0 };
  for (const [path, collections] of groupParts(allFields, DEPTH_MAX, isRecord)) {
    const items = sampleItems(collections);
    const commandPath = findBestPath(items, (part) => weighCommand(part, evidence));
    if (commandPath === undefined) continue;
    const readCommand = (item: unknown) => nameCommand(readPath(item, commandPath));
    const termPath = findBestPath(items, (part, item) => {
      if (!isWholeNumber(part) || !evidence.terms.has(part)) return 0;
      return evidence.entries.has(nameEntry(part, readCommand(item))) ? SAMPLE_SIZE_MAX : 1;
    });
    if (termPath === undefined) continue;
    const layout = { path, termPath, commandPath };
    const names = new Set(items.flatMap((item) => nameItem(item, layout) ?? []));
    const sentCount = [...names].filter((name) => evidence.entries.has(name)).length;
    const count = sentCount * SAMPLE_SIZE_MAX + names.size;
    if (count > best.count) best = { layout, count };
  }
  return best.layout;
}

/** Returns whether the program finds entries by a key, and not by their position in a list. */
export function isKeyed(collection: unknown, { termPath, commandPath }: LogLayout): boolean {
  if (!Array.isArray(collection)) return true;
  const isSecondOfPair = termPath[0] === "1" && commandPath[0] === "1";
  return isSecondOfPair && collection.every((item) => !isRecord(item));
}

/** Lists a collection's items by ascending place, without the mark of those that are cut. */
export function listSlots(collection: object, layout: LogLayout): Slot[] {
  const hasPairs = Array.isArray(collection) && isKeyed(collection, layout);
  return listParts<unknown>(collection)
    .map(([key, item]) => ({ key, item, place: hasPairs ? readPath(item, ["0"]) : Number(key) }))
    .filter((slot): slot is Slot => slot.key !== CUT && isWholeNumber(slot.place))
    .sort((one, other) => one.place - other.place);
}

/** Returns undefined for a placeholder of term 0, and for an entry that the trace has abridged. */
export function nameItem(item: unknown, { termPath, commandPath }: LogLayout): string | undefined {
  const term = readPath(item, termPath);
  if (!isWholeNumber(term) || term <= 0 || readPath(item, [CUT]) !== undefined) return undefined;
  const command = nameCommand(readPath(item, commandPath));
  return command.includes(`"${CUT}"`) ? undefined : nameEntry(term, command);
}

/** Returns "…" if the trace has left out a value on the way. */
export function readPath(value: unknown, path: Path): unknown {
  let part = value;
  for (const key of path) {
    if (!isContainer(part)) return part === CUT ? CUT : undefined;
    part = Object.hasOwn(part, key) ? (part as Record<string, unknown>)[key] : undefined;
  }
  return part;
}

export function isContainer(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}

/** Returns each path into some values, short ones first, with the different parts that it leads to. */
export function groupParts(
  values: Iterable<unknown>,
  depth: number,
  isOpened: (value: unknown) => boolean,
): [Path, Set<unknown>][] {
  const groups: [Path, Set<unknown>][] = [[[], new Set(values)]];
  for (const [path, containers] of groups) {
    if (path.length === depth) break;
    const partsByKey = new Map<string, Set<unknown>>();
    for (const container of containers) {
      for (const [key, part] of isOpened(container) ? Object.entries(container!) : []) {
        // Numbers are the keys of a collection, unless they are the first few, as in a tuple.
        if (!partsByKey.has(key) && groups.length < PATHS_MAX && !(Number(key) > DEPTH_MAX)) {
          groups.push([[...path, key], partsByKey.set(key, new Set()).get(key)!]);
        }
        partsByKey.get(key)?.add(part);
      }
    }
  }
  return groups.slice(1);
}

function sampleItems(collections: ReadonlySet<unknown>): unknown[] {
  const items = new Set<unknown>();
  for (const collection of collections) {
    for (const [key, item] of isContainer(collection) ? listParts(collection) : []) {
      if (isContainer(item) && /^\d+$/.test(key)) items.add(item);
      if (items.size === SAMPLE_SIZE_MAX) return [...items];
    }
  }
  return [...items];
}

/** Returns the path into the items whose parts weigh the most. An item may be a pair with an entry. */
function findBestPath(
  items: readonly unknown[],
  weigh: (part: unknown, item: unknown) => number,
): Path | undefined {
  let best: { path?: Path; weight: number } = { weight: 0 };
  for (const [path] of groupParts(items, 2, (value) => isContainer(value) && !isCommand(value))) {
    if (path.length > 1 && path[0] !== "1") continue;
    const weight = items.reduce<number>((sum, item) => sum + weigh(readPath(item, path), item), 0);
    if (weight > best.weight) best = { path, weight };
  }
  return best.path;
}

/** Any part may be null, so that counts only if no part is a command. */
function weighCommand(part: unknown, { commands }: LogEvidence): number {
  const name = nameCommand(part);
  if (part === undefined || !commands.has(name)) return 0;
  return name === NO_COMMAND ? 1 : SAMPLE_SIZE_MAX;
}
