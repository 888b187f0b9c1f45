import type { DataTypes, NodeId, Trace, TraceEffect, TraceEvent } from "../types.ts";
import { selectTypes } from "../world/data_types.ts";
import type { TraceRow } from "./fold_events.ts";
import { nameNode } from "./name_node.ts";

/** Maximum width of a diagram, in characters. */
const WIDTH_MAX = 100;
/** Minimum width of the column with the steps and their times. */
const STEP_WIDTH_MIN = 14;
/** Minimum width of a node's column. */
const COLUMN_WIDTH_MIN = 12;

export interface FormatTraceOptions {
  readonly culprit?: number;
  /** The result of `foldEvents`. Default: each event has its own row. */
  readonly rows?: readonly TraceRow[];
  /** Returns the text of a note, or undefined to print its name and data. */
  readonly describeNote?: (
    name: string | undefined,
    payload: unknown,
    types?: DataTypes,
  ) => string | undefined;
  /** Formats data that has types. Default: as JSON, like all other data. */
  readonly formatTyped?: (data: unknown, types: DataTypes) => string;
}

type FormatTyped = FormatTraceOptions["formatTyped"];

/** The text at the start of an event's first line, and the columns after it. */
interface EventFrame extends Pick<FormatTraceOptions, "describeNote" | "formatTyped"> {
  readonly head: string;
  readonly nodes: readonly NodeId[];
  readonly width: number;
}

/**
 * Formats a trace as a space-time diagram in plain text: time runs downwards, and each node has a
 * column. Messages have names, so that you can match each delivery with its send: `n1>n2#3` is the
 * third message from n1 to n2.
 *
 *     step  time    n1            n2
 *        1  10 ms   ! election    |
 *                   n1>n2#1 ->    |
 *     >  2  14 ms   |             -> n1>n2#1
 */
export function formatTrace(trace: Trace, options: FormatTraceOptions = {}): string {
  const { describeNote, formatTyped } = options;
  const { nodes, events } = trace;
  const names = nodes.map((id) => nameNode(trace, id));
  const digits = Math.max(3, String(events.at(-1)?.step ?? 0).length);
  const formatHead = ({ step, timeMs }: TraceEvent) =>
    `${step === options.culprit ? ">" : " "}${String(step).padStart(digits)}  ${timeMs} ms`;
  // The last event has the longest step and time. A space separates them from the first node.
  const stepWidth = Math.max(
    STEP_WIDTH_MIN,
    ...events.slice(-1).map((last) => formatHead(last).length + 1),
  );
  const width = Math.max(
    COLUMN_WIDTH_MIN,
    ...names.map(({ length }) => length + 1),
    Math.floor((WIDTH_MAX - stepWidth) / (nodes.length || 1)),
  );
  const lines = [
    `${"step".padStart(digits + 1)}  time`.padEnd(stepWidth) +
    names.map((name) => name.padEnd(width)).join(""),
  ];
  for (const event of options.rows ?? events) {
    if (event.kind === "fold") {
      lines.push(`${" ...".padEnd(stepWidth)}${event.title}: ${event.summary}`);
      continue;
    }
    const head = formatHead(event).padEnd(stepWidth);
    if (event.node === null) lines.push(`${head}${describeEvent(event, formatTyped)}`);
    else {
      lines.push(
        ...formatEvent(event, event.node, { head, nodes, width, describeNote, formatTyped }),
      );
    }
  }
  return lines.map((line) => line.trimEnd()).join("\n");
}

function formatEvent(event: TraceEvent, node: NodeId, frame: EventFrame): string[] {
  const { head, nodes, width, describeNote, formatTyped } = frame;
  const column = Math.max(0, nodes.indexOf(node));
  const formatEffect = (effect: TraceEffect) =>
    (effect.kind === "note"
      ? describeNote?.(effect.name, effect.payload, effect.types)
      : undefined) ??
      describeEffect(effect, formatTyped);
  const texts = [describeEvent(event, formatTyped), ...event.effects.map(formatEffect)];
  if (event.threw !== undefined) texts.push(`threw ${event.threw}`);
  if (event.torn) texts.push(...describeCrash(event, formatEffect, formatTyped));
  const isLast = column === nodes.length - 1;
  // The last column may use the rest of the line; the others must not overlap the next one.
  const textWidth = Math.max(width - 1, isLast ? WIDTH_MAX - head.length - column * width : 0);
  return texts.flatMap((text) => wrapText(text, textWidth)).map((text, index) => {
    const before = "|".padEnd(width).repeat(column);
    const after = "|".padEnd(width).repeat(nodes.length - 1 - column);
    const start = index === 0 ? head : " ".repeat(head.length);
    return start + before + text.padEnd(width) + after;
  });
}

function describeEvent(event: TraceEvent, format: FormatTyped): string {
  const { kind, payload, types, message, node } = event;
  switch (kind) {
    case "deliver":
      return `-> ${message} ${formatJsonValue(payload, types, format)}`;
    case "drop":
      return `x ${message} is lost`;
    case "duplicate":
      return `= ${message} is duplicated`;
    case "fire":
      return `! ${payload}`;
    case "command": {
      const body = Object(payload).body ?? payload;
      return `? ${
        formatJsonValue(body, body === payload ? types : selectTypes(types, "body"), format)
      }`;
    }
    case "cut":
    case "heal": {
      const { from, to } = payload as { from: string[]; to: string[] };
      return `--- ${kind} ${from.join(" ")} > ${to.join(" ")}`;
    }
    case "skew":
      return `clock jumps by ${payload} ms`;
    case "settle":
      return `--- no faults for ${payload} ms`;
    default:
      return node === null ? kind : kind.toUpperCase();
  }
}

/** Describes a crash inside a handler, and what the handler would have done next. */
function describeCrash(
  { prevented = [] }: TraceEvent,
  formatEffect: (effect: TraceEffect) => string,
  format: FormatTyped,
): string[] {
  const texts = prevented.map((effect) =>
    effect.kind === "send"
      ? `send to ${effect.to} ${formatJsonValue(effect.payload, effect.types, format)}`
      : formatEffect(effect)
  );
  return ["CRASH inside the handler", ...texts.map((text) => `not done: ${text}`)];
}

function describeEffect(effect: TraceEffect, format: FormatTyped): string {
  const { kind, name, payload, types, message, to } = effect;
  switch (kind) {
    case "send":
      return `${message ?? `to ${to}`} ->`;
    case "setTimer":
      return `timer ${name} in ${payload} ms`;
    case "clearTimer":
      return `clear timer ${name}`;
    case "sync":
      return "sync";
    default:
      return `${kind} ${name} ${formatJsonValue(payload, types, format)}`;
  }
}

function formatJsonValue(
  value: unknown,
  types: DataTypes | undefined,
  format: FormatTyped,
): string {
  if (types !== undefined && format !== undefined) return format(value, types);
  return JSON.stringify(value)?.replaceAll('"', "") ?? "";
}

/** Breaks a text into lines of at most `width` characters, between words if possible. */
function wrapText(text: string, width: number): string[] {
  const lines: string[] = [];
  let remainingText = text;
  while (remainingText.length > width) {
    const space = remainingText.lastIndexOf(" ", width);
    const end = space > width / 2 ? space : width;
    lines.push(remainingText.slice(0, end));
    remainingText = `  ${remainingText.slice(end).trimStart()}`;
  }
  return [...lines, remainingText];
}
