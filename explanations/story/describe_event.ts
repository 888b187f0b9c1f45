import { formatDuration } from "@/engine/counterexamples/kept_steps.ts";
import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { DataTypes, NodeId, Trace, TraceEffect, TraceEvent } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { UNDEFINED_TEXT } from "@/engine/world/to_json.ts";
import { describeCrash, isOrder } from "./describe_crash.ts";
import { formatData, formatDataBriefly } from "../format_trace_data.ts";
import { isFault } from "./is_fault.ts";

/** A part of an event's description: a short text, followed by data. Either may be empty. */
export interface Phrase {
  readonly text: string;
  readonly data: string;
}

/** Describes an event of a run: what happened, and what the node did. */
export interface EventDescription {
  readonly action: Phrase;
  readonly effects: readonly Phrase[];
}

/** The parts of a trace that say what its nodes are. Without `events`, no node stays down. */
type Cast = Pick<Trace, "roles" | "provided"> & Partial<Pick<Trace, "events">>;

/** A phrase whose data is not formatted yet. */
interface RawPhrase {
  readonly text: string;
  readonly data?: unknown;
  readonly types?: DataTypes;
}

/** Describes an event. Other nodes are named by their roles in `trace`, if it has any. */
export function describeEvent(event: TraceEvent, trace: Cast = {}): EventDescription {
  return formatEvent(event, trace, formatDataBriefly);
}

/** Like `describeEvent`, but long data is not cut off. */
export function describeEventFully(event: TraceEvent, trace: Cast): EventDescription {
  return formatEvent(event, trace, formatData);
}

function formatEvent(
  event: TraceEvent,
  trace: Cast,
  format: (data: unknown, types?: DataTypes) => string,
): EventDescription {
  const name = (id = "") => nameNode(trace, id);
  const namedEffects = event.effects.map((effect) => ({ ...effect, to: name(effect.to) }));
  const effects = mergeEqualSends(namedEffects).map(describeEffect);
  if (event.torn) effects.push(createPhrase(describeCrash(event, trace)));
  if (event.threw !== undefined) effects.push(createPhrase(`fails with ${event.threw}`));
  const action = describeStayingDown(event, trace) ?? describeAction(event, name, trace);
  const toPhrase = ({ text, data, types }: RawPhrase) => ({ text, data: format(data, types) });
  return { action: toPhrase(action), effects: effects.map(toPhrase) };
}

/** The simulator restarts every node, so it runs an empty one in place of a node that stays down. */
export function isStayingDown(
  { node, step }: TraceEvent,
  { provided, events = [] }: Cast,
): boolean {
  return node !== null && provided?.[node]?.staysDown === true &&
    events.slice(0, step).some((each) => each.node === node && each.kind === "restart");
}

function describeStayingDown(event: TraceEvent, trace: Cast): RawPhrase | undefined {
  const { kind, from = "", payload, types } = event;
  if (!isStayingDown(event, trace)) return undefined;
  if (kind !== "deliver") return createPhrase("stays down");
  return createPhrase(
    `is down, and misses a message from ${nameNode(trace, from)}`,
    payload,
    types,
  );
}

type NodeNamer = (id?: NodeId) => string;

function describeAction(event: TraceEvent, name: NodeNamer, trace: Cast): RawPhrase {
  const { kind, payload, types, from, message } = event;
  switch (kind) {
    case "start":
      return createPhrase("starts");
    case "command":
      return describeCommand(event);
    case "deliver":
      return createPhrase(`receives from ${name(from)}`, payload, types);
    case "drop":
      return createPhrase(`${describeLink(message, name)} is lost`, payload, types);
    case "duplicate":
      return createPhrase(
        `${describeLink(message, name)} is duplicated by the network`,
        payload,
        types,
      );
    case "fire":
      return createPhrase("handles its timer", isNumberedTimer(payload) ? undefined : payload);
    case "crash":
      return createPhrase("crashes");
    case "restart":
      return createPhrase(event.torn ? "begins to restart" : "restarts");
    case "pause":
      return createPhrase("is paused");
    case "resume":
      return createPhrase("resumes");
    case "cut":
      return createPhrase(`${describeLinks(payload, name)} are cut`);
    case "heal":
      return createPhrase(`${describeLinks(payload, name)} are healed`);
    case "skew":
      return createPhrase(`sees its clock jump by ${payload} ms`);
    case "settle":
      return createPhrase(describeSettle(event, trace));
  }
}

