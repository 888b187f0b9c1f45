/**
 * Formats the JSON data of a trace for readers: with spaces, and without quotes around names. Only
 * the data of a program in Python comes with `types`, and it is formatted as Python's code.
 */
import { splitMessage } from "@/engine/counterexamples/message_type.ts";
import { escapeConfusingCharacters } from "@/engine/monitors/canonical_text.ts";
import type { DataTypes } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { countParts, listParts } from "@/engine/world/to_json.ts";
import {
  spellConstant,
  spellContainer,
  spellKey,
  spellPrimitive,
} from "@/languages/python/spell_data.ts";

/** Default for the maximum length of data in a description. The trace contains all of it. */
const DATA_CHARS_MAX = 160;
/** Maximum length of a list or object that is never shortened, as JSON. */
const SMALL_CHARS_MAX = 28;
/** Number of levels that a summary of long data keeps at most. */
const SUMMARY_DEPTH_MAX = 3;
/** Maximum number of an object's own fields that a summary always shows. */
const SUMMARY_FIELDS_MAX = 8;

/** How much of a value's lists and objects to show. Its own fields are always shown. */
interface Detail {
  /** Number of levels whose parts are shown. */
  readonly depth: number;
  readonly itemCount: number;
  /** True to show the size of a deeper list or object, in place of "…". */
  readonly showsSizes?: boolean;
}

const FULL_DETAIL: Detail = { depth: Infinity, itemCount: Infinity };
const LESS_DETAIL: readonly Detail[] = [[4, 8], [4, 4], [3, 3], [3, 2], [2, 2], [2, 1], [1, 1]]
  .map(([depth, itemCount]) => ({ depth, itemCount }));

/**
 * Matches the texts that traces contain in place of values that JSON does not have, such as
 * `undefined`: see `engine/world/to_json.ts`.
 */
const NON_JSON_VALUE_PATTERN = /^(undefined|NaN|-?Infinity|-0|-?\d+n)$/;

/** Matches the texts that mark the place at which a trace has cut a value. */
const CUT_PATTERN = /^…( \d+ more)?$/;

export function formatData(data: unknown, types?: DataTypes): string {
  return data === undefined ? "" : formatValue(data, types, FULL_DETAIL);
}

/**
 * Like `formatData`, but shortens long data. It cuts inner lists and objects first, so that a number
 * after a long list is still shown.
 */
export function formatDataBriefly(
  data: unknown,
  types?: DataTypes,
  charsMax = DATA_CHARS_MAX,
): string {
  let text = formatData(data, types);
  for (const detail of LESS_DETAIL) {
    if (text.length > charsMax) text = formatValue(data, types, detail);
  }
  return text.length <= charsMax ? text : `${text.slice(0, charsMax - 1)}…`;
}

/**
 * Like `formatData`, but gives only the sizes of the innermost lists and objects of long data:
 * `{term: 2, log: [12 items]}`. It cuts nothing off, so the result can exceed `charsMax`.
 */
export function summarizeData(
  data: unknown,
  types: DataTypes | undefined,
  charsMax: number,
): string {
  let text = formatData(data, types);
  for (let depth = SUMMARY_DEPTH_MAX; depth >= 0 && text.length > charsMax; depth--) {
    text = formatValue(data, types, { depth, itemCount: Infinity, showsSizes: true });
  }
  return text;
}

/** Returns the name of a message or command as its program writes it: `Put` for the op "put". */
export function nameMessageType(message: unknown, types?: DataTypes): string | undefined {
  const { type, content } = splitMessage(message);
  if (types?.kind !== "instance") return type;
  // One class may serve for all of a program's messages, with a field that tells them apart.
  const ownType = types.constants?.length ? splitMessage(content).type : type;
  return types.hasOwnNames && ownType || types.name;
}

/** Leaves out the brackets around a formatted object, and the name of its class. */
export function unwrapFields(text: string, types?: DataTypes): string {
  return text.replace(types?.kind === "instance" ? /^[^(]*\((.*)\)$/s : /^\{(.*)\}$/s, "$1");
}

/** Returns an object's fields, except the one with which a grader tells its nodes to misbehave. */
export function listShownFields(value: object): [string, unknown][] {
  return listParts(value).filter(([name]) => name !== "isUnlucky");
}

function formatValue(
  value: unknown,
  types: DataTypes | undefined,
  detail: Detail & { readonly level?: number },
): string {
  if (typeof value !== "object" || value === null) return formatPrimitive(value, types);
  const { level = 0 } = detail;
  const isList = Array.isArray(value);
  const fields = listShownFields(value).filter(([name]) => !types?.constants?.includes(name));
  const isRecord = !isList && !(detail.showsSizes && fields.length > SUMMARY_FIELDS_MAX);
  const isWhole = (level === 0 && isRecord) || isSmall(value);
  // The sizes of a list's items would say less than the size of the list.
  const isTooDeep = level + Number(isList && !value.every(isSmall)) >= detail.depth;
  if (detail.showsSizes && !isWhole && isTooDeep) return formatSize(value, types);
  const count = isWhole ? Infinity : level >= detail.depth ? 0 : detail.itemCount;
  // The end of a list has its newest items.
  const shown = isList ? fields.slice(Math.max(0, fields.length - count)) : fields.slice(0, count);
  const formatPart = (part: unknown, ...path: string[]) =>
    formatValue(part, selectTypes(types, ...path), { ...detail, level: level + 1 });
  const parts = shown.map(([name, part]) => {
    // A dict whose keys are no strings is a list of pairs.
    if (isList && types?.kind === "dict" && Array.isArray(part)) {
      return `${formatPart(part[0], name, "0")}: ${formatPart(part[1], name, "1")}`;
    }
    if (isList) return formatPart(part, name);
    return types && name === "…" ? name : formatKey(name, types) + formatPart(part, name);
  });
  const cut = shown.length < fields.length ? ["…"] : [];
  const all = isList ? [...cut, ...parts] : [...parts, ...cut];
  if (types === undefined) return isList ? `[${all.join(", ")}]` : `{${all.join(", ")}}`;
  return spellContainer(all, isList ? types : { kind: "dict", ...types });
}

function isSmall(value: unknown): boolean {
  return typeof value !== "object" || JSON.stringify(value).length <= SMALL_CHARS_MAX;
}

function formatSize(value: object, types: DataTypes | undefined): string {
  const isList = Array.isArray(value);
  const count = countParts(value) - (types?.constants?.length ?? 0);
  const isCut = Object.values(value).at(-1) === "…";
  const size = `${count}${isCut ? "+" : ""} ${isList ? "item" : "field"}${count === 1 ? "" : "s"}`;
  if (types?.kind === "instance") return `${types.name}(${size})`;
  return isList ? `[${size}]` : `{${size}}`;
}

function formatPrimitive(value: unknown, types: DataTypes | undefined): string {
  const isText = typeof value === "string" && types?.kind !== "string";
  if (isText && NON_JSON_VALUE_PATTERN.test(value)) return types ? spellConstant(value) : value;
  if (isText && CUT_PATTERN.test(value)) return value;
  return escapeConfusingCharacters(
    types ? spellPrimitive(value, types) : String(JSON.stringify(value)),
  );
}

/** Formats a key with the sign that follows it. */
function formatKey(key: string, types: DataTypes | undefined): string {
  if (types !== undefined) return spellKey(key, types);
  return `${/^[A-Za-z_][\w-]*$/.test(key) ? key : JSON.stringify(key)}: `;
}
