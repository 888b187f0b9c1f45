/** Why the simulator copied all that you sent or saved: networks and disks only take bytes. */
import type { Buffer } from "node:buffer";
import { deserialize, serialize } from "node:v8";

/** Turns a value into bytes. Unlike JSON, V8's format keeps Maps, Sets, bigints and undefined. */
export function encode(value: unknown): Buffer {
  return serialize(toPlainData(value));
}

export function decode(bytes: Buffer): unknown {
  return deserialize(bytes);
}

/** Copies a value. As in the simulator, an instance becomes its `toJSON()` or its fields. */
export function toPlainData(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return Array.from(value, toPlainData);
  if (value instanceof Set) return new Set(Array.from(value, toPlainData));
  if (value instanceof Map) {
    return new Map(Array.from(value, ([key, part]) => [toPlainData(key), toPlainData(part)]));
  }
  if ("toJSON" in value && typeof value.toJSON === "function") return toPlainData(value.toJSON());
  const fields: Record<string, unknown> = { ...value };
  for (const key in fields) fields[key] = toPlainData(fields[key]);
  return fields;
}
