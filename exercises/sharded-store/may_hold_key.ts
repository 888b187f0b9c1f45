import type { Guest } from "@/engine/mod.ts";

/** Maximum number of values to look at. */
const VALUES_MAX = 20_000;
/** Python's runtime shows an object that it cannot look into as "(generator)". */
const OPAQUE_VALUE = /^\(\w+\)$/;

export interface KeySearch {
  readonly guest: Guest;
  readonly key: string;
  /** Ids of commands without an answer. One that waits in a queue names the key, but has no data. */
  readonly openIds: ReadonlySet<unknown>;
}

/**
 * Returns false only if a key occurs nowhere in an object of the program, in any layout. Anything
 * that could hide it, such as a closure, counts as having it. Call it with `callGuest`.
 */
export function mayHoldKey(root: unknown, { guest, key, openIds }: KeySearch): boolean {
  const seen = new Set([root]);
  for (const value of seen) {
    if (typeof value === "string" && (value.includes(key) || OPAQUE_VALUE.test(value))) return true;
    if (typeof value === "number" && String(value) === key) return true;
    if (typeof value === "function" || value instanceof WeakMap) return true;
    if (typeof value !== "object" || value === null) continue;
    const isContext = "append" in value && "peers" in value;
    if (isContext || ("id" in value && openIds.has(value.id))) continue;
    if (seen.size > VALUES_MAX || Symbol.iterator in value && !isCollection(value)) return true;
    for (const part of listParts(value)) seen.add(part);
    for (const part of guest.readPrivateFields?.(value) ?? []) seen.add(part);
    for (const part of guest.readVariables?.(value) ?? []) {
      if (typeof part !== "function" || !guest.readFunction?.(part).isOutermost) seen.add(part);
    }
  }
  return false;
}

function isCollection(value: object): value is Iterable<unknown> {
  return Array.isArray(value) || value instanceof Map || value instanceof Set;
}

function listParts(value: object): unknown[] {
  return isCollection(value) ? [...value] : Object.entries(value).flat();
}
