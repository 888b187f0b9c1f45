import { ForeignObject, readTypeLabel } from "./foreign.ts";

/** JSON data in a trace. */
export type Json = null | boolean | number | string | readonly Json[] | {
  readonly [key: string]: Json;
};

/** Maximum number of nested objects in a value; deeper ones become "…". */
const DEPTH_MAX = 8;
/** Maximum number of items of a list or fields of an object. */
const PARTS_MAX = 64;
/** Maximum number of characters of a text. */
const TEXT_LENGTH_MAX = 400;

/** Stands for undefined, which JSON does not have. A learner who never wrote null must not see it. */
export const UNDEFINED_TEXT = "undefined";

/** Returns whether to leave out an object. */
type IsHidden = (value: object) => boolean;

/**
 * Converts a value to readable JSON for a trace: Map becomes an object or a list of pairs, Set a
 * list, bigint a number with an n. Values that are too deep or too long are cut and marked. Reads
 * the value's fields, so it must run under the guest's meter.
 */
export function toJson(value: unknown, isHidden: IsHidden = () => false): Json {
  return convert(value, isHidden, 0);
}

/** @deprecated Use `toJson`. */
export const fieldsToJson = toJson;

function convert(value: unknown, isHidden: IsHidden, depth: number): Json {
  switch (typeof value) {
    case "string":
      return shortenText(value);
    case "number":
      return Number.isFinite(value) && !Object.is(value, -0) ? value : describeNumber(value);
    case "boolean":
      return value;
    case "bigint":
      return shortenText(`${value}n`);
    case "undefined":
      return UNDEFINED_TEXT;
    case "object":
      if (value === null) return null;
      if (value instanceof ForeignObject) return convert(value.readFields(), isHidden, depth);
      return depth >= DEPTH_MAX ? "…" : convertObject(value, isHidden, depth + 1);
    default:
      return `(${typeof value})`;
  }
}

function convertObject(value: object, isHidden: IsHidden, depth: number): Json {
  const convertPart = (part: unknown) => convert(part, isHidden, depth);
  if (Array.isArray(value) || value instanceof Uint8Array) return convertList(value, convertPart);
  if (value instanceof Set) return convertList([...value], convertPart);
  if (value instanceof Map) {
    const entries = [...value];
    return entries.every(([key]) => typeof key === "string")
      ? convertFields(entries, convertPart)
      : convertList(entries, convertPart);
  }
  const fields = Object.entries(value).filter(([, part]) =>
    !(typeof part === "object" && part !== null && isHidden(part)) &&
    typeof part !== "function"
  );
  const labeled = readTypeLabel(fields);
  return labeled === undefined ? convertFields(fields, convertPart) : convertPart(labeled.content);
}

function convertList(list: ArrayLike<unknown>, convertPart: (part: unknown) => Json): Json {
  const shown = Array.prototype.slice.call(list, 0, PARTS_MAX).map(convertPart);
  return list.length > PARTS_MAX ? [...shown, `… ${list.length - PARTS_MAX} more`] : shown;
}

function convertFields(
  fields: readonly (readonly [string, unknown])[],
  convertPart: (part: unknown) => Json,
): Json {
  const entries = fields.slice(0, PARTS_MAX).map(([key, part]) =>
    [shortenText(key), convertPart(part)] as const
  );
  if (fields.length > PARTS_MAX) entries.push(["…", `${fields.length - PARTS_MAX} more`]);
  // Unlike an assignment, `fromEntries` treats "__proto__" as an ordinary key.
  return Object.fromEntries(entries);
}

function shortenText(text: string): string {
  // UTF-8 cannot encode a lone surrogate: different platforms would write different bytes.
  const wellFormed = text.toWellFormed();
  return wellFormed.length > TEXT_LENGTH_MAX
    ? `${wellFormed.slice(0, TEXT_LENGTH_MAX).toWellFormed()}…`
    : wellFormed;
}

function describeNumber(value: number): string {
  return Object.is(value, -0) ? "-0" : String(value);
}

/** A field that differs between two states, with its path: `log.0.term`. */
export interface Change {
  readonly path: string;
  readonly before: Json;
  readonly after: Json;
  /** True if the field no longer exists. `after` is null then. */
  readonly isRemoved?: true;
}

/** Returns all fields that differ. An added or removed object counts as one change. */
export function changesBetween(before: Json, after: Json): Change[] {
  const changes: Change[] = [];
  collectChanges(before, after, "", changes);
  return changes;
}

function collectChanges(before: Json, after: Json, path: string, changes: Change[]): void {
  if (before === after || changes.length >= PARTS_MAX) return;
  if (
    !isContainer(before) || !isContainer(after) || Array.isArray(before) !== Array.isArray(after)
  ) {
    changes.push({ path, before: before ?? null, after: after ?? null });
    return;
  }
  const keys = new Set([...Object.keys(before), ...Object.keys(after)]);
  for (const key of keys) {
    const innerPath = path === "" ? key : `${path}.${key}`;
    const [old, current] = [fieldOf(before, key), fieldOf(after, key)];
    if (Object.hasOwn(before, key) && Object.hasOwn(after, key)) {
      collectChanges(old, current, innerPath, changes);
    } else if (changes.length < PARTS_MAX) {
      const isRemoved = !Object.hasOwn(after, key);
      changes.push({ path: innerPath, before: old, after: current, ...isRemoved && { isRemoved } });
    }
  }
}

function isContainer(value: Json | undefined): value is Json & object {
  return typeof value === "object" && value !== null;
}

function fieldOf(container: Json & object, key: string): Json {
  return Object.hasOwn(container, key) ? (container as Record<string, Json>)[key] : null;
}
