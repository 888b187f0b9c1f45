import type { Data } from "../types.ts";
import { markAsDataLimit } from "./data_limit.ts";
import { mirrors } from "./foreign.ts";

/** Maximum depth of a value. */
export const DATA_DEPTH_MAX = 100;
/** Maximum number of parts of one value. A larger one is probably a mistake. */
export const DATA_PARTS_MAX = 100_000;
/** Copying this many parts takes about as long as one step of a world. */
export const PARTS_PER_STEP = 32;

// Saved before the program runs, so that no subclass of Map or Set can change how its content is
// read.
const forEachOfMap = Map.prototype.forEach;
const forEachOfSet = Set.prototype.forEach;

let partsLeftToCopy = DATA_PARTS_MAX;
let copiedParts = 0;
/** Name of the value being copied, used in error messages. */
let rootName = "";
/**
 * Path from the root to the value that is being copied: object keys, array indices, and markers for
 * entries of a Map or Set. The first `depth` elements belong to the container at that depth. It has
 * no prototype, since a frozen one makes every assignment slow.
 */
const currentPath: Record<number, Place> = Object.setPrototypeOf([], null);
/** The containers along `currentPath`, to tell a cycle from a deep value. */
const currentContainers: object[] = Object.setPrototypeOf([], null);

type Place = string | number | PathMarker;
/** A fixed text, or the key of a Map's value, which is only formatted for an error. */
type PathMarker = { readonly text: string } | { readonly key: Data };
const KEY_OF_MAP: PathMarker = { text: " (one of its keys)" };
const RESULT_OF_TO_JSON: PathMarker = { text: ".toJSON()" };
const ITEM_OF_SET: PathMarker = { text: " (one of its items)" };

/**
 * Copies plain data, so that sender and receiver, memory and disk share nothing. For a message of a
 * few fields, it is about six times as fast as structuredClone. Class instances become plain
 * objects with their own fields, or the result of their `toJSON`. Symbol keys are dropped.
 *
 * @param name the value's name in error messages: `message`, as in `message.vote`.
 * @throws TypeError if the value contains a function, a symbol, a typed array or a cycle,
 * RangeError if it is too large or too deep: see `markAsDataLimit`.
 */
export function copyData(value: Data, name = "the value"): Data {
  if (typeof value === "string" || typeof value === "number") return value;
  const mirror = typeof value === "object" && value !== null ? mirrors.get(value) : undefined;
  if (mirror !== undefined) value = mirror.read();
  rootName = name;
  partsLeftToCopy = DATA_PARTS_MAX;
  try {
    if (typeof value !== "object" || value === null) return copyPrimitive(value, 0);
    const copy = copyObject(value, 0);
    copiedParts += DATA_PARTS_MAX - partsLeftToCopy;
    return copy;
  } catch (error) {
    // Create the error here and not inside the recursion: stack traces are limited to the innermost
    // calls, and must include the program's line.
    if (!(error instanceof NotData)) throw error;
    throw error.isLimit
      ? markAsDataLimit(new RangeError(error.message))
      : new TypeError(error.message);
  }
}

/** Returns the number of parts in all values that have been copied so far. */
export function countCopiedParts(): number {
  return copiedParts;
}

/** Thrown for a value that cannot be copied. `copyData` turns it into an ordinary error. */
class NotData {
  constructor(readonly message: string, readonly isLimit = false) {}
}

/**
 * Returns the value, or throws if it is a function or a symbol. The first `depth` elements of
 * `currentPath` lead to it, for the message.
 */
function copyPrimitive(value: Data, depth: number): Data {
  if (typeof value === "function" || typeof value === "symbol") {
    throw new NotData(`${formatPath(depth)} is a ${typeof value}. ${ALLOWED_DATA_MESSAGE}`);
  }
  return value;
}

const ALLOWED_DATA_MESSAGE =
  "Only data can be sent, saved or applied: numbers, strings, booleans, bigint, " +
  "null, undefined, and arrays, objects, Maps and Sets of these";

const PATH_PARTS_SHOWN_MAX = 6;

/** Formats the path at which copying stopped: `message.votes[2].from`. */
function formatPath(depth: number): string {
  const shown = Array.from({ length: Math.min(depth, PATH_PARTS_SHOWN_MAX) }, (_, index) => {
    const place = currentPath[index];
    if (typeof place === "object") return "text" in place ? place.text : formatLookup(place.key);
    if (typeof place === "number") return `[${place}]`;
    return /^[\p{L}_$][\p{L}\p{N}_$]{0,39}$/u.test(place)
      ? `.${place}`
      : `[${JSON.stringify(place.slice(0, 40))}]`;
  });
  return rootName + shown.join("") + (depth > PATH_PARTS_SHOWN_MAX ? "…" : "");
}

