import {
  type Action,
  type Command,
  type DataTypes,
  type Effect,
  type InitialNodeState,
  type ProvidedCode,
  type Trace,
  TRACE_VERSION,
  type TraceEffect,
  type TraceEvent,
} from "../types.ts";
import { callGuest, type Guest, GuestExceptionError } from "./guest.ts";
import { describePayload } from "./notation.ts";
import type { PendingEvent } from "./pending_event.ts";
import { isProvidedKey, isProvidedMessage } from "./provided_code.ts";
import { changesBetween, type Json, toJson } from "./to_json.ts";
import type { World, WorldRecorder } from "./world.ts";

type EventDraft = { -readonly [Key in keyof TraceEvent]: TraceEvent[Key] } & {
  effects: TraceEffect[];
  causes: number[];
};

export interface RecorderOptions {
  /**
   * Maximum number of events to describe in the trace (describing is ten times as slow as running).
   * Default: all. The schedule is always complete.
   */
  readonly eventsMax?: number;
}

/**
 * Records a run: the schedule, which is enough to repeat it, and the trace, which is enough to show
 * it. Recording draws no random numbers, so it does not change the run.
 */
export class Recorder implements WorldRecorder {
  readonly schedule: Action[] = [];
  /** Step number of each action of the schedule. */
  readonly steps: number[] = [];
  readonly events: TraceEvent[] = [];
  readonly #guest: Guest;
  readonly #eventsMax: number;
  readonly #states = new Map<string, Json>();
  /** By node: the last `fieldTypes` in the trace, as JSON. */
  readonly #fieldTypes = new Map<string, string | undefined>();
  #draft: EventDraft | undefined;
  #previousStep = 0;

  constructor(guest: Guest, { eventsMax = Infinity }: RecorderOptions = {}) {
    this.#guest = guest;
    this.#eventsMax = eventsMax;
  }

  /** Returns the run so far as a trace. */
  trace(slug: string, seed: number, world: World): Trace {
    return { version: TRACE_VERSION, slug, seed, nodes: world.nodes, events: this.events };
  }

  /**
   * Called at the start of a node's step. `previousStep`, the node's last step, becomes a cause of
   * the new one.
   */
  beginStep(_world: World, previousStep: number): void {
    this.#previousStep = previousStep;
  }

