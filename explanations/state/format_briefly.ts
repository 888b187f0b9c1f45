/** Formats a program's data for a cell or a short sentence, where every character counts. */
import type { DataTypes } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { CUT, listParts } from "@/engine/world/to_json.ts";
import { isRecord } from "@/lib/is_record.ts";
import { formatData, listShownFields } from "../format_trace_data.ts";

/** Matches a string that cannot be taken for a number, a constant or several values. */
const WORD_PATTERN = /^(?!(?:true|false|null|none|nan|inf)$)\p{L}[\p{L}\d_ .=-]*(?<! )$/iu;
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
  const formatPart = ([key, part]: [string, unknown]) => formatInner(part, selectTypes(types, key));
  if (Array.isArray(value)) {
    const items = parts.map(formatPart).join(", ");
    return types?.kind === "tuple" ? `(${items})` : `[${items}]`;
  }
  const kinds = parts.map(([, part]) => isCommand(part) ? "string" : typeof part);
  const isClear = new Set(kinds).size === kinds.length && kinds.length > 1 &&
    kinds.every((kind) => kind === "string" || kind === "number") &&
    parts.every((part) => !formatPart(part).includes(" "));
  return isClear
    ? parts.map(formatPart).join(" ")
    : parts.map((part) => `${part[0]}: ${formatPart(part)}`).join(", ");
}

/** A part of a collection. */
export interface FormattedItem {
  /** Its key or index in the trace. */
  readonly key: string;
  readonly item: unknown;
  /** True for an entry of a map whose keys are no strings, which a trace has as a pair. */
  readonly isPair: boolean;
  /** With its key, in a map. */
  readonly text: string;
}

export function formatItems(collection: object, types?: DataTypes): FormattedItem[] {
  const parts = listParts<unknown>(collection).filter(([key]) => key !== CUT);
  const keys = parts.map(([, item]) => Array.isArray(item) && item.length === 2 ? item[0] : {});
  const isPair = Array.isArray(collection) && (types === undefined || types.kind === "dict") &&
    new Set(keys).size === keys.length && !keys.some(isRecord);
  return parts.map(([key, item]) => {
    const format = (value: unknown, ...path: string[]) =>
      formatInner(value, selectTypes(types, key, ...path));
    const text = isPair
      ? (item as unknown[]).map((half, place) => format(half, String(place))).join(": ")
      : Array.isArray(collection)
      ? formatBriefly(item, selectTypes(types, key))
      : `${key}: ${format(item)}`;
    return { key, item, isPair, text };
  });
}

/** A record inside another value needs its braces. */
export function formatInner(value: unknown, types: DataTypes | undefined): string {
  const text = formatBriefly(value, types);
  const content = isCommand(value) ? value.body : value;
  return isRecord(content) && listShownFields(content).length > 0 ? `{${text}}` : text;
}

/** Returns whether a value has the shape of the engine's `Command`. */
export function isCommand(value: unknown): value is { readonly body: unknown } {
  return isRecord(value) && Object.keys(value).sort().join() === "body,client,id";
}
