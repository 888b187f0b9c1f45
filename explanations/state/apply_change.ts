/** Rebuilds a node's fields from the changes in a trace: the inverse of `changesBetween`. */
import type { TraceEvent } from "@/engine/types.ts";
import { CUT, listKeys, listParts, readCutCount } from "@/engine/world/to_json.ts";
import { readPart } from "./parts.ts";

type Change = TraceEvent["changes"][number];

/** Maximum number of items of a list. Only a forged link has more. */
const ITEMS_MAX = 1_000;

/** Returns a copy of some fields with one change. */
export function applyChange(fields: unknown, change: Change): unknown {
  return changePart(fields, listKeys(change), change);
}

/**
 * An abridged trace sets a part to "…", and leaves out its changes up to the last one. Until then, a
 * change inside or around that part may already be outdated in the next step.
 */
export class OmittedParts {
  readonly #omissions = new Map<string, Change>();

  /** Takes a node's fields after each of its steps, and returns them without the omitted parts. */
  hide(fields: unknown, changes: readonly Change[]): unknown {
    if (changes.length === 0) return fields;
    for (const change of changes) {
      if (change.after === CUT) this.#omissions.set(change.path, change);
      else this.#omissions.delete(change.path);
    }
    return [...this.#omissions.values()].reduce((known, omission) => {
      const part = readPart(known, listKeys(omission));
      return part === undefined || part === CUT ? known : applyChange(known, omission);
    }, fields);
  }
}

/** Returns undefined for a part that is removed. */
function changePart(container: unknown, keys: readonly string[], change: Change): unknown {
  if (keys.length === 0) return change.isRemoved ? undefined : change.after;
  const [key, ...innerKeys] = keys;
  const isKnown = typeof container === "object" && container !== null;
  // Without a node's first state, only the key tells a list from an object.
  const isList = isKnown ? Array.isArray(container) : /^\d+$/.test(key);
  const parts = new Map<string, unknown>(isKnown ? listParts(container) : []);
  if (!isKnown && !isList) parts.set(CUT, CUT);
  const part = changePart(parts.get(key), innerKeys, change);
  const isOldRemoval = isList && part === null && change.keys === undefined;
  if (part === undefined) parts.delete(key);
  else parts.set(key, part);
  if (!isList) return Object.fromEntries(parts);
  const list = toList(parts, part === undefined ? Number(key) : Infinity);
  // The oldest traces record a truncated list as a null for each item.
  return isOldRemoval
    ? list.slice(0, list.findLastIndex((item) => item !== null && item !== CUT) + 1)
    : list;
}

/** Returns the items before the index `end`, with a mark for each that is unknown. */
function toList(parts: ReadonlyMap<string, unknown>, end: number): unknown[] {
  const first = readCutCount(parts.get(CUT));
  const last = Math.max(-1, ...[...parts.keys()].map(Number).filter((index) => index < end));
  const length = Math.min(last + 1 - first, ITEMS_MAX);
  const items = Array.from({ length }, (_, place) => String(first + place))
    .map((index) => parts.has(index) ? parts.get(index) : CUT);
  return first > 0 ? [parts.get(CUT), ...items] : items;
}
