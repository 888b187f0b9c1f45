/** Compares two states of a program by their shapes. It claims nothing about parts that a trace lacks. */
import { selectTypes } from "@/engine/world/data_types.ts";
import { CUT } from "@/engine/world/to_json.ts";
import { matchItem } from "../state/match_item.ts";
import { readPart } from "../state/parts.ts";
import { TraceValue } from "../trace_value.ts";

/** A field, or a part of one. Its data is undefined while it does not exist or is unknown. */
export interface Place {
  readonly keys: readonly string[];
  readonly before: TraceValue;
  readonly after: TraceValue;
}

export interface Difference extends Place {
  /** A value is only "set" if that destroys nothing: it was empty or unknown, or a number has grown. */
  readonly kind: "set" | "replaced" | "added" | "removed";
  /** The items or keys that are added or removed. */
  readonly items: readonly TraceValue[];
}

type Parts = ReadonlyMap<string, TraceValue>;

export function listDifferences(place: Place): Difference[] {
  const { before, after } = place;
  if (before.equals(after) || after.data === CUT) return [];
  const [oldParts, newParts] = [before, after].map(readKeyedParts);
  if (oldParts && newParts) return compareParts(place, oldParts, newParts);
  const areLists = [before, after].every(({ data }) => Array.isArray(data) && !isCut(data));
  if (areLists) return compareLists(place);
  return [{ ...place, kind: isReplaced(place) ? "replaced" : "set", items: [] }];
}

/** Reads an object, or a map whose keys are no strings, which a trace has as a list of pairs. */
function readKeyedParts(value: TraceValue): Parts | undefined {
  if (value.isRecord) {
    const fields = Object.entries(Object(value.data));
    return new Map(
      fields.map(([key, part]) => [key, new TraceValue(part, selectTypes(value.types, key))]),
    );
  }
  const pairs = value.items().map((item) => item.items());
  const isMap = pairs.every((pair) => pair.length === 2 && typeof pair[0].data === "number");
  if (!Array.isArray(value.data) || !isMap) return undefined;
  const parts = new Map(pairs.map(([key, part]) => [String(key.data), part]));
  return parts.size === pairs.length ? parts : undefined;
}

function compareParts(place: Place, oldParts: Parts, newParts: Parts): Difference[] {
  const keys = [...new Set([...oldParts.keys(), ...newParts.keys()])];
  const [before, after] = [oldParts, newParts].map((parts) => Object.fromEntries(parts));
  const known = keys.filter((key) => key !== CUT && readPart(after, [key]) !== CUT);
  const isCollection = place.keys.length > 0;
  const removed = known.filter((key) =>
    isCollection && matchItem(key, before, after) === undefined
  );
  const isSet = isCollection && areAllMembers(newParts);
  const added = known.filter((key) => isSet && matchItem(key, after, before) === undefined);
  return [
    ...listResizes(place, removed.map(toKey), added.map(toKey)),
    ...known.filter((key) => !removed.includes(key) && !added.includes(key))
      .flatMap((key) => comparePart(place, key, [oldParts.get(key), newParts.get(key)])),
  ];
}

/** Returns whether the keys say more than their values, unlike those of numbers or of a record's fields. */
function areAllMembers(parts: Parts): boolean {
  const values = [...parts.values()];
  return values.every(({ data }) => data === true || Array.isArray(data)) ||
    values.every(({ isRecord, isAbsent }) => isRecord || isAbsent);
}

function compareLists(place: Place): Difference[] {
  const [oldItems, newItems] = [place.before.items(), place.after.items()];
  const [removed, added] = [
    subtract(place.before, place.after),
    subtract(place.after, place.before),
  ];
  const changed = [...oldItems.keys()].filter((index) => !newItems[index]?.equals(oldItems[index]));
  const isInPlace = oldItems.length === newItems.length && changed.length === removed.length;
  return isInPlace
    ? changed.flatMap((index) =>
      comparePart(place, String(index), [oldItems[index], newItems[index]])
    )
    : listResizes(place, removed, added);
}

function comparePart(
  { keys }: Place,
  key: string,
  [before = new TraceValue(undefined), after = new TraceValue(undefined)]:
    (TraceValue | undefined)[],
): Difference[] {
  return listDifferences({ keys: [...keys, key], before, after });
}

function listResizes(place: Place, removed: TraceValue[], added: TraceValue[]): Difference[] {
  const resizes: Difference[] = [
    { ...place, kind: "removed", items: removed },
    { ...place, kind: "added", items: added },
  ];
  return resizes.filter(({ items }) => items.length > 0);
}

function subtract(list: TraceValue, { data: other }: TraceValue): TraceValue[] {
  return list.items().filter((_, index) =>
    matchItem(String(index), Object(list.data), other) === undefined
  );
}

function isReplaced({ before, after }: Place): boolean {
  if (before.isAbsent || !before.data) return false;
  if (after.isAbsent) return before.data !== CUT;
  if (typeof before.data !== "number") return !isCut([before.data, after.data]);
  // A number with a fraction is a time or a random delay.
  return Number.isInteger(before.data) && !(Number(after.data) > before.data);
}

/** Returns whether the trace leaves out a part of some data. */
export function isCut(data: unknown): boolean {
  return JSON.stringify(data).includes(`"${CUT}`);
}

function toKey(key: string): TraceValue {
  return new TraceValue(/^(0|[1-9]\d{0,14})$/.test(key) ? Number(key) : key);
}
