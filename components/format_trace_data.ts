/** Formats the JSON data of a trace for readers: with spaces, and without quotes around names. */

/** Default for the maximum length of data in a description. The trace contains all of it. */
const DATA_CHARS_MAX = 160;
/** Maximum length of a list or object that is never shortened, as JSON. */
const SMALL_CHARS_MAX = 28;

/** How much of a value's lists and objects to show. Its own fields are always shown. */
interface Detail {
  readonly depth: number;
  readonly itemCount: number;
}

const FULL_DETAIL: Detail = { depth: Infinity, itemCount: Infinity };
const LESS_DETAIL: readonly Detail[] = [[4, 8], [4, 4], [3, 3], [3, 2], [2, 2], [2, 1], [1, 1]]
  .map(([depth, itemCount]) => ({ depth, itemCount }));

/**
 * Matches the texts that traces contain in place of values that JSON does not have, such as
 * `undefined`: see `engine/world/to_json.ts`.
 */
const NON_JSON_VALUE_PATTERN = /^(undefined|NaN|-?Infinity|-0|-?\d+n)$/;

export function formatData(data: unknown): string {
  return data === undefined ? "" : formatValue(data, FULL_DETAIL, 0);
}

/**
 * Like `formatData`, but shortens long data. It cuts inner lists and objects first, so that a number
 * after a long list is still shown.
 */
export function formatDataBriefly(data: unknown, charsMax = DATA_CHARS_MAX): string {
  let text = formatData(data);
  for (const detail of LESS_DETAIL) if (text.length > charsMax) text = formatValue(data, detail, 0);
  return text.length <= charsMax ? text : `${text.slice(0, charsMax - 1)}…`;
}

/** Returns an object's fields, except the one with which a grader tells its nodes to misbehave. */
export function listShownFields(value: object): [string, unknown][] {
  return Object.entries(value).filter(([name]) => name !== "isUnlucky");
}

function formatValue(value: unknown, detail: Detail, depth: number): string {
  if (typeof value === "string" && NON_JSON_VALUE_PATTERN.test(value)) return value;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const shortForm = findShortForm(value);
  if (shortForm !== undefined) return shortForm;
  const isList = Array.isArray(value);
  const fields = listShownFields(value);
  const isWhole = (depth === 0 && !isList) || JSON.stringify(value).length <= SMALL_CHARS_MAX;
  const count = isWhole ? Infinity : depth >= detail.depth ? 0 : detail.itemCount;
  // The end of a list has its newest items.
  const shown = isList ? fields.slice(Math.max(0, fields.length - count)) : fields.slice(0, count);
  const parts = shown.map(([name, part]) => {
    const text = formatValue(part, detail, depth + 1);
    return isList
      ? text
      : `${/^[A-Za-z_][\w-]*$/.test(name) ? name : JSON.stringify(name)}: ${text}`;
  });
  const cut = shown.length < fields.length ? ["…"] : [];
  return isList ? `[${[...cut, ...parts].join(", ")}]` : `{${[...parts, ...cut].join(", ")}}`;
}

/** Formats gossip's news as `n3 suspect@2`, and the move of a shard as `move shard 0 to n3`. */
function findShortForm(value: object): string | undefined {
  const { node, status, incarnation, op, to } = Object(value);
  const fieldCount = Object.keys(value).length;
  const isNews = typeof node === "string" && typeof status === "string" &&
    typeof incarnation === "number";
  if (isNews && fieldCount === 3) return `${node} ${status}@${incarnation}`;
  if (op !== "move" || fieldCount !== 2 || typeof to !== "object" || to === null) return undefined;
  const moves = Object.entries(to).map(([shard, group]) => `shard ${shard} to ${group}`);
  return `move ${moves.join(", ") || "no shard"}`;
}