  deliver(world: World, message: PendingEvent, torn: number | undefined): void {
    this.#recordAction(
      world,
      () => ({ kind: "deliver", message: world.nameOf(message), ...createTiming(world, torn) }),
    );
    const draft = this.#beginEvent(world, "deliver", world.nodes[message.node]);
    if (draft === undefined) return;
    addCause(draft, message.causeStep);
    Object.assign(draft, describeMessage(world, message));
  }

  drop(world: World, message: PendingEvent): void {
    this.#recordNetworkFault(world, "drop", message);
  }

  duplicate(world: World, message: PendingEvent): void {
    this.#recordNetworkFault(world, "duplicate", message);
  }

  fire(world: World, timer: PendingEvent, torn: number | undefined): void {
    const node = world.nodes[timer.node];
    this.#recordAction(
      world,
      () => ({ kind: "fire", node, timer: timer.name, ...createTiming(world, torn) }),
    );
    const draft = this.#beginEvent(world, "fire", node);
    if (draft === undefined) return;
    draft.payload = timer.name;
    addCause(draft, timer.causeStep);
  }

  command(world: World, index: number, command: Command, torn: number | undefined): void {
    const node = world.nodes[index];
    this.#recordAction(
      world,
      () => ({ kind: "command", node, command, ...createTiming(world, torn) }),
    );
    const draft = this.#beginEvent(world, "command", node);
    if (draft !== undefined) Object.assign(draft, describePayload(command));
  }

  crash(world: World, index: number, losesUnsynced: boolean): void {
    const node = world.nodes[index];
    this.#recordAction(world, () => ({ kind: "crash", node, losesUnsynced, atMs: world.nowMs }));
    this.#beginEvent(world, "crash", node);
    this.#states.delete(node);
  }

  changeNode(world: World, kind: "restart" | "pause" | "resume", index: number): void {
    const node = world.nodes[index];
    this.#recordAction(world, () => ({ kind, node, atMs: world.nowMs }));
    this.#beginEvent(world, kind, node);
  }

  changeLinks(
    world: World,
    kind: "cut" | "heal",
    from: readonly number[],
    to: readonly number[],
  ): void {
    const names = {
      from: from.map((index) => world.nodes[index]),
      to: to.map((index) => world.nodes[index]),
    };
    this.#recordAction(world, () => ({ kind, ...names, atMs: world.nowMs }));
    const draft = this.#beginEvent(world, kind, null);
    if (draft !== undefined) draft.payload = names;
  }

  skew(world: World, index: number, byMs: number): void {
    const node = world.nodes[index];
    this.#recordAction(world, () => ({ kind: "skew", node, byMs, atMs: world.nowMs }));
    const draft = this.#beginEvent(world, "skew", node);
    if (draft !== undefined) draft.payload = byMs;
  }

  settle(world: World, forMs: number): void {
    this.#recordAction(world, () => ({ kind: "settle", forMs, atMs: world.nowMs }));
    const draft = this.#beginEvent(world, "settle", null);
    if (draft !== undefined) draft.payload = forMs;
  }

  effect(world: World, effect: Effect, sent: PendingEvent | undefined): void {
    this.#draft?.effects.push(describeEffect(world, effect, { code: this.#findCode(world), sent }));
  }

  /** Called when a node crashes inside a handler, with the effects that do not happen. */
  tear(world: World, effects: readonly Effect[], torn: number): void {
    // A `CrashChooser` decides only after the action has been recorded.
    this.schedule.push({ ...this.schedule.pop(), torn } as Action);
    if (this.#draft === undefined) return;
    this.#draft.torn = true;
    this.#draft.prevented = effects.map((effect) =>
      "key" in effect
        ? { kind: effect.kind, name: effect.key }
        : describeEffect(world, effect, { code: this.#findCode(world) })
    );
    if (world.faults.tornKeepsCache) this.#draft.keepsCache = true;
  }

  threw(message: string): void {
    if (this.#draft !== undefined) this.#draft.threw = message;
  }

  /** Called after a handler. Records which of the node's fields changed. */
  afterHandler(world: World, index: number): void {
    // Record a node's initial state as well: it is needed to compute the changes of its first
    // event.
    if (this.#draft === undefined && this.#isFull) return;
    const id = world.nodes[index];
    const state = describeNode(this.#guest, world, index);
    const before = this.#states.get(id) ?? {};
    this.#states.set(id, state);
    if (this.#draft?.node !== id) return;
    this.#draft.changes = changesBetween(before, state);
    const fieldTypes = findFieldTypes(this.#guest, world.states[index].process.node, state);
    const text = JSON.stringify(fieldTypes);
    if (text !== this.#fieldTypes.get(id)) this.#draft.fieldTypes = fieldTypes;
    this.#fieldTypes.set(id, text);
  }

  /** Returns the exercise's code at the node of the current event, if it has any. */
  #findCode(world: World): ProvidedCode | undefined {
    return world.states[world.indexOf(this.#draft?.node ?? "")]?.provided;
  }

  get #isFull(): boolean {
    return this.events.length >= this.#eventsMax;
  }

  #recordAction(world: World, describe: () => Action): void {
    // The `settle` action implies everything that happens during it.
    if (world.isSettling) return;
    this.schedule.push(describe());
    this.steps.push(world.step);
  }

  #recordNetworkFault(world: World, kind: "drop" | "duplicate", message: PendingEvent): void {
    this.#recordAction(world, () => ({ kind, message: world.nameOf(message), atMs: world.nowMs }));
    const draft = this.#beginEvent(world, kind, null);
    if (draft === undefined) return;
    addCause(draft, message.causeStep);
    Object.assign(draft, describeMessage(world, message));
  }

  /** Adds an event to the trace, unless the trace is full. */
  #beginEvent(
    world: World,
    kind: TraceEvent["kind"],
    node: string | null,
  ): EventDraft | undefined {
    if (this.#isFull) return this.#draft = undefined;
    const draft: EventDraft = {
      step: world.step,
      timeMs: world.nowMs,
      node,
      kind,
      causes: [],
      effects: [],
      changes: [],
    };
    if (node !== null) addCause(draft, this.#previousStep);
    if (node !== null && this.#guest.notation) draft.types = {};
    this.#draft = draft;
    this.events.push(draft);
    return draft;
  }
}

/** Returns the field `provided` of a world's trace, if it needs one. */
export function listProvidedNodes({ nodes, states }: World): Pick<Trace, "provided"> {
  const entries = states.flatMap(({ provided }, index) =>
    provided ? [[nodes[index], provided]] : []
  );
  return entries.length === 0 ? {} : { provided: Object.fromEntries(entries) };
}

/** Returns the state of a world's nodes before its first step. */
export function describeStart(guest: Guest, world: World): InitialNodeState[] {
  return world.states.map(({ process, provided: code, timers }, index) => {
    const fields = describeNode(guest, world, index);
    const fieldTypes = findFieldTypes(guest, process.node, fields);
    const disk = [
      ...[...process.durable].map(([key, value]): Effect => ({ kind: "save", key, value })),
      ...[...process.unsynced].map(([key, value]): Effect => ({ kind: "write", key, value })),
    ].map((effect) => describeEffect(world, effect, { code }));
    return {
      node: world.nodes[index],
      fields,
      ...fieldTypes && { fieldTypes },
      timers: [...timers.values()].map(({ name, atMs }) => ({ name, atMs })),
      ...disk.length > 0 && { disk },
    };
  });
}

/** Returns a node's fields as JSON data. */
export function describeNode(guest: Guest, world: World, index: number): Json {
  const { node, context } = world.states[index].process;
  // An exercise may give the program a context of its own, which borrows this one's functions.
  const isContext = (value: object) =>
    Object.getOwnPropertyDescriptor(value, "random")?.value === context.random && "peers" in value;
  try {
    return callGuest(guest, () => toJson(node ?? {}, isContext, guest.listPrivateFields));
  } catch (error) {
    // A getter of the program threw. Leave out this node's state.
    if (error instanceof GuestExceptionError) return {};
    throw error;
  }
}

/** Returns the types of `fields`, the result of `describeNode`, if the language has its own. */
export function findFieldTypes(
  guest: Guest,
  node: object | undefined,
  fields: Json,
): DataTypes | undefined {
  const { notation } = guest;
  try {
    return notation && callGuest(guest, () => notation.findTypes(node, fields));
  } catch (error) {
    if (error instanceof GuestExceptionError) return {};
    throw error;
  }
}

function addCause(draft: EventDraft, step: number): void {
  if (step > 0 && !draft.causes.includes(step)) draft.causes.push(step);
}

function createTiming(world: World, torn: number | undefined): { atMs: number; torn?: number } {
  return torn === undefined ? { atMs: world.nowMs } : { atMs: world.nowMs, torn };
}

function describeMessage(world: World, message: PendingEvent): Partial<EventDraft> {
  const from = world.nodes[message.from];
  const name = `${from}>${world.nodes[message.node]}#${message.ordinal}`;
  const code = world.states[message.from].provided;
  const isProvided = isProvidedMessage(code, world.nodes[message.node], message.payload);
  return { from, message: name, ...describePayload(message.payload, isProvided) };
}

function describeEffect(
  world: World,
  effect: Effect,
  { code, sent }: { readonly code?: ProvidedCode; readonly sent?: PendingEvent },
): TraceEffect {
  switch (effect.kind) {
    case "send": {
      const message = sent === undefined
        ? null
        : `${world.nodes[sent.from]}>${effect.to}#${sent.ordinal}`;
      return {
        kind: "send",
        message,
        to: effect.to,
        ...describePayload(effect.message, isProvidedMessage(code, effect.to, effect.message)),
      };
    }
    case "setTimer":
      return { kind: "setTimer", name: effect.name, payload: effect.delayMs };
    case "clearTimer":
      return { kind: "clearTimer", name: effect.name };
    case "save":
    case "write":
      return {
        kind: effect.kind,
        name: effect.key,
        ...describePayload(effect.value, isProvidedKey(code, effect.key)),
      };
    case "sync":
      return { kind: "sync" };
    case "apply":
      return { kind: "apply", name: String(effect.index), ...describePayload(effect.command) };
    case "reply":
      return { kind: "reply", name: effect.id, ...describePayload(effect.result) };
    case "note":
      return { kind: "note", name: effect.label, ...describePayload(effect.data) };
  }
}
