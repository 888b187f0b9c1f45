import { formatData } from "@/explanations/format_trace_data.ts";
import { type Json, toJson } from "@/engine/world/to_json.ts";
import type { PendingEvent } from "@/engine/world/world.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { toSnakeCase } from "@/languages/python/spell_data.ts";
import { isRecord } from "@/lib/is_record.ts";
import type { RaftState } from "@/lib/raft_lab/raft_state.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import { RAFT_NOTATION, translateKey } from "./raft_notation.ts";

/** The server (by its index) or the message that the reader inspects. */
export type Inspected = number | PendingEvent;

/** The contents of a server or a message, as text. */
export interface Inspection {
  readonly title: string;
  readonly fields: readonly Field[];
  readonly note?: string;
}

type Field = readonly [name: string, value: string];

/** Of a recorded program, the lab knows neither the vote nor a leader's indexes. */
type KnownState = Partial<RaftState & { readonly nextIndex: RaftState["matchIndex"] }>;

/** @param language the language whose names and values to show. Default: TypeScript. */
export function inspect(
  simulation: Simulation,
  inspected: Inspected,
  language?: LanguageName,
): Inspection {
  const isPython = language === "python";
  return typeof inspected === "number"
    ? inspectServer(simulation, inspected, isPython)
    : inspectMessage(simulation, inspected, isPython);
}

/** Returns a name for a message that stays the same when the run is replayed. */
export function nameMessage({ from, node, ordinal }: PendingEvent): string {
  return `${from} ${node} ${ordinal}`;
}

/** Describes a message in a few words: "RequestVote from n1 to n2". */
export function describeMessage({ world }: Simulation, message: PendingEvent): string {
  const type = (message.payload as { readonly type?: unknown } | null)?.type;
  const kind = typeof type === "string" ? toJson(type) : "Message";
  return `${kind} from ${world.nodes[message.from]} to ${world.nodes[message.node]}`;
}

function inspectServer({ world, nowMs }: Simulation, node: number, isPython: boolean): Inspection {
  const title = `Server ${world.nodes[node]}`;
  const { process, timers } = world.states[node];
  const state = findProgram<KnownState>(world, world.nodes[node]);
  if (state === undefined) {
    const fields = listStateFields(process.read("state") as KnownState | undefined ?? {}, isPython);
    const note = fields.length > 0 ? "It is down. This is what its disk holds." : "It is down.";
    return { title, fields, note };
  }
  const timerFields = [...timers].map(([name, { atMs }]): Field => [
    `${name} timer`,
    `${Math.max(0, Math.ceil(atMs - nowMs))} ms left`,
  ]);
  return {
    title,
    fields: [...listStateFields(state, isPython), ...timerFields],
    note: "votedFor" in state ? undefined : "The lab cannot see this program’s other fields.",
  };
}

function listStateFields(state: KnownState, isPython: boolean): Field[] {
  const { role, term, votedFor, votes, log, commitIndex, nextIndex, matchIndex } = state;
  return Object.entries({
    role,
    term,
    votedFor: votedFor === null ? "nobody" : votedFor,
    votes: role === "candidate" ? votes?.length : undefined,
    "log length": log?.length,
    commitIndex,
    ...role === "leader" && { nextIndex, matchIndex },
  }).filter(([, value]) => value !== undefined)
    .map(([name, value]) =>
      isPython
        ? [toSnakeCase(name), typeof value === "string" ? value : formatPythonValue(value)]
        : [name, formatValue(toJson(value))]
    );
}

function inspectMessage(
  simulation: Simulation,
  inspected: PendingEvent,
  isPython: boolean,
): Inspection {
  const inFlight = simulation.messages().find((each) =>
    nameMessage(each) === nameMessage(inspected)
  );
  const message = inFlight ?? inspected;
  const payload = toJson(message.payload);
  const fields = isRecord(payload) ? Object.entries(payload) : [["value", payload] as const];
  return {
    title: describeMessage(simulation, message),
    fields: isPython
      ? listPythonFields(message.payload, payload)
      : fields.map(([name, value]) => [name, formatValue(value)]),
    note: inFlight === undefined
      ? "It is not on its way at this moment."
      : `It is due in ${Math.ceil(inFlight.atMs - simulation.nowMs)} ms.`,
  };
}

/** Lists the attributes of an instance, whose class is in the title, or else the value itself. */
function listPythonFields(message: unknown, json: Json): Field[] {
  const { kind, constants = [] } = RAFT_NOTATION.findTypes(message, json);
  if (kind !== "instance") return [["value", formatPythonValue(message)]];
  return Object.keys(Object(json)).filter((key) => !constants.includes(key))
    .map((key) => [translateKey(key), formatPythonValue(Object(message)[key])]);
}

/** A shared program may send any value, so this formats it as a trace does, within its limits. */
function formatPythonValue(value: unknown): string {
  const json = toJson(value);
  return formatData(json, RAFT_NOTATION.findTypes(value, json));
}

/** Formats a value like JSON, but without quotes: `[{term: 1, command: A}]`. */
function formatValue(value: Json): string {
  if (Array.isArray(value)) return `[${value.map(formatValue).join(", ")}]`;
  if (!isRecord(value)) return String(value);
  const fields = Object.entries(value).map(([name, part]) => `${name}: ${formatValue(part)}`);
  return `{${fields.join(", ")}}`;
}
