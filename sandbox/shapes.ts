import type { DataTypes } from "@/engine/types.ts";
import { isDataTypes } from "@/engine/world/data_types.ts";

/** Validates an untrusted value. Throws a `ShapeError` if it does not have the expected shape. */
export type Reader<Value> = (value: unknown, path: string) => Value;

/** Data of an unexpected shape. The message contains its path, but never the data. */
export class ShapeError extends Error {
  override name = "ShapeError";
}

/** Data of the expected shape that is too long. */
export class TooLongError extends ShapeError {}

function throwShapeError(path: string, expected: string, type = ShapeError): never {
  throw new type(`${path || "it"} is not ${expected}`);
}

export function textReader(lengthMax: number): Reader<string> {
  const expected = `text of at most ${lengthMax} characters`;
  return (value, path) => {
    if (typeof value !== "string") return throwShapeError(path, expected);
    return value.length <= lengthMax ? value : throwShapeError(path, expected, TooLongError);
  };
}

export function numberReader(min: number, max: number): Reader<number> {
  return (value, path) =>
    typeof value === "number" && value >= min && value <= max
      ? value
      : throwShapeError(path, `a number from ${min} to ${max}`);
}

export function integerReader(min: number, max: number): Reader<number> {
  return (value, path) =>
    Number.isInteger(value)
      ? numberReader(min, max)(value, path)
      : throwShapeError(path, `a whole number from ${min} to ${max}`);
}

export function choiceReader<const Value extends string | number | boolean>(
  ...values: readonly Value[]
): Reader<Value> {
  return (value, path) =>
    values.includes(value as Value)
      ? value as Value
      : throwShapeError(path, `one of ${values.join(", ").slice(0, 200)}`);
}

export function listReader<Value>(
  read: Reader<Value>,
  lengthMax: number,
): Reader<readonly Value[]> {
  const expected = `a list of at most ${lengthMax}`;
  return (value, path) => {
    if (!Array.isArray(value)) return throwShapeError(path, expected);
    if (value.length > lengthMax) return throwShapeError(path, expected, TooLongError);
    return value.map((part, index) => read(part, `${path}[${index}]`));
  };
}

export function nullableReader<Value>(read: Reader<Value>): Reader<Value | null> {
  return (value, path) => value === null ? null : read(value, path);
}

/** Reads an object with any keys, whose values all have the same shape. */
export function recordReader<Value>(read: Reader<Value>): Reader<Readonly<Record<string, Value>>> {
  return (value, path) => {
    if (typeof value !== "object" || value === null || Array.isArray(value)) {
      return throwShapeError(path, "an object");
    }
    return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, read(part, path)]));
  };
}

/** A field that may be missing. */
export interface OptionalField<Value> {
  readonly optional: Reader<Value>;
}

export function optionalField<Value>(read: Reader<Value>): OptionalField<Value> {
  return { optional: read };
}

type Fields = Readonly<Record<string, Reader<unknown> | OptionalField<unknown>>>;

/** Type of an object with these fields. */
type ObjectOf<Of extends Fields> =
  & {
    readonly [Key in keyof Of as Of[Key] extends Reader<unknown> ? Key : never]: Of[Key] extends
      Reader<infer Value> ? Value : never;
  }
  & {
    readonly [Key in keyof Of as Of[Key] extends OptionalField<unknown> ? Key : never]?:
      Of[Key] extends OptionalField<infer Value> ? Value : never;
  };

/** Reads an object with these fields, and drops all others. Fields keep their original order. */
export function objectReader<const Of extends Fields>(fields: Of): Reader<ObjectOf<Of>> {
  return (value, path) => {
    if (typeof value !== "object" || value === null || Array.isArray(value)) {
      return throwShapeError(path, "an object");
    }
    const result: Record<string, unknown> = {};
    for (const [name, part] of Object.entries(value)) {
      if (!Object.hasOwn(fields, name)) continue;
      const field = fields[name];
      const reader = typeof field === "function" ? field : field.optional;
      result[name] = reader(part, path === "" ? name : `${path}.${name}`);
    }
    const missing = Object.keys(fields).find((name) =>
      typeof fields[name] === "function" && !Object.hasOwn(result, name)
    );
    if (missing !== undefined) throwShapeError(path, `an object with ${missing}`);
    return result as ObjectOf<Of>;
  };
}

export const readDataTypes: Reader<DataTypes> = (value, path) =>
  isDataTypes(value) ? value : throwShapeError(path, "the types of some data");

/** Accepts any JSON data up to a nesting depth. The length of the JSON text limits its size. */
export function jsonReader(depthMax: number): Reader<unknown> {
  return (value, path) =>
    remainingDepth(value, depthMax) >= 0 ? value : throwShapeError(path, "flat enough");
}

/**
 * Returns how many nesting levels are left below a value, which may have up to `left`. The result
 * is negative if it is nested too deeply.
 */
function remainingDepth(value: unknown, left: number): number {
  if (typeof value !== "object" || value === null || left < 0) return left;
  // Not `Math.max(...)`: a list may have more items than a call can have arguments.
  return Object.values(value).reduce(
    (least, part) => Math.min(least, remainingDepth(part, left - 1)),
    left,
  );
}
