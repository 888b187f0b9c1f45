import type { DataTypes } from "../types.ts";

/** Maximum nesting of types. The data of a trace is less deep: see `toJson`. */
const DEPTH_MAX = 40;

/** Returns the types of a part of some data, by its path. Data without types has none in its parts. */
export function selectTypes(
  types: DataTypes | undefined,
  ...path: readonly string[]
): DataTypes | undefined {
  return types && path.reduce<DataTypes>(
    ({ items = {}, parts = {} }, key) => Object.hasOwn(parts, key) ? parts[key] : items,
    types,
  );
}

/** Checks types that come from a link or from a child process. */
export function isDataTypes(value: unknown, depth = 0): value is DataTypes {
  if (typeof value !== "object" || value === null || depth > DEPTH_MAX) return false;
  const { kind = "", name = "", constants = [], keys, items, parts = {} } = Object(value);
  return Array.isArray(constants) && typeof parts === "object" && parts !== null &&
    [kind, name, ...constants].every((text) => typeof text === "string") &&
    [keys, items, ...Object.values(parts)]
      .every((part) => part === undefined || isDataTypes(part, depth + 1));
}
