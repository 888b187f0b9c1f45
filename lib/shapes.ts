/** Valibot schemas with a size limit, for untrusted data. */
import * as v from "valibot";

/** A schema that takes any value, and returns a `Value`. */
export type Shape<Value = unknown> = v.GenericSchema<unknown, Value>;

export function text(lengthMax: number): Shape<string> {
  return v.pipe(v.string(), v.maxLength(lengthMax));
}

export function number(min: number, max: number): Shape<number> {
  return v.pipe(v.number(), v.minValue(min), v.maxValue(max));
}

export function wholeNumber(max: number, min = 0): Shape<number> {
  return v.pipe(number(min, max), v.integer());
}

export const FINITE_NUMBER: Shape<number> = number(-Number.MAX_VALUE, Number.MAX_VALUE);

export function list<Item>(item: Shape<Item>, lengthMax: number): Shape<Item[]> {
  return v.pipe(v.array(item), v.maxLength(lengthMax));
}

/** Maximum nesting depth of payloads, since all code that displays them is recursive. */
export const DATA_DEPTH_MAX = 250;

/** Any JSON that is flat enough. The length of the JSON text limits its size. */
export const DATA: Shape = v.custom((value) => isFlat(value, DATA_DEPTH_MAX), "is too deep");

/** Returns whether JSON data is nested at most this many levels deep. */
export function isFlat(value: unknown, levelsLeft: number): boolean {
  if (typeof value !== "object" || value === null) return levelsLeft >= 0;
  return levelsLeft >= 0 && Object.values(value).every((part) => isFlat(part, levelsLeft - 1));
}