function describeSettle(event: TraceEvent, { provided = {}, events = [] }: Cast): string {
  const staysDown = Object.values(provided).some((code) => code.staysDown);
  const repaired = staysDown ? "all links" : "all links and nodes";
  return `${repaired} work again: ${describeFairTime(event, events)}`;
}

/** Says how long a `settle` keeps faults away, together with those that follow it without a gap. */
export function describeFairTime(settle: TraceEvent, events: readonly TraceEvent[]): string {
  let endMs = settle.timeMs + Number(settle.payload);
  for (const event of events.slice(settle.step)) {
    if (event.timeMs > endMs || isFault(event)) {
      return `no faults for ${formatDuration(endMs - settle.timeMs)}`;
    }
    if (event.kind === "settle") endMs = event.timeMs + Number(event.payload);
  }
  return "no faults from here on";
}

/** Describes a message by its id: `n1>n2#3` is "a message from n1 to n2". */
function describeLink(message: string | undefined, name: NodeNamer): string {
  const [from, to] = message?.split(/[>#]/) ?? [];
  return `a message from ${name(from)} to ${name(to)}`;
}

function describeLinks(payload: unknown, name: NodeNamer): string {
  const linkEnds = readLinkEnds(payload, name);
  return linkEnds === undefined ? "all links" : `the links from ${linkEnds.from} to ${linkEnds.to}`;
}

/** Returns the two groups of nodes whose links were cut or healed; undefined if all links were. */
export function readLinkEnds(
  payload: unknown,
  name: (id: NodeId) => string = String,
): { from: string; to: string } | undefined {
  const { from, to } = payload as { from: readonly NodeId[]; to: readonly NodeId[] };
  const receivers = to.filter((id) => !from.includes(id));
  return receivers.length === 0
    ? undefined
    : { from: from.map(name).join(", "), to: receivers.map(name).join(", ") };
}

/** Returns whether a timer has a number instead of a name, as the timers of scripted peers do. */
export function isNumberedTimer(timer: unknown): boolean {
  return /^\d+$/.test(String(timer));
}

/** Returns whether a command tells a scripted peer what to send. */
export function isPeerInstruction(payload: unknown): boolean {
  const body = Object(readCommandContent(payload));
  return ["message", "vote", "lead"].some((key) => body[key] !== undefined);
}

/** Returns the content of a command, or its id if it has none. */
export function readCommandContent(payload: unknown): unknown {
  const { id, body } = Object(payload);
  return body === null && id !== undefined ? id : body ?? payload;
}

/** Returns the types of the result of `readCommandContent`. */
export function readCommandTypes({ payload, types }: TraceEvent): DataTypes | undefined {
  return readCommandContent(payload) === payload ? types : selectTypes(types, "body");
}

/** Returns whether a command asks a node to count a local event with its logical clock. */
export function isLocalEventCommand(body: unknown): boolean {
  return Object(body).op === "work";
}

/** Describes a command in the words of its exercise, such as "gets the order" in a shop. */
function describeCommand(event: TraceEvent): RawPhrase {
  const { payload, effects } = event;
  const [body, types] = [readCommandContent(payload), readCommandTypes(event)];
  // The event's effects already show the message that the scripted peer sends.
  if (isPeerInstruction(payload) && effects.length > 0) {
    return createPhrase("follows the test's script");
  }
  if (isLocalEventCommand(body)) return createPhrase("has a local event");
  if (Object(body).cents !== undefined) return createPhrase("gets the order", body, types);
  const isPost = effects.some(({ kind, payload }) =>
    kind === "send" && body !== undefined && Object(payload).post === body
  );
  return createPhrase(isPost ? "broadcasts" : "gets the command", body, types);
}

function createPhrase(text: string, data?: unknown, types?: DataTypes): RawPhrase {
  return { text, data, types };
}

/** Merges effects that send the same message to several nodes into one. */
function mergeEqualSends(effects: readonly TraceEffect[]): TraceEffect[] {
  const joinedEffects: TraceEffect[] = [];
  for (const effect of effects) {
    const last = joinedEffects.at(-1);
    const isSameMessage = effect.kind === "send" && last?.kind === "send" &&
      JSON.stringify(effect.payload) === JSON.stringify(last.payload);
    if (isSameMessage) {
      joinedEffects[joinedEffects.length - 1] = { ...last, to: `${last.to}, ${effect.to}` };
    } else joinedEffects.push(effect);
  }
  return joinedEffects;
}

function describeEffect({ kind, to, name, payload, types }: TraceEffect): RawPhrase {
  switch (kind) {
    case "send":
      return createPhrase(`sends to ${to}`, payload, types);
    case "setTimer": {
      const timer = isNumberedTimer(name) ? "its timer" : `the timer ${name}`;
      const delay = typeof payload === "number" ? ` to ${Math.round(payload)} ms` : "";
      return createPhrase(`sets ${timer}${delay}`);
    }
    case "clearTimer":
      return createPhrase(isNumberedTimer(name) ? "clears its timer" : `clears the timer ${name}`);
    case "save":
    case "write":
      return createPhrase(`${kind}s ${name}`, payload, types);
    case "sync":
      return createPhrase("syncs its disk");
    case "apply":
      return createPhrase(isOrder(payload) ? `charges in line ${name}` : "applies", payload, types);
    case "reply":
      return createPhrase(
        `answers command ${name}`,
        isUndefined(payload, types) ? undefined : payload,
        types,
      );
    case "note":
      return describeNote(name, payload, types);
  }
}

/**
 * Describes a note that the program wrote. The programs with clocks write a note called `event` for
 * each event, which contains more than readers need: only its timestamp or clock is shown.
 */
function describeNote(name: string | undefined, payload: unknown, types?: DataTypes): RawPhrase {
  const { stamp, clock } = Object(payload);
  if (name === "event" && stamp !== undefined) {
    return createPhrase("timestamp", stamp, selectTypes(types, "stamp"));
  }
  if (name === "event" && clock !== undefined) {
    return createPhrase("clock", clock, selectTypes(types, "clock"));
  }
  const call = describeCanCommit(name, payload, types);
  if (call !== undefined) return createPhrase(call);
  return createPhrase(name ?? "notes", readNoteData(name, payload, types), types);
}

/** Returns a note's data, if it has any. What a replica shows is always data, even undefined. */
export function readNoteData(
  name: string | undefined,
  payload: unknown,
  types?: DataTypes,
): unknown {
  return isUndefined(payload, types) && name !== "shows" ? undefined : payload;
}

/** Describes the note that records a participant's call of `canCommit`; undefined for others. */
export function describeCanCommit(
  name: string | undefined,
  payload: unknown,
  types?: DataTypes,
): string | undefined {
  const { id, isAble } = Object(payload);
  if (name !== "can commit" || isAble === undefined) return undefined;
  const answer = formatData(isAble, selectTypes(types, "isAble"));
  return `${types ? "can_commit" : "canCommit"}(${formatData(id)}) returns ${answer}`;
}

/** Returns whether a value of a trace stands for undefined. */
export function isUndefined(value: unknown, types?: DataTypes): boolean {
  return value === undefined || value === UNDEFINED_TEXT && types?.kind !== "string";
}
