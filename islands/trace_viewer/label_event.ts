import { isOrder, listPrevented } from "@/explanations/story/describe_crash.ts";
import {
  describeCanCommit,
  describeEvent,
  describeFairTime,
  isLocalEventCommand,
  isNumberedTimer,
  isPeerInstruction,
  isUndefined,
  readCommandContent,
  readCommandTypes,
  readLinkEnds,
  readNoteData,
} from "@/explanations/story/describe_event.ts";
import {
  formatData,
  formatDataBriefly,
  listShownFields,
  nameMessageType,
} from "@/explanations/format_trace_data.ts";
import { formatLoggedValues } from "@/components/ConsoleOutput.tsx";
import type { LoggedValues } from "@/engine/counterexamples/replay_request.ts";
import type { DataTypes, TraceEffect, TraceEvent } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { toSnakeCase } from "@/languages/python/spell_data.ts";
import { REPORT_LABEL } from "@/lib/judging/watch_run.ts";
import { isFault } from "@/explanations/story/is_fault.ts";

/**
 * Returns short lines for an event's mark: what happened, and how the node reacted. They omit the
 * message that arrived, because its arrow has a label.
 */
export function labelEvent(event: TraceEvent): string[] {
  const { kind, payload, threw, torn } = event;
  // The crash erased the node's fields, so its changes are not worth a label.
  if (torn && threw === undefined) return labelCrash(event);
  const outcomes = threw === undefined ? describeOutcomes(event) : [`fails with ${threw}`];
  const lines = kind === "deliver" ? outcomes.length > 0 ? outcomes : [describeChange(event)] : [
    kind === "fire"
      ? isNumberedTimer(payload) ? "timer" : `timer “${payload}”`
      : describeAction(event),
    ...outcomes,
  ];
  return lines.filter(Boolean);
}

/** Maximum length of a saved value in the label of a crash. */
const SAVED_CHARS_MAX = 8;

/** Labels a crash inside a handler: the last things that the node did, and the next ones. */
function labelCrash(event: TraceEvent): string[] {
  const done = [...new Set(event.effects.flatMap(labelDoneEffect))].slice(-2);
  const next = [...new Set(listPrevented(event).map(({ kind }) => kind))].slice(0, 2)
    .map((kind) => event.types ? toSnakeCase(kind) : kind);
  if (event.kind === "restart") done.unshift("restarts");
  const crash = next.length === 0 ? "crashes" : `crashes before ${next.join(" and ")}`;
  return done.length === 0 ? [crash] : [`${done.join(", ")},`, `then ${crash}`];
}

function labelDoneEffect(effect: TraceEffect): string[] {
  const { kind, name, to, payload, types } = effect;
  if (kind === "apply" || kind === "reply") return [labelOutcome(effect)];
  if (kind === "send") return [`sends to ${to}`];
  if (kind === "sync") return ["syncs"];
  if (kind !== "save" && kind !== "write") return [];
  const value = formatShort(payload, types);
  return [`${kind}s ${name}${value.length <= SAVED_CHARS_MAX ? `: ${value}` : ""}`];
}

function describeAction(event: TraceEvent): string {
  const { kind, payload } = event;
  switch (kind) {
    case "command":
      return labelCommand(event);
    case "cut":
      return `cut: ${labelLinks(payload)}`;
    case "heal":
      return `healed: ${labelLinks(payload)}`;
    case "skew":
      return `clock jumps by ${payload} ms`;
    case "settle":
      return "no faults from here on";
    case "drop":
      return "lost";
    case "duplicate":
      return "duplicated";
    default:
      return describeEvent(event).action.text;
  }
}

/**
 * Returns the label of a network event. A run can have several events that end all faults. Only the
 * first one after the last fault says that no faults follow.
 */
export function labelNetworkEvent(events: readonly TraceEvent[], row: number): string {
  const event = events[row];
  if (event.kind !== "settle") return labelEvent(event)[0];
  if (events.slice(row + 1).some(isFault)) return "all links and nodes work again";
  const earlierEvents = events.slice(0, row);
  const wasFaultless = earlierEvents.findLastIndex(({ kind }) => kind === "settle") >
    earlierEvents.findLastIndex(isFault);
  return wasFaultless ? "still no faults" : describeFairTime(event, events);
}

/** Formats everything that the program logged in a step, in one line. Repeats in a row are counted. */
export function formatOutput(logs: readonly LoggedValues[]): string {
  const lines: { text: string; count: number }[] = [];
  for (const text of logs.map(formatLoggedValues)) {
    if (lines.at(-1)?.text === text) lines.at(-1)!.count++;
    else lines.push({ text, count: 1 });
  }
  return lines.map(({ text, count }) => count === 1 ? text : `${text} (${count}×)`).join("; ");
}

