import { isOrder } from "@/explanations/story/describe_crash.ts";
import { isUndefined } from "@/explanations/story/describe_event.ts";
import { listShownFields, nameMessageType } from "@/explanations/format_trace_data.ts";
import { splitMessage } from "@/engine/counterexamples/message_type.ts";
import type { DataTypes } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { spellKey, toSnakeCase } from "@/languages/python/spell_data.ts";
import { readEngineFields, toEngineName } from "@/explanations/engine_names.ts";
import { formatShort } from "./label_event.ts";

/** Label of a message: a short text, and a family that requests share with their replies. */
export interface MessageLabel {
  readonly text: string;
  readonly family: string;
  readonly isReply: boolean;
}

const REPLY_PATTERN = /(Reply|Response|Result|Ack)$/;

/**
 * Labels of Raft's positive and negative replies, by the name of the field that contains the
 * answer.
 */
const REPLY_TEXTS_BY_FIELD: Readonly<Record<string, readonly [yes: string, no: string]>> = {
  voteGranted: ["vote granted", "vote refused"],
  success: ["accepted", "rejected"],
};

const CLAIM_TEXT = "I lead term";

/** Fields that can hold the content of a message without a type. */
const CONTENT_FIELDS = ["state", "stamp", "clock", "post"];

/** Maximum number of fields in the label of a message. */
const DETAILS_MAX = 3;
/** Maximum length of a field's value in a label. Longer ones are left out. */
const DETAIL_CHARS_MAX = 20;

/** Names of fields that say what a message is about. */
const SUBJECT_PATTERN = /token|value|outcome|decision|vote|order|post/i;
/** Names of fields that only match a reply to its request, or repeat the ends of the arrow. */
const ROUTING_PATTERN = /^(r?id|from|to|node|sender|request|round)$|Id$/;

/**
 * Returns the label of any program's message: its type and its main fields, such as
 * `granted (token: 3)`, or `Granted(token=3)` for an instance in Python. A message without a type is labeled with its content.
 */
export function labelMessage(payload: unknown, types?: DataTypes): MessageLabel {
  const { type, content } = splitMessage(payload);
  const fields = Object(content) as Readonly<Record<string, unknown>>;
  if (type === undefined) {
    const main = CONTENT_FIELDS.find((name) => fields[name] !== undefined);
    const text = main === undefined
      ? formatShort(removeEmptyFields(payload), types)
      : formatShort(fields[main], selectTypes(types, main));
    return { text, family: "", isReply: false };
  }
  return {
    text: typeof fields.term === "number"
      ? labelRaftMessage(type, readEngineFields(fields))
      : types?.kind === "instance"
      ? joinAttributes(nameMessageType(payload, types)!, listDetails(type, fields, types))
      : joinDetails(type, listDetails(type, fields, types)),
    family: type.replace(REPLY_PATTERN, ""),
    isReply: REPLY_PATTERN.test(type),
  };
}

function labelRaftMessage(type: string, fields: Readonly<Record<string, unknown>>): string {
  const { term, entries } = fields;
  // In a cluster without logs, this is all that the message says. Its readers don't know Raft yet.
  if (type === "AppendEntries" && Object.keys(fields).length === 1) return `${CLAIM_TEXT} ${term}`;
  const answerField = Object.keys(REPLY_TEXTS_BY_FIELD).find((name) =>
    typeof fields[name] === "boolean"
  );
  const name = answerField === undefined
    ? type
    : REPLY_TEXTS_BY_FIELD[answerField][fields[answerField] ? 0 : 1];
  const count = Array.isArray(entries) ? entries.length : 0;
  return `${name} ${term}${count > 0 ? ` +${count} ${count === 1 ? "entry" : "entries"}` : ""}`;
}

/** Returns the fields worth showing as `name: value`, the most telling one first. */
function listDetails(
  type: string,
  fields: Readonly<Record<string, unknown>>,
  types?: DataTypes,
): string[] {
  const rank = ([name, value]: [string, unknown]) =>
    SUBJECT_PATTERN.test(name) || typeof value === "boolean"
      ? 0
      : ROUTING_PATTERN.test(toEngineName(name))
      ? 2
      : 1;
  return listShownFields(fields).filter(([name]) => !types?.constants?.includes(name)).sort((
    one,
    other,
  ) => rank(one) - rank(other))
    .flatMap(([name, value]) => {
      const text = formatDetail(value, selectTypes(types, name));
      const isInType = type.includes(" ") && type.split(" ").includes(text);
      return text.length > DETAIL_CHARS_MAX || isInType || isUndefined(value) ? [] : [
        (types?.kind === "instance"
          ? spellKey(name, types)
          : `${types?.isProvided ? toSnakeCase(name) : name}: `) + text,
      ];
    }).slice(0, DETAILS_MAX);
}

function formatDetail(value: unknown, types?: DataTypes): string {
  if (isOrder(value)) return formatShort(value).replace(/^order /, "");
  const text = formatShort(value, types);
  return types && typeof value === "string" ? text : removeFieldNames(text);
}

/** Leaves out a message's empty lists and undefined fields, unless it has nothing else. */
function removeEmptyFields(payload: unknown): unknown {
  if (typeof payload !== "object" || payload === null || Array.isArray(payload)) return payload;
  const fields = Object.entries(payload).filter(([, value]) =>
    !isUndefined(value) && !(Array.isArray(value) && value.length === 0)
  );
  return fields.length === 0 ? payload : Object.fromEntries(fields);
}

