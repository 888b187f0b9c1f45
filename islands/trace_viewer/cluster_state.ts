import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type {
  Counterexample,
  DataTypes,
  InitialNodeState,
  NodeId,
  ProvidedCode,
  TraceEffect,
  TraceEvent,
} from "@/engine/types.ts";
import { runsProgram } from "@/engine/world/provided_code.ts";
import { applyChange } from "./apply_change.ts";
import { findScriptedPeers } from "./scripted_peers.ts";

/** A value that a node has written to its disk. */
export interface StoredValue {
  readonly value: unknown;
  readonly types?: DataTypes;
  /** False if a power failure would still lose it. */
  readonly isDurable: boolean;
  /** The value that a power failure would bring back. */
  readonly overwritten?: StoredValue;
}

/** State of a node after an event, as far as the trace contains it. */
export interface NodeView {
  readonly id: NodeId;
  /** The id with the node's role in the task, if it has one: "Bank n1". */
  readonly name: string;
  /** True for a node that does not run the learner's program, such as a scripted peer. */
  readonly isScripted: boolean;
  readonly provided?: ProvidedCode;
  isRunning: boolean;
  isPaused: boolean;
  /** The program's fields. If its first state is unknown, a field is missing until it changes. */
  fields: Map<string, unknown>;
  fieldTypes?: DataTypes;
  /** Types of the fields before the node's latest event. */
  earlierFieldTypes?: DataTypes;
  readonly disk: Map<string, StoredValue>;
  /** Time at which each timer fires, by name, in virtual milliseconds. */
  readonly timers: Map<string, number>;
}

/** The state of all nodes after an event. */
export interface ClusterState {
  readonly nodes: readonly NodeView[];
  /** Links that are cut, each in one direction: `n1>n2`. */
  readonly cutLinks: ReadonlySet<string>;
}

/**
 * Returns the state of every node after the first `eventCount` events. It always replays the trace
 * from its beginning: that takes a few milliseconds for 2,000 events, and needs no cache that could
 * be wrong.
 */
export function computeClusterState(
  { trace, schedule, start: recordedStart = [] }: Counterexample,
  eventCount: number,
  start: readonly InitialNodeState[] = recordedStart,
): ClusterState {
  const { provided } = trace;
  const scriptedPeers = provided === undefined
    ? findScriptedPeers(trace.events, start)
    : new Set(trace.nodes.filter((id) => !runsProgram(provided[id])));
  const nodes = trace.nodes.map((id) =>
    createInitialView(
      {
        id,
        name: nameNode(trace, id),
        isScripted: scriptedPeers.has(id),
        provided: provided?.[id],
      },
      start.find(({ node }) => node === id),
    )
  );
  const viewsById = new Map(nodes.map((view) => [view.id, view]));
  const cutLinks = new Set<string>();
  const crashes = schedule.filter((action) => action.kind === "crash");
  let crashCount = 0;
  const erasedFields = new Map<NodeId, NodeView["fields"]>();
  trace.events.slice(0, eventCount).forEach((event) => {
    if (event.kind === "cut" || event.kind === "heal") setLinks(cutLinks, event);
    if (event.kind === "settle") cutLinks.clear();
    const view = event.node === null ? undefined : viewsById.get(event.node);
    if (view === undefined) return;
    const isPowerFailure = event.kind === "crash" && crashes[crashCount++]?.losesUnsynced === true;
    // After a crash inside a handler, the trace only contains the fields that differ from those
    // before the crash. So restore the fields from before the crash first.
    if (event.kind === "restart") view.fields = erasedFields.get(view.id) ?? view.fields;
    erasedFields.delete(view.id);
    applyEvent(view, event, isPowerFailure);
    if (event.torn) {
      erasedFields.set(view.id, view.fields);
      crash(view, !event.keepsCache);
    }
  });
  return { nodes, cutLinks };
}

/**
 * Returns the node that runs the program and acted last, up to an event. Undefined if no node runs
 * the program.
 */
