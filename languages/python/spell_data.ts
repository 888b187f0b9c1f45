/** Writes data as Python's code. Sentences, traces and figures all get their spelling from here. */
import type { DataTypes } from "@/engine/types.ts";

/** Python's spelling of the values that JavaScript writes differently. */
const CONSTANTS: ReadonlyMap<string, string> = new Map([
  ["null", "None"],
  ["undefined", "None"],
  ["true", "True"],
  ["false", "False"],
  ["NaN", "nan"],
  ["Infinity", "inf"],
  ["-Infinity", "-inf"],
  ["-0", "-0.0"],
]);

/** Spells a number, a boolean, null or undefined, given as JavaScript writes it. */
export function spellConstant(text: string): string {
  return CONSTANTS.get(text) ?? text.replace(/(?<=\d)n$/, "");
}

/** Spells a value that has no parts. */
export function spellPrimitive(value: unknown, { kind, name }: DataTypes): string {
  if (kind === "enum") return `${name}.${value}`;
  if (kind === "code") return String(value);
  const text = typeof value === "string"
    ? JSON.stringify(value)
    : spellConstant(Object.is(value, -0) ? "-0" : String(value));
  if (name === "float") return /^-?\d+$/.test(text) ? `${text}.0` : text;
  return name === undefined ? text : `${name}(${text})`;
}

/** Spells the key of a dict or an attribute of an instance, with the sign that follows it. */
export function spellKey(key: string, { kind, keys = {}, isProvided }: DataTypes): string {
  const name = isProvided ? toSnakeCase(key) : key;
  // Only the engine's name for an attribute can be a keyword.
  if (kind === "instance") return name === "from" ? "from_=" : `${name}=`;
  return `${spellPrimitive(name, keys)}: `;
}

export function toSnakeCase(name: string): string {
  return name.replace(/(?<=[a-z])[A-Z]/g, (first) => `_${first.toLowerCase()}`);
}

/** Joins parts that are spelled already: `1` of a list, `"a": 1` of a dict, or `a=1` of an instance. */
export function spellContainer(parts: readonly string[], { kind, name }: DataTypes): string {
  const content = parts.join(", ");
  if (kind === "instance") return `${name}(${content})`;
  if (parts.length === 0 && name !== undefined) return `${name}()`;
  const text = kind === "tuple"
    ? `(${content}${parts.length === 1 ? "," : ""})`
    : kind === "set" && parts.length === 0
    ? "set()"
    : kind === "set" || kind === "dict"
    ? `{${content}}`
    : `[${content}]`;
  return name === undefined ? text : `${name}(${text})`;
}