function joinDetails(type: string, details: readonly string[]): string {
  return details.length === 0 ? type : `${type} (${details.join(", ")})`;
}

function joinAttributes(name: string, details: readonly string[]): string {
  return details.length === 0 ? name : `${name}(${details.join(", ")})`;
}

/** Shorter words for the answers in labels of Raft's replies. */
const SHORT_ANSWERS: Readonly<Record<string, string>> = {
  granted: "yes",
  accepted: "yes",
  refused: "no",
  rejected: "no",
};

/**
 * Shortens a label until it fits: without the number of entries, with a shorter name, without the
 * term, and truncated if that is still too long. A label with fields loses its last ones first.
 */
export function shortenLabel(text: string, fits: (text: string) => boolean): string {
  const [, type, details] = /^([\w -]+) \((.*)\)$/s.exec(text) ?? [];
  if (type !== undefined) {
    return [text, ...listShorterLabels(type, details)].find(fits) ?? shortenLabel(type, fits);
  }
  const [, className, attributes] = /^(\w+)\((\w+=.*)\)$/s.exec(text) ?? [];
  if (className !== undefined) {
    return listShorterInstances(className, attributes).find(fits) ?? shortenLabel(className, fits);
  }
  const [, name = text, term = ""] = /^(\w[\w ]*?)( \d+)?( \+.*)?$/.exec(text) ?? [];
  const names = [name, ...shortNames(name)].map((each) => each + term);
  return [text, ...names, name].find(fits) ?? shortenContent(name, fits);
}

/** Returns ever shorter forms of a label with fields. Numbers and booleans need their names most. */
function listShorterLabels(type: string, details: string): string[] {
  const parts = details.split(/, (?=[\w$]+: )/)
    .map((part) =>
      /: ([-\d.]+|true|false|null|undefined|True|False|None)$/.test(part) ? part : removeName(part)
    );
  return [
    ...parts.map((_, count) => joinDetails(type, parts.slice(0, parts.length - count))),
    `${type} ${removeName(parts[0])}`,
  ];
}

/** Does the same for an instance in Python. Its last form is `Accept 3`. */
function listShorterInstances(name: string, attributes: string): string[] {
  const parts = attributes.split(/, (?=\w+=)/);
  return [
    ...parts.map((_, count) => joinAttributes(name, parts.slice(0, parts.length - count))),
    `${name} ${parts[0].replace(/^\w+=/, "")}`,
  ];
}

function removeName(detail: string): string {
  return detail.replace(/^[\w$]+: /, "");
}

/**
 * Leaves only the values of an object: `{time: 1, node: "n2"}` becomes `{1, n2}`, and
 * `Stamp(time=1, node="n2")` becomes `Stamp(1, n2)`. A dict keeps its keys.
 */
function removeFieldNames(text: string): string {
  const isInstance = /^\w+\(\w+=/.test(text);
  if (!isInstance && !/^[{[(]/.test(text)) return text;
  return text.replace(isInstance ? /\w+=/g : /[\w$]+: /g, "")
    .replace(/"[A-Za-z_][\w-]*": |"([^"]*)"/g, (quoted, inner) => inner || quoted);
}

/**
 * Shortens content until it fits. Omits the names of its fields first, since these are the same in
 * all messages: `{time: 1, node: "n2"}` becomes `{1, n2}`. Otherwise, truncates it.
 */
export function shortenContent(text: string, fits: (text: string) => boolean): string {
  const values = removeFieldNames(text);
  const shortText = [text, values].find(fits);
  if (shortText !== undefined) return shortText;
  let shownLength = values.length;
  while (shownLength > 0 && !fits(`${values.slice(0, shownLength)}…`)) shownLength--;
  return `${values.slice(0, shownLength)}…`;
}

/**
 * Returns shorter forms of a message's name: "Append" and "AE" for `AppendEntries`, and "granted"
 * and "yes" for "vote granted".
 */
function shortNames(name: string): string[] {
  if (name === CLAIM_TEXT) return ["I lead"];
  const answer = name.split(" ").at(-1)!;
  if (Object.hasOwn(SHORT_ANSWERS, answer)) return [answer, SHORT_ANSWERS[answer]];
  const words = name.includes(" ") ? [] : name.split(/(?<=[a-z])(?=[A-Z])/);
  if (words.length < 2) return [];
  const initials = words.map(([initial]) => initial).join("");
  // "Request" alone would look like another type of message.
  return words[0] === "Request" ? [initials] : [words[0], initials];
}

/** Families of messages that have the same color in every run. */
const FAMILIES_WITH_FIXED_COLORS = ["AppendEntries", "RequestVote"];

/** Number of colors for message families: see `trace_viewer.css`. */
const COLOR_COUNT = 5;

/** Assigns each message family a color, as an index of the palette. */
export function assignFamilyColors(payloads: readonly unknown[]): ReadonlyMap<string, number> {
  const families = new Set([
    ...FAMILIES_WITH_FIXED_COLORS,
    ...payloads.map((payload) => labelMessage(payload).family),
  ]);
  return new Map([...families].map((family, index) => [family, index % COLOR_COUNT]));
}
