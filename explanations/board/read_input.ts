/** Reads what reaches a node in a step: a message, a command, a timer or a call of the program. */
import { splitMessage } from "@/engine/counterexamples/message_type.ts";
import type { Data, ProvidedCode, Trace, TraceEvent } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { isProvidedMessage, runsProgram } from "@/engine/world/provided_code.ts";
import { CUT, listParts } from "@/engine/world/to_json.ts";
import { isRecord } from "@/lib/is_record.ts";
import { nameCall } from "../calls/describe_calls.ts";
import { toEngineName } from "../engine_names.ts";
import { listShownFields, nameMessageType } from "../format_trace_data.ts";
import { formatBriefly, formatInner } from "../state/format_briefly.ts";
import { isInstruction } from "../state/scripted_peers.ts";
import { TraceValue } from "../trace_value.ts";

export interface Input {
  /** "n1 → n2". */
  readonly way: string;
  readonly type: string;
  /** A part without a name is all of the data. */
  readonly parts: readonly InputPart[];
  /** True for a message that the learner's program has made. */
  readonly isOwn?: boolean;
}

export interface InputPart {
  readonly name: string;
  readonly text: string;
  /** The message's field that has this value. Default: its name. */
  readonly field?: string;
  /** True if `readArrivingEntries` tells it too. */
  readonly isInLog?: boolean;
}

/** The entries of a message, at the indices that it gives them. */
export interface ArrivingEntries {
  /** The entry that the receiver must have before them. */
  readonly previous: { readonly index: number; readonly term: number };
  readonly entries: readonly {
    readonly index: number;
    readonly label: string;
    readonly term: number;
  }[];
}

/** The fields in which Raft's API sends a part of a log. */
const LOG_FIELDS = ["prevLogIndex", "prevLogTerm", "entries"];

/** Returns undefined if nothing arrives, as in a crash. */
export function readInput(event: TraceEvent, trace: Trace): Input | undefined {
  const { kind, node, from } = event;
  const way = kind === "deliver" ? `${from} → ${node}` : String(node);
  const library = findLibrary(trace);
  if (library !== undefined) return readCall(event, library.isShared ? String(node) : way, library);
  const data = TraceValue.of(event);
  if (kind === "fire") {
    return { way, type: "timer", parts: [{ name: "", text: String(data.data) }] };
  }
  if (kind === "deliver") {
    const isOwn = !isProvidedMessage(trace.provided?.[from!], node!, event.payload as Data);
    return { way, ...splitData(data, from), isOwn };
  }
  // An instruction only tells a node of the test what to send.
  if (kind !== "command" || (isInstruction(event) && !runsProgram(trace.provided?.[node!]))) {
    return undefined;
  }
  const { type, parts } = splitData(data.field("body"));
  return { way: `client → ${node}`, type: type || "command", parts };
}

/** Returns the exercise's code around the program, if that gets calls and no messages. */
export function findLibrary({ provided = {} }: Trace): ProvidedCode | undefined {
  return Object.values(provided).find(({ isLibrary }) => isLibrary);
}

/** A replica gets its input in the first call, and is then read. A monitor's last call is its verdict. */
function readCall(
  { calls = [] }: TraceEvent,
  way: string,
  { isShared }: ProvidedCode,
): Input | undefined {
  const call = calls.at(isShared ? -1 : 0);
  if (call === undefined) return undefined;
  const texts = nameCall(call).flatMap((part) => Object(part).code ?? []);
  const type = isShared && calls.length > 1 ? `last of ${calls.length} calls` : "";
  return { way, type, parts: texts.map((text) => ({ name: "", text })) };
}

/** Leaves out a field that only repeats the sender's id. */
function splitData({ data, types }: TraceValue, sender?: string): Omit<Input, "way"> {
  if (!isRecord(data)) return { type: "", parts: [{ name: "", text: formatBriefly(data, types) }] };
  const type = nameMessageType(data, types) ?? "";
  const parts = listShownFields(Object(splitMessage(data).content))
    .filter(([name, value]) => !(value === sender && /id$/i.test(name)) && value !== type)
    .map(([name, value]) => ({
      name,
      text: formatInner(value, selectTypes(types, name)),
      isInLog: LOG_FIELDS.includes(toEngineName(name)),
    }));
  return { type, parts };
}

/** Returns undefined unless a well-formed part of a log arrives. */
export function readArrivingEntries(event: TraceEvent): ArrivingEntries | undefined {
  const message = TraceValue.of(event);
  const [{ data: index }, { data: term }, list] = LOG_FIELDS.map((name) => message.field(name));
  const isWellFormed = Number.isInteger(index) && Number.isInteger(term) &&
    Array.isArray(list.data);
  if (event.kind !== "deliver" || !isWellFormed) return undefined;
  const items = list.items();
  const entries = listParts(list.data as object).flatMap(([key], place) => {
    const { data, types } = items[place].field("command");
    const term = items[place].field("term").data as number;
    return key === CUT
      ? []
      : { index: Number(index) + 1 + Number(key), label: formatBriefly(data, types), term };
  });
  if (!entries.every(({ term }) => Number.isInteger(term))) return undefined;
  return { previous: { index: Number(index), term: Number(term) }, entries };
}
