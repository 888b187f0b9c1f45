/** Finds the collection that holds a program's log, and the term and command in its items. */
import { CUT, isContainer, listParts } from "@/engine/world/to_json.ts";
import { isRecord } from "@/lib/is_record.ts";
import { isWholeNumber, type LogEvidence, nameCommand, nameEntry } from "./log_evidence.ts";
import { type Path, readPart } from "./parts.ts";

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
const PATHS_MAX = 200;
const RECORD_KEYS_MAX = 32;
/** Maximum number of a collection's items that show its layout. */
const SAMPLE_SIZE_MAX = 200;
/** Maximum number of an entry's parts that are tried as its term and its command. */
const ENTRY_PARTS_MAX = 6;

/** Returns the layout of the collection that holds the most entries, in all states of all nodes. */
export function findLayout(
  allFields: readonly unknown[],
  evidence: LogEvidence,
): LogLayout | undefined {
  let best: { layout?: LogLayout; score: number } = { score: 0 };
  for (const [path, collections] of groupParts(allFields, DEPTH_MAX, isRecord)) {
    const items = sampleItems(collections);
    for (const layout of listLayouts(path, items)) {
      const score = scoreLayout(layout, items, evidence);
      if (score > best.score) best = { layout, score };
    }
  }
  return best.layout;
}

/** Returns whether the program finds entries by a key, and not by their position in a list. */
export function isKeyed(collection: unknown, { termPath }: LogLayout): boolean {
  return !Array.isArray(collection) || termPath.length > 1;
}

/** Lists a collection's items by ascending place, without the mark of those that are cut. */
export function listSlots(collection: object, layout: LogLayout): Slot[] {
  const hasPairs = Array.isArray(collection) && isKeyed(collection, layout);
  return listParts<unknown>(collection)
    .map(([key, item]) => ({ key, item, place: hasPairs ? readPart(item, ["0"]) : Number(key) }))
    .filter((slot): slot is Slot => slot.key !== CUT && isWholeNumber(slot.place))
    .sort((one, other) => one.place - other.place);
}

/** Returns undefined for a placeholder of term 0, and for an entry that the trace has abridged. */
export function nameItem(item: unknown, { termPath, commandPath }: LogLayout): string | undefined {
  const term = readPart(item, termPath);
  if (!isWholeNumber(term) || term <= 0 || readPart(item, [CUT]) !== undefined) return undefined;
  const command = nameCommand(readPart(item, commandPath));
  return command.includes(`"${CUT}"`) ? undefined : nameEntry(term, command);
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
    const parts = [...groupByKey([...containers].filter(isOpened) as object[])];
    // An object with that many keys is a collection, and has no log or offset in it.
    if (path.length > 0 && parts.length > RECORD_KEYS_MAX) continue;
    for (const [key, values] of parts.slice(0, PATHS_MAX - groups.length)) {
      groups.push([[...path, key], values]);
    }
  }
  return groups.slice(1);
}

function groupByKey(containers: readonly object[]): Map<string, Set<unknown>> {
  const groups = new Map<string, Set<unknown>>();
  for (const container of containers) {
    for (const key of Object.keys(container)) {
      if (!groups.has(key)) groups.set(key, new Set());
      groups.get(key)!.add((container as Record<string, unknown>)[key]);
    }
  }
  return groups;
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

/** A term and a command are parts of one object: the item, or the second half of a pair. */
function listLayouts(path: Path, items: readonly unknown[]): LogLayout[] {
  return [[], ["1"]].flatMap((parent) => {
    const entries = items.map((item) => readPart(item, parent));
    const parts = groupParts(entries, 1, isContainer).slice(0, ENTRY_PARTS_MAX);
    const paths = parts.map(([[key]]) => [...parent, key]);
    return paths.filter((_, place) => [...parts[place][1]].some(isWholeNumber)).flatMap((
      termPath,
    ) =>
      paths.filter((other) => other !== termPath).map((commandPath) => ({
        path,
        termPath,
        commandPath,
      }))
    );
  });
}

/** Counts the different entries in the items. One that is sent outweighs all that only look right. */
function scoreLayout(layout: LogLayout, items: readonly unknown[], evidence: LogEvidence): number {
  const scores = new Map<string, number>();
  for (const item of items) {
    const [term, part] = [readPart(item, layout.termPath), readPart(item, layout.commandPath)];
    if (!isWholeNumber(term) || part === undefined) continue;
    const command = nameCommand(part);
    const name = nameEntry(term, command);
    if (evidence.entries.has(name)) scores.set(name, SAMPLE_SIZE_MAX);
    else if (evidence.commands.has(command) && evidence.terms.has(term)) scores.set(name, 1);
  }
  return [...scores.values()].reduce((sum, score) => sum + score, 0);
}
