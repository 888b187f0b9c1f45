/** Compares a clause about a node's fields with the learner's object before and after the step. */
import { listParts } from "@/engine/world/to_json.ts";
import type { FieldStates } from "../raw_run.ts";
import { isQuoteOf, listLeaves } from "../shown_values.ts";

export const CHANGE_VERBS =
  /^(now has|has lost|overwrites|drops|appends|empties|(changes|clears) `|adds .* to `|removes .* from `)/;

const GAIN_VERBS = /^(now has|adds|appends)/;
/** The words before a quote that names a field, and before one that shows a new value. */
const PLACE_WORDS = /(changes|clears|empties|to|from|a new) $/;
const NEW_VALUE_WORDS = /(becomes|\(now) $/;

/** @param words has two backticks in place of each quote. */
export function isTrueChange(
  words: string,
  quotes: readonly string[],
  states: FieldStates,
): boolean {
  const texts = words.split("``");
  const places = quotes.filter((_, index) => PLACE_WORDS.test(texts[index]));
  const differs = (path: string) =>
    JSON.stringify(readPath(states.before, path)) !== JSON.stringify(readPath(states.after, path));
  const isBacked = (code: string, index: number) => {
    const isNew = GAIN_VERBS.test(words) || NEW_VALUE_WORDS.test(texts[index]);
    const fields = isNew ? states.after : states.before;
    const [, path = code, value = ""] = /^(.*?): (.*)$/s.exec(code) ?? [];
    const isField = /^(now has|has lost)/.test(words) && readPath(fields, path) !== undefined;
    if (isField) return differs(path) && isQuoteOf(value, readPath(fields, path));
    // A list of losses can name several fields.
    const scopes = places.length === 0 || words.startsWith("has lost") ? [""] : places;
    return scopes.some((place) => shows(code, readPath(fields, place)));
  };
  const rest = listLeaves(readPath(states.after, places[0] ?? ""));
  const isEmpty = rest.every((leaf) => leaf === undefined || leaf === null || leaf === "undefined");
  return ["", ...places].every(differs) && (isEmpty || !/^(empties|clears)/.test(words)) &&
    quotes.every((code, index) => places.includes(code) || isBacked(code, index));
}

/** Words may come without their quotes, and an entry without a command is a "no-op". */
function shows(code: string, data: unknown): boolean {
  const leaves = listLeaves(data).map(String);
  const isWord = /^\p{L}[\p{L}\d_ -]*$/u.test(code) && !/^(None|True|False|null)$/.test(code);
  if (leaves.includes(code) || code === "no-op") return true;
  return isWord ? code.split(" ").every((word) => leaves.includes(word)) : isQuoteOf(code, data);
}

/** A key may contain dots, and a map with numbers as keys is a list of pairs. */
function readPath(data: unknown, path: string): unknown {
  if (path === "") return data;
  const isMap = Array.isArray(data) && data.every((pair) => typeof pair?.[0] === "number");
  const parts: [unknown, unknown][] = isMap ? data : listParts(Object(data));
  const [key, part] = parts.find(([key]) => `${path}.`.startsWith(`${key}.`)) ?? [];
  return key === undefined ? undefined : readPath(part, path.slice(`${key}.`.length));
}
