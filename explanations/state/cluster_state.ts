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
import { applyChange, OmittedParts } from "./apply_change.ts";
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

/** State of a node after a step, as far as the trace contains it. */
export interface NodeView {
  readonly id: NodeId;
  /** The id with the node's role in the task, if it has one: "Bank n1". */
  readonly name: string;
  /** True for a node that does not run the learner's program, such as a scripted peer. */
  readonly isScripted: boolean;
  readonly provided?: ProvidedCode;
  readonly isRunning: boolean;
  readonly isPaused: boolean;
  /**
   * A node that is down has the fields that it lost. If the run has no `start`, a field is missing
   * until it changes.
   */
  readonly fields: Readonly<Record<string, unknown>>;
  readonly fieldTypes?: DataTypes;
  readonly disk: ReadonlyMap<string, StoredValue>;
  /** Time at which each timer fires, by name, in virtual milliseconds. */
  readonly timers: ReadonlyMap<string, number>;
  /** The commands that it has applied since it last started, by index. */
  readonly applied: ReadonlyMap<number, unknown>;
}

/** The state of all nodes after a step. */
export interface ClusterState {
  readonly nodes: readonly NodeView[];
  /** Links that are cut, each in one direction: `n1>n2`. */
  readonly cutLinks: ReadonlySet<string>;
}

export type RecordedRun = Pick<Counterexample, "trace" | "schedule" | "start">;

/** Returns the state after each step, from step 0. States share the objects that do not change. */
export function listClusterStates({ trace, schedule, start = [] }: RecordedRun): ClusterState[] {
  const { provided } = trace;
  const scriptedPeers = provided === undefined
    ? findScriptedPeers(trace.events, start)
    : new Set(trace.nodes.filter((id) => !runsProgram(provided[id])));
  const firstViews = trace.nodes.map((id) =>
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
  const states: ClusterState[] = [{ nodes: firstViews, cutLinks: new Set() }];
  const crashes = schedule.filter((action) => action.kind === "crash");
  let crashCount = 0;
  const tornNodes = new Set<NodeId | null>();
  const omitted = new Map(trace.nodes.map((id) => [id, new OmittedParts()]));
  for (const event of trace.events) {
    const { nodes, cutLinks } = states.at(-1)!;
    const losesUnsynced = event.kind === "crash" && crashes[crashCount++]?.losesUnsynced === true;
    // After a crash inside a handler, a restart lists only the fields that differ from the lost ones.
    const startsEmpty = event.kind === "restart" && !tornNodes.has(event.node);
    if (event.torn) tornNodes.add(event.node);
    else tornNodes.delete(event.node);
    const advance = (view: NodeView): NodeView => {
      if (event.kind === "crash") return crash(view, losesUnsynced);
      const changed = applyEvent(startsEmpty ? { ...view, fields: {} } : view, event);
      const fields = Object(omitted.get(view.id)!.hide(changed.fields, event.changes));
      const next = { ...changed, fields };
      return event.torn ? crash(next, !event.keepsCache) : next;
    };
    states.push({
      nodes: nodes.map((view) => view.id === event.node ? advance(view) : view),
      cutLinks: changeLinks(cutLinks, event),
    });
  }
  return states;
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
    fields: Object(start?.fields),
    ...start?.fieldTypes && { fieldTypes: start.fieldTypes },
    disk: new Map(),
    timers: new Map(start?.timers.map(({ name, atMs }) => [name, atMs])),
    applied: new Map(),
  };
  return applyEffects(view, start?.disk ?? [], 0);
}

function changeLinks(
  cutLinks: ReadonlySet<string>,
  { kind, payload }: TraceEvent,
): ReadonlySet<string> {
  if (kind === "settle") return new Set();
  if (kind !== "cut" && kind !== "heal") return cutLinks;
  const { from, to } = payload as { from: readonly NodeId[]; to: readonly NodeId[] };
  const links = new Set(
    from.flatMap((sender) => to.filter((id) => id !== sender).map((id) => `${sender}>${id}`)),
  );
  if (kind === "cut") return new Set([...cutLinks, ...links]);
  return new Set([...cutLinks].filter((link) => !links.has(link)));
}

function applyEvent(view: NodeView, event: TraceEvent): NodeView {
  const { kind, payload, effects, changes, fieldTypes, timeMs } = event;
  const next: NodeView = {
    ...view,
    ...kind === "start" && { isRunning: true },
    ...kind === "restart" && { isRunning: !view.provided?.staysDown, applied: new Map() },
    ...(kind === "pause" || kind === "resume") && { isPaused: kind === "pause" },
    ...fieldTypes && { fieldTypes },
    fields: Object(changes.reduce<unknown>(applyChange, view.fields)),
  };
  const expiry = kind === "fire" ? [{ kind: "clearTimer", name: String(payload) } as const] : [];
  return applyEffects(next, [...expiry, ...effects], timeMs);
}

function crash(view: NodeView, losesUnsynced: boolean): NodeView {
  const disk = [...view.disk].flatMap(([key, stored]) => {
    const kept = losesUnsynced && !stored.isDurable ? stored.overwritten : stored;
    return kept ? [[key, kept] as const] : [];
  });
  return { ...view, isRunning: false, isPaused: false, timers: new Map(), disk: new Map(disk) };
}

function applyEffects(view: NodeView, effects: readonly TraceEffect[], timeMs: number): NodeView {
  const timers = new Map(view.timers);
  const disk = effects.some(isDiskEffect) ? new Map(view.disk) : undefined;
  const applied = effects.some(({ kind }) => kind === "apply") ? new Map(view.applied) : undefined;
  for (const effect of effects) {
    const { kind, name = "", payload } = effect;
    if (kind === "setTimer") timers.set(name, timeMs + Number(payload));
    else if (kind === "clearTimer") timers.delete(name);
    else if (kind === "apply") applied!.set(Number(name), payload);
    else if (isDiskEffect(effect)) changeDisk(disk!, effect);
  }
  return { ...view, timers, disk: disk ?? view.disk, applied: applied ?? view.applied };
}

export function isDiskEffect({ kind }: TraceEffect): boolean {
  return kind === "save" || kind === "write" || kind === "sync";
}

function changeDisk(disk: Map<string, StoredValue>, effect: TraceEffect): void {
  const { kind, name = "", payload, types } = effect;
  const stored = { value: payload, ...types && { types } };
  if (kind === "write") {
    const old = disk.get(name);
    const overwritten = old?.isDurable ? old : old?.overwritten;
    disk.set(name, { ...stored, isDurable: false, ...overwritten && { overwritten } });
    return;
  }
  // Syncing one value also makes all earlier writes durable.
  for (const [key, each] of disk) if (!each.isDurable) disk.set(key, { ...each, isDurable: true });
  if (kind === "save") disk.set(name, { ...stored, isDurable: true });
}
