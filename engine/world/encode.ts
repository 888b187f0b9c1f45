import type { Data } from "../types.ts";
import { hashText } from "./hash_text.ts";

/**
 * Serializes a value so that two values get the same text exactly if no program can distinguish
 * them: types, the order of keys, entries and elements, -0 and NaN all count. Exhaustive search
 * uses it to compare states. Equal texts must therefore mean equal futures, so Map and Set keep
 * their order here. Expects output of `copyData`.
 */
export function encode(value: Data): string {
  switch (typeof value) {
    case "string":
      return JSON.stringify(value);
    case "number":
      return Object.is(value, -0) ? "-0" : String(value);
    case "bigint":
      return `${value}n`;
    case "object":
      return value === null ? "null" : encodeObject(value);
    default:
      return String(value);
  }
}

function encodeObject(value: object): string {
  if (Array.isArray(value)) return `[${value.map(encode).join()}]`;
  if (value instanceof Map) {
    return `M{${[...value].map(([key, part]) => `${encode(key)}:${encode(part)}`).join()}}`;
  }
  if (value instanceof Set) return `S{${[...value].map(encode).join()}}`;
  let text = "{";
  for (const key of Object.keys(value)) {
    text += `${JSON.stringify(key)}:${encode((value as Record<string, Data>)[key])},`;
  }
  return text + "}";
}

/** Returns a 32-bit hash of a value, to find a message again after its ordinal has changed. */
export function digest(value: Data): number {
  return hashText(encode(value));
}
