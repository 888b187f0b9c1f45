import type { DataTypes } from "../types.ts";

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