export function findCurrentNode(
  { nodes }: ClusterState,
  events: readonly TraceEvent[],
  row: number,
): NodeView | undefined {
  const views = nodes.filter(({ isScripted }) => !isScripted);
  // A shared object survives the crash that erases a node's copy of it.
  const event = events.slice(0, row + 1).findLast(({ node }) =>
    views.some(({ id, provided, isRunning }) => id === node && (isRunning || !provided?.isShared))
  );
  return views.find(({ id }) => id === event?.node) ?? views[0];
}

/** Returns whether one of the node's timers should have fired already. */
export function hasLateTimer({ isScripted, timers }: NodeView, nowMs: number): boolean {
  return !isScripted && [...timers.values()].some((atMs) => isTimerLate(atMs, nowMs));
}

/**
 * Returns whether a timer that was due at `atMs` is late. Ignores fractions of a millisecond, which
 * the viewer does not show.
 */
export function isTimerLate(atMs: number, nowMs: number): boolean {
  return Math.round(atMs) < Math.round(nowMs);
}

/** Returns a node's state before the first event. Without `start`, it is unknown, and left empty. */
function createInitialView(
  identity: Pick<NodeView, "id" | "name" | "isScripted" | "provided">,
  start: InitialNodeState | undefined,
): NodeView {
  const view: NodeView = {
    ...identity,
    isRunning: true,
    isPaused: false,
    fields: new Map(Object.entries(start?.fields ?? {})),
    ...start?.fieldTypes && { fieldTypes: start.fieldTypes },
    disk: new Map(),
    timers: new Map(start?.timers.map(({ name, atMs }) => [name, atMs])),
  };
  for (const effect of start?.disk ?? []) applyEffect(view, effect, 0);
  return view;
}

function setLinks(cutLinks: Set<string>, { kind, payload }: TraceEvent): void {
  const { from, to } = payload as { from: readonly NodeId[]; to: readonly NodeId[] };
  for (const sender of from) {
    for (const receiver of to) {
      if (sender === receiver) continue;
      if (kind === "cut") cutLinks.add(`${sender}>${receiver}`);
      else cutLinks.delete(`${sender}>${receiver}`);
    }
  }
}

function applyEvent(view: NodeView, event: TraceEvent, isPowerFailure: boolean): void {
  if (event.kind === "fire") view.timers.delete(String(event.payload));
  if (event.kind === "crash") crash(view, isPowerFailure);
  if (event.kind === "restart") view.isRunning = !view.provided?.staysDown;
  if (event.kind === "start") view.isRunning = true;
  if (event.kind === "pause" || event.kind === "resume") view.isPaused = event.kind === "pause";
  for (const effect of event.effects) applyEffect(view, effect, event.timeMs);
  if (view.fieldTypes) view.earlierFieldTypes = view.fieldTypes;
  if (event.fieldTypes) view.fieldTypes = event.fieldTypes;
  const fields = event.changes.reduce(applyChange, Object.fromEntries(view.fields));
  view.fields = new Map(Object.entries(Object(fields)));
}

function crash(view: NodeView, isPowerFailure: boolean): void {
  view.isRunning = false;
  view.isPaused = false;
  view.fields = new Map();
  view.timers.clear();
  for (const [key, { isDurable, overwritten }] of view.disk) {
    if (!isPowerFailure || isDurable) continue;
    if (overwritten === undefined) view.disk.delete(key);
    else view.disk.set(key, overwritten);
  }
}

function applyEffect(view: NodeView, effect: TraceEffect, timeMs: number): void {
  const { kind, name = "", payload, types } = effect;
  const stored = { value: payload, ...types && { types } };
  if (kind === "setTimer") view.timers.set(name, timeMs + Number(payload));
  else if (kind === "clearTimer") view.timers.delete(name);
  else if (kind === "write") {
    const old = view.disk.get(name);
    const overwritten = old?.isDurable ? old : old?.overwritten;
    view.disk.set(name, { ...stored, isDurable: false, ...overwritten && { overwritten } });
  } else if (kind === "save" || kind === "sync") {
    // Syncing one value also makes all earlier writes durable.
    for (const [key, each] of view.disk) view.disk.set(key, { ...each, isDurable: true });
    if (kind === "save") view.disk.set(name, { ...stored, isDurable: true });
  }
}
