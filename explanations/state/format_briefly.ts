/** Formats a program's data for a cell or a short sentence, where every character counts. */
import type { DataTypes } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { formatData, listShownFields } from "../format_trace_data.ts";

/** Matches a string that cannot be taken for a number, a constant or several values. */
const WORD_PATTERN = /^(?!(?:true|false|null|none|nan|inf)$)\p{L}[\p{L}\d_ .-]*(?<! )$/iu;
const DECIMALS_MAX = 2;

/**
 * Leaves out what a reader can do without: a word's quotes, an enum's class, the envelope of a client's
 * command, and the names in a record whose values cannot be mixed up.
 */
export function formatBriefly(value: unknown, types?: DataTypes): string {
  if (typeof value === "number" && value !== Number(value.toFixed(DECIMALS_MAX))) {
    return `≈${Number(value.toFixed(DECIMALS_MAX))}`;
  }
  if (typeof value === "string") {
    const isPlain = value !== "undefined" && types?.kind !== "string" && WORD_PATTERN.test(value);
    return isPlain ? value : formatData(value, types);
  }
  if (typeof value !== "object" || value === null) return formatData(value, types);
  if (isCommand(value)) return formatBriefly(value.body, selectTypes(types, "body"));
  const parts = listShownFields(value);
  if (parts.length === 0) return formatData(value, types);
  const formatPart = ([key, part]: [string, unknown]): string => {
    const text = formatBriefly(part, selectTypes(types, key));
    return isRecord(part) && !isCommand(part) && text !== "{}" ? `{${text}}` : text;
  };
  if (Array.isArray(value)) {
    const items = parts.map(formatPart).join(", ");
    return types?.kind === "tuple" ? `(${items})` : `[${items}]`;
  }
  const kinds = parts.map(([, part]) => isCommand(part) ? "string" : typeof part);
  const isClear = new Set(kinds).size === kinds.length && kinds.length > 1 &&
    kinds.every((kind) => kind === "string" || kind === "number");
  return isClear
    ? parts.map(formatPart).join(" ")
    : parts.map((part) => `${part[0]}: ${formatPart(part)}`).join(", ");
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Returns whether a value has the shape of the engine's `Command`. */
export function isCommand(value: unknown): value is { readonly body: unknown } {
  return isRecord(value) && Object.keys(value).sort().join() === "body,client,id";
}