/** Returns a handler's observable results other than messages. */
function describeOutcomes({ effects }: TraceEvent): readonly string[] {
  const visibleEffects = effects.filter(({ kind }) => ["apply", "reply", "note"].includes(kind));
  return [...new Set(visibleEffects.map(labelOutcome))];
}

function labelOutcome({ kind, name, payload, types }: TraceEffect): string {
  if (kind === "apply") {
    return `${isOrder(payload) ? "charges" : "applies"} ${formatQuoted(payload, types)}`;
  }
  if (kind === "reply") {
    return isUndefined(payload, types)
      ? `answers command ${name}`
      : `answers ${formatQuoted(payload, types)}`;
  }
  if (name === REPORT_LABEL) return `report: ${formatQuoted(payload, types)}`;
  const { stamp, clock } = Object(payload);
  const time = formatShort(
    stamp ?? clock,
    selectTypes(types, stamp === undefined ? "clock" : "stamp"),
  );
  return describeCanCommit(name, payload, types) ??
    (time || `${name} ${formatShort(readNoteData(name, payload, types), types)}`.trim());
}

/** Formats content like `formatShort`, but quotes a text, which could read as part of its label. */
function formatQuoted(content: unknown, types?: DataTypes): string {
  return isText(content, types) ? `“${content}”` : formatShort(content, types);
}

/** Returns whether content is a string. In Python, it may stand for an enum's member or for None. */
function isText(content: unknown, types?: DataTypes): content is string {
  return typeof content === "string" &&
    (types === undefined || formatData(content, types)[0] === '"');
}

/**
 * Formats content briefly: text without quotes, a command without its envelope, a post as
 * `m1 “hello”`, and a customer's order by its shop and number, such as `n3/1`.
 */
export function formatShort(content: unknown, types?: DataTypes): string {
  if (isText(content, types)) return content || '""';
  const formatPart = (part: unknown, ...path: string[]) =>
    formatShort(part, selectTypes(types, ...path));
  const { text, ...others } = Object(content);
  const { id, body, items, shop, number, cents } = others;
  if (body !== undefined) return formatPart(body, "body");
  if (Array.isArray(items)) {
    return `[${items.map((item, index) => formatPart(item, "items", `${index}`)).join(", ")}]`;
  }
  if (cents !== undefined) return shop === undefined ? `order ${number}` : `${shop}/${number}`;
  // A text may come with an id or with one other field, such as its place in an order.
  const labels = id === undefined
    ? Object.keys(others).filter((name) => !types?.constants?.includes(name))
    : ["id"];
  return typeof text === "string" && labels.length < 2
    ? [...labels.map((name) => formatPart(others[name], name)), `“${text}”`].join(" ")
    : formatDataBriefly(content, types);
}

/** Returns the first change of a field to a text or a boolean, other than a role. */
function describeChange({ changes, types }: TraceEvent): string {
  const change = changes.find(({ path, after }) =>
    (typeof after === "string" || typeof after === "boolean") && !path.includes(".") &&
    !/^(leader|candidate|follower|undefined)$/i.test(String(after))
  );
  return change === undefined ? "" : `${change.path}: ${formatShort(change.after, types && {})}`;
}

function labelCommand(event: TraceEvent): string {
  const { payload, effects } = event;
  const [body, types] = [readCommandContent(payload), readCommandTypes(event)];
  if (isLocalEventCommand(body)) return "local event";
  // The arrow already shows what a scripted peer sends.
  if (isPeerInstruction(payload) && effects.some(({ kind }) => kind === "send")) return "";
  if (typeof body !== "object" || body === null) {
    const { text } = describeEvent(event).action;
    if (text !== "gets the command") return `${text} ${formatShort(body, types)}`;
    return `command ${body === Object(payload).id ? body : formatQuoted(body, types)}`;
  }
  const { to: _to, update, op, ...rest } = body as Readonly<Record<string, unknown>>;
  if (update !== undefined) {
    return Object.entries(Object(update)).map(([name, value]) =>
      `${name} ${formatShort(value, selectTypes(types, "update", name))}`
    ).join(", ");
  }
  if (op !== undefined) {
    const { id, shard, ...values } = rest;
    const shardText = shard === undefined ? "" : `, shard ${shard}`;
    const idText = id === undefined ? "" : ` (id: ${id}${shardText})`;
    const texts = listShownFields(values).map(([name, value]) =>
      formatShort(value, selectTypes(types, name))
    );
    return [types ? nameMessageType(body, types) : op, ...texts].join(" ") + idText;
  }
  return Object.keys(rest).length === 0 ? "sends its state" : formatShort(rest, types);
}

function labelLinks(payload: unknown): string {
  const linkEnds = readLinkEnds(payload);
  return linkEnds === undefined ? "all links" : `${linkEnds.from} → ${linkEnds.to}`;
}
