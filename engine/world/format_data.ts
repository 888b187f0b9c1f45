import type { Data } from "../types.ts";
import { readTypeLabel } from "./foreign.ts";
import { notation } from "./notation.ts";

/**
 * Formats a value for a sentence, in the language of the program under test. For TypeScript, that is
 * like a browser's console: `Map {"n3": 1}`. Values that a program could distinguish get different
 * texts. Expects output of `copyData`.
 */
export function formatData(value: Data): string {
  if (notation !== undefined) return notation.format(value);
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value !== "object" || value === null) return Object.is(value, -0) ? "-0" : `${value}`;
  if (Array.isArray(value)) return `[${value.map(formatData).join(", ")}]`;
  if (value instanceof Set) return `Set {${[...value].map(formatData).join(", ")}}`;
  if (value instanceof Map) {
    const entries = [...value].map(([key, part]) => `${formatData(key)}: ${formatData(part)}`);
    return `Map {${entries.join(", ")}}`;
  }
  const entries = Object.entries(value);
  const labeled = readTypeLabel(entries);
  if (labeled !== undefined) return formatData(labeled.content as Data);
  const fields = entries.map(([key, part]) => `${formatKey(key)}: ${formatData(part)}`);
  return `{${fields.join(", ")}}`;
}

function formatKey(key: string): string {
  return /^[\p{L}_$][\p{L}\p{N}_$]*$/u.test(key) ? key : JSON.stringify(key);
}