function formatLookup(key: Data): string {
  if (typeof key === "string") return `.get(${JSON.stringify(key.slice(0, 40))})`;
  return `.get(${typeof key === "number" ? key : "…"})`;
}

function copyObject(value: object, depth: number): Data {
  currentContainers[depth] = value;
  if (depth > DATA_DEPTH_MAX || --partsLeftToCopy < 0) throw createSizeError(depth);
  if (Array.isArray(value)) return copyArray(value, depth);
  const prototype = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) {
    return copyInstance(value, depth);
  }
  return copyFields(value, depth);
}

/** A value that contains itself passes one of the limits too, but is a mistake at any size. */
function createSizeError(depth: number): NotData {
  const path = formatPath(depth);
  const isCycle = new Set(Array.from(currentContainers).slice(0, depth + 1)).size <= depth;
  if (isCycle) return new NotData(`${path} refers to itself`);
  const message = depth > DATA_DEPTH_MAX
    ? `${path} is nested deeper than ${DATA_DEPTH_MAX} levels`
    : `${rootName} has more than ${DATA_PARTS_MAX} parts: send or save less at once`;
  return new NotData(message, true);
}

function copyArray(value: readonly Data[], depth: number): Data[] {
  const length = value.length;
  partsLeftToCopy -= length;
  if (partsLeftToCopy < 0) throw createSizeError(depth);
  const copy: Data[] = [];
  for (let index = 0; index < length; index++) {
    const part = value[index];
    // With frozen prototypes, assigning to a new index takes several times as long as `push`.
    copy.push(typeof part === "string" ? part : copyPart(part, depth, index));
  }
  return copy;
}

function copyFields(value: object, depth: number): Data {
  const copy: Record<string, Data> = {};
  // Spreading is slow for large objects, and V8 may compile a `for...in` loop again and again.
  const keys = Object.keys(value);
  for (let index = 0; index < keys.length; index++) {
    const key = keys[index];
    let part = (value as Record<string, Data>)[key];
    // Most fields have one of these types, and a call for each would take longer than the rest.
    if (typeof part !== "string" && typeof part !== "number") part = copyPart(part, depth, key);
    if (key !== "__proto__") copy[key] = part;
    else defineField(copy, key, part);
  }
  return copy;
}

function defineField(target: object, key: string, value: Data): void {
  Object.defineProperty(target, key, {
    value,
    enumerable: true,
    writable: true,
    configurable: true,
  });
}

/**
 * Types whose content is not in their fields, so copying the fields would silently lose it. Each
 * has a description and advice for the error message.
 */
const UNCOPYABLE_TYPES = [
  [ArrayBuffer, "an ArrayBuffer", "make it an array first"],
  [RegExp, "a regular expression", "send its source as a string"],
  [Error, "an Error", "send its message as a string"],
  [WeakMap, "a WeakMap", "take a Map"],
  [WeakSet, "a WeakSet", "take a Set"],
] as const;

function rejectUncopyable(value: object, depth: number): void {
  if (ArrayBuffer.isView(value)) {
    throw new NotData(
      `${formatPath(depth)} is a typed array, which cannot be sent, saved or applied: ` +
        "make it an array first, with Array.from",
    );
  }
  const found = UNCOPYABLE_TYPES.find(([type]) => value instanceof type);
  if (found === undefined) return;
  const [, what, instead] = found;
  throw new NotData(
    `${formatPath(depth)} is ${what}, which cannot be sent, saved or applied: ${instead}`,
  );
}

function copyInstance(value: object, depth: number): Data {
  if (value instanceof Map) {
    const copy = new Map();
    forEachOfMap.call(value, (part, key) => {
      copy.set(copyPart(key, depth, KEY_OF_MAP), copyPart(part, depth, { key }));
    });
    return copy;
  }
  if (value instanceof Set) {
    const copy = new Set();
    forEachOfSet.call(value, (part) => copy.add(copyPart(part, depth, ITEM_OF_SET)));
    return copy;
  }
  rejectUncopyable(value, depth);
  const asJson = (value as { toJSON?: unknown }).toJSON;
  if (typeof asJson === "function") return copyPart(asJson.call(value), depth, RESULT_OF_TO_JSON);
  return copyFields(value, depth);
}

/** Copies the part that a container at this depth has in the given place. */
function copyPart(part: Data, depth: number, place: Place): Data {
  const isObject = typeof part === "object" && part !== null;
  if (!isObject && typeof part !== "function" && typeof part !== "symbol") return part;
  currentPath[depth] = place;
  return isObject ? copyObject(part, depth + 1) : copyPrimitive(part, depth + 1);
}
