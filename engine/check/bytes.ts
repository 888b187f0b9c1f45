/**
 * Lets the messages and disks of a check hold bytes. The simulator's data has no such type, so a
 * `Uint8Array` travels as a list with a type label.
 */
import type { Data } from "../types.ts";
import { addTypeLabel, readTypeLabel } from "../world/foreign.ts";

const TYPE = "Uint8Array";

/** Replaces each `Uint8Array` in a value with plain data. */
export function packBytes(value: Data): Data {
  return replaceParts(
    value,
    (part) => part instanceof Uint8Array ? addTypeLabel(TYPE, [...part]) : undefined,
  );
}

/** Reverses `packBytes`. */
export function unpackBytes(value: Data): Data {
  return replaceParts(value, (part) => {
    const labeled = Array.isArray(part) ? undefined : readTypeLabel(Object.entries(part));
    return labeled?.type === TYPE ? Uint8Array.from(labeled.content as number[]) : undefined;
  });
}

/** Replaces some objects in a value. Leaves the original alone, and copies only their containers. */
function replaceParts(root: Data, replace: (part: object) => Data): Data {
  const results = new Map<object, Data>();
  const visit = (value: Data): Data => {
    if (typeof value !== "object" || value === null) return value;
    if (!results.has(value)) {
      // This ends a cycle, which `copyData` then refuses.
      results.set(value, value);
      results.set(value, replace(value) ?? mapContainer(value, visit));
    }
    return results.get(value);
  };
  return visit(root);
}

/** Applies a function to the parts of a container. Returns the container if none changes. */
function mapContainer(container: object, map: (part: Data) => Data): object {
  const mapList = (parts: readonly Data[], rebuild: (parts: Data[]) => object): object => {
    const mapped = parts.map((part) => map(part));
    return mapped.every((part, index) => Object.is(part, parts[index]))
      ? container
      : rebuild(mapped);
  };
  if (Array.isArray(container)) return mapList(container, (parts) => parts);
  if (container instanceof Set) return mapList([...container], (parts) => new Set(parts));
  if (container instanceof Map) {
    return mapList([...container], (entries) => new Map(entries as [Data, Data][]));
  }
  if (typeof Reflect.get(container, "toJSON") === "function") return container;
  return mapList(
    Object.entries(container),
    (fields) => Object.fromEntries(fields as [string, Data][]),
  );
}
