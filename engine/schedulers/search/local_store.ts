import type { Context, Data, Effect, Node, Observation } from "../../types.ts";
import { copyData } from "../../world/copy_data.ts";
import { encode } from "../../world/encode.ts";
import type { Exports, Guest } from "../../world/guest.ts";
import type { Process } from "../../world/process.ts";
import type { Random } from "../../world/random.ts";
import { cloneGraph, Cloner, encodeGraph, type EncodeOptions, NotCopyableError } from "./graph.ts";
import type { Input, PastInput } from "./input_log.ts";
import { isSameGraph } from "./is_same_graph.ts";
import { type OrderedState, ReorderedStates } from "./reordered_states.ts";
import { StateRevealer } from "./reveal_state.ts";
import type { Permutation } from "./symmetry.ts";

/** State of one node: its fields, its disk and its timers. Many global states share it. */
export interface LocalState extends OrderedState {
  readonly id: number;
  readonly node: number;
  readonly isRunning: boolean;
  /** The program's object; undefined while the node is down, or if it cannot be copied. */
  readonly object: Node | undefined;
  /** The data that stands for the object in comparisons, if it cannot be copied. */
  readonly revealed?: unknown;
  readonly cloner: Cloner<Node> | undefined;
  readonly durable: ReadonlyMap<string, Data>;
  readonly unsynced: ReadonlyMap<string, Data>;
  /**
   * When each timer is due, by the node's own clock. During a search, that clock only advances when
   * one of the node's timers fires.
   */
  readonly timers: ReadonlyMap<string, number>;
  readonly clockMs: number;
  /**
   * Last step before this state. The steps since the node's last start are enough to rebuild the
   * program's object.
   */
  readonly history: PreviousStep | undefined;
  /** Steps from this state that are already known, by number of their input. */
  readonly transitions: Map<number, Transition>;
  /** Results of `LocalStore.rename`, by index of the permutation. */
  readonly renamed: number[];
}

/** The parts of a local state that distinguish it from others. */
type LocalContent =
  & Pick<LocalState, "node" | "durable" | "unsynced" | "timers" | "clockMs">
  & Partial<Pick<LocalState, "object" | "revealed" | "history">>;

/** The two ways to get an object of a local state: by copying, or by replaying. */
type ObjectSource = Pick<LocalState, "cloner" | "history">;

/** The last step on the way to a local state. */
interface PreviousStep {
  readonly before: LocalState;
  readonly inputId: number;
  /** Values that the node read from its environment. Only set for steps before the search. */
  readonly read?: Readings;
}

interface Readings {
  readonly clockMs: number;
  /** Results of `random()`, in order. */
  readonly randomResults: readonly number[];
}

/**
 * Effects of an input on a node. Handlers are deterministic, so they are computed once and cached.
 */
export interface Transition {
  readonly id: number;
  readonly to: LocalState;
  readonly effects: readonly Effect[];
  /** Events that the monitors observe. */
  readonly observations: readonly Observation[];
  readonly isException: boolean;
}

/**
 * Thrown if the program hides part of its state: a part cannot be read, or the same input has
 * different results in equal states.
 */
export class HiddenStateError extends Error {
  override name = "HiddenState";
}

/**
 * Thrown if the program reads its clock, but the search does not treat the time as part of a node's
 * state.
 */
export class ClockReadError extends Error {
  override name = "ReadsClock";
}

/**
 * When two nodes that cannot be copied count as equal:
 *
 * - "whole state": if all their parts are. A part that cannot be read throws `HiddenStateError`.
 * - "inputs": if they have had the same inputs. That merges few states, so a search stays shallow.
 * - "visible state": if the parts that can be read are. A search goes deep, but may skip states.
 */
export type NodeComparison = "whole state" | "inputs" | "visible state";

export interface LocalStoreOptions {
  readonly processes: readonly Process[];
  readonly programs: readonly Exports[];
  readonly spawn: (context: Context, program: Exports) => Node;
  readonly guest: Guest;
  /** False: nodes are rebuilt by replaying their inputs, since the program cannot be copied. */
  readonly canCopy: boolean;
  /** Only if `canCopy` is false. Default: "inputs". */
  readonly comparison?: NodeComparison;
  /** True: the node's own clock is part of its state. */
  readonly hasClock: boolean;
  /** True: the order in which a node filled a Map or Set is part of its state. */
  readonly hasOrder?: boolean;
  /** True: the self-test repeats every step, not only a sample. */
  readonly testsAllSteps?: boolean;
  /** Constant result of `random()`. */
  readonly dice: number;
}

/**
 * Steps for which a self-test compares the copied state with a replayed one: the first 32, and then
 * every 256th.
 */
const SELF_TEST_FIRST_STEPS = 32;
const SELF_TEST_INTERVAL = 256;

/**
 * Maximum number of orders of Map and Set entries that are tested for each state. A program that
 * depends on the order shows that in the first few.
 */
const ORDERS_MAX = 24;

/**
 * Interns all states that single nodes reach in a search, and caches what every input does to them.
 * A node often meets the same input in the same state while other nodes differ: its handler then
 * runs only once. This makes the search fast (compare Guerraoui and Yabandeh, "Model checking a
 * networked system without the network", NSDI 2011).
 */
export class LocalStore {
  readonly #options: LocalStoreOptions;
  readonly #locals: LocalState[] = [];
  readonly #byKey = new Map<string, LocalState>();
  readonly #inputs: Input[] = [];
  readonly #inputIds = new Map<string, number>();
  readonly #canonicalIds = new Map<string, number>();
  /** The contexts, the programs, and their functions. */
  readonly #kept = new WeakSet<object>();
  readonly #keep = (value: object): boolean => this.#kept.has(value);
  /** By node: the instance of the program that it has started with last. */
  readonly #programs: Exports[];
  readonly #revealer: StateRevealer;
  /** By node: the state of its live object, while replaying. A step from there needs no replay. */
  readonly #liveSources: (ObjectSource | undefined)[] = [];
  /** Options for encoding objects so that those with the same text always behave the same. */
  readonly #exactOptions: EncodeOptions;
  /** The order of Map and Set entries in the object that is being interned. */
  #order = "";
  readonly #constantRandom: Pick<Random, "unit">;
  readonly #reordered = new ReorderedStates<LocalState, ObjectSource, number>({
    reader: "node",
    ordersMax: ORDERS_MAX,
    inputsOf: (local) => local.transitions.keys(),
    isSame: (local, source, inputId) => this.#hasSameResult(local, source, inputId),
  });
  #transitionCount = 0;
  #hasReadClock = false;

  constructor(options: LocalStoreOptions) {
    this.#options = options;
    this.#programs = [...options.programs];
    for (const { context } of options.processes) this.#share(context);
    for (const program of options.programs) this.#share(program);
    this.#revealer = new StateRevealer(options.guest, this.#keep);
    this.#exactOptions = {
      keep: this.#keep,
      isOrdered: true,
      onReorder: options.hasOrder ? undefined : (part) => this.#order += part,
    };
    this.#constantRandom = { unit: () => options.dice };
  }

  #share(shared: object): void {
    this.#kept.add(shared);
    for (const value of Object.values(shared)) {
      if (typeof value === "function") this.#kept.add(value);
    }
  }

  get(id: number): LocalState {
    return this.#locals[id];
  }

  get size(): number {
    return this.#locals.length;
  }

  /** Returns the number of an input, for `run`. */
  internInput(input: Input): number {
    const key = encode(input);
    const known = this.#inputIds.get(key);
    if (known !== undefined) return known;
    this.#inputs.push(input);
    this.#inputIds.set(key, this.#inputs.length - 1);
    return this.#inputs.length - 1;
  }

  /** Returns the state of a node that is down, given the contents of its disk. */
  down(
    node: number,
    durable: ReadonlyMap<string, Data>,
    unsynced: ReadonlyMap<string, Data>,
  ): LocalState {
    return this.#intern({ node, durable, unsynced, timers: new Map(), clockMs: 0 });
  }

  /** Returns the current state of a world's process, together with its history. */
  capture(
    node: number,
    now: { readonly timers: ReadonlyMap<string, number>; readonly clockMs: number },
    past: readonly PastInput[],
    random: Pick<Random, "unit">,
  ): LocalState {
    const process = this.#options.processes[node];
    const disk = { durable: new Map(process.durable), unsynced: new Map(process.unsynced) };
    const copy = this.#options.canCopy ? cloneGraph(process.node, this.#keep) : undefined;
    const history = this.#retrace(node, past, random);
    return this.#intern({ node, ...disk, ...now, object: copy ?? process.node, history });
  }

  /**
   * Repeats what a node did before the search, with the same clock and random numbers, and returns
   * its history since its last start.
   */
  #retrace(
    node: number,
    past: readonly PastInput[],
    random: Pick<Random, "unit">,
  ): PreviousStep | undefined {
    const process = this.#options.processes[node];
    let previousStep: PreviousStep | undefined;
    let effects: readonly Effect[] = [];
    for (const { input, clockMs, durable, unsynced } of past) {
      const before = input.kind === "boot"
        ? this.down(node, durable, unsynced)
        : this.#createIntermediateState(previousStep!, effects);
      lendDisk(process, before);
      process.effects = [];
      const numbers: number[] = [];
      const unit = () => {
        numbers.push(random.unit());
        return numbers.at(-1)!;
      };
      this.#runHandler(process, input, clockMs, { unit });
      effects = process.effects;
      previousStep = {
        before,
        inputId: this.internInput(input),
        read: { clockMs, randomResults: numbers },
      };
    }
    process.effects = [];
    return previousStep;
  }

  /** Creates a state between two steps before the search. It is never part of the search. */
  #createIntermediateState(previousStep: PreviousStep, effects: readonly Effect[]): LocalState {
    const { before, read } = previousStep;
    return {
      id: --this.#intermediateStateCount,
      node: before.node,
      isRunning: true,
      object: undefined,
      cloner: undefined,
      ...diskAfter(before, effects),
      timers: before.timers,
      clockMs: read!.clockMs,
      history: previousStep,
      transitions: new Map(),
      renamed: [],
      order: "",
    };
  }
  #intermediateStateCount = 0;

  /** Crashes a node: it loses its memory and timers. */
  crash(local: LocalState, losesUnsynced: boolean): LocalState {
    const unsynced = losesUnsynced ? new Map() : local.unsynced;
    return this.down(local.node, local.durable, unsynced);
  }

  /** Crashes a node inside a handler, after some of its effects, with a power failure. */
  crashInsideHandler(local: LocalState, transition: Transition, effects: number): LocalState {
    const disk = diskAfter(local, transition.effects.slice(0, effects));
    return this.down(local.node, disk.durable, new Map());
  }

  /** Applies an input to a node in a given state. */
  run(local: LocalState, inputId: number): Transition {
    return local.transitions.get(inputId) ?? this.#addTransition(local, inputId);
  }

  #addTransition(local: LocalState, inputId: number): Transition {
    const transition = this.#computeTransition(local, inputId);
    local.transitions.set(inputId, transition);
    const { id, isException } = transition;
    // A copy may lack private fields, and then throws where the original would not. So verify
    // exceptions.
    const isTested = isException || id < SELF_TEST_FIRST_STEPS || id % SELF_TEST_INTERVAL === 0 ||
      this.#options.testsAllSteps;
    if (this.#options.canCopy && isTested) this.#selfTest(local, inputId, transition);
    this.#reordered.testStep(local, inputId);
    return transition;
  }

  /** Returns whether a step has the same result with another object as with the state's own. */
  #hasSameResult(local: LocalState, source: ObjectSource, inputId: number): boolean {
    const expected = local.transitions.get(inputId)!;
    const { to, effects, threw } = this.#applyInput(local, inputId, source);
    return to === expected.to && (threw !== undefined) === expected.isException &&
      isSameGraph(effects, expected.effects);
  }

  /**
   * Returns a number for the state that results from renaming the nodes. Two results get the same
   * number exactly if they are equal.
   */
  rename(local: LocalState, permutation: Permutation): number {
    const known = local.renamed[permutation.index];
    if (known !== undefined) return known;
    const how = { keep: this.#keep, isOrdered: false, rename: permutation.names };
    const key = this.#describe(local, how);
    const renamed = this.#canonicalIds.get(key) ?? this.#canonicalIds.size;
    this.#canonicalIds.set(key, renamed);
    local.renamed[permutation.index] = renamed;
    return renamed;
  }

  #computeTransition(local: LocalState, inputId: number): Transition {
    const { to, effects, threw } = this.#applyInput(local, inputId);
    if (this.#hasReadClock && !this.#options.hasClock) throw new ClockReadError();
    return {
      id: this.#transitionCount++,
      to,
      effects,
      observations: observationsOf(this.#inputs[inputId], effects, threw),
      isException: threw !== undefined,
    };
  }

  /** Runs the handler for an input, on a copy of the state's own object or of another one. */
  #applyInput(
    local: LocalState,
    inputId: number,
    source: ObjectSource = local,
  ): { readonly to: LocalState; readonly effects: readonly Effect[]; readonly threw?: string } {
    const process = this.#options.processes[local.node];
    const input = this.#inputs[inputId];
    this.#restore(local, source);
    const clockMs = clockAt(local, input);
    const exceptionMessage = this.#runHandler(process, input, clockMs);
    const effects = process.effects;
    process.effects = [];
    const timers = timersAfter(local, input, effects, clockMs);
    const { durable, unsynced } = diskAfter(local, effects);
    const object = process.node;
    const history = { before: local, inputId };
    // Nodes ignore many messages, and comparing is cheaper than interning.
    const isUnchanged = this.#options.canCopy && timers === local.timers &&
      durable === local.durable && isSameGraph(object, source.cloner?.original);
    const to = isUnchanged
      ? local
      : this.#intern({ node: local.node, durable, unsynced, timers, clockMs, object, history });
    return { to, effects, threw: exceptionMessage };
  }

  /**
   * Puts the process into a state: by copying the object, or by replaying all inputs since its last
   * start.
   */
  #restore(local: LocalState, source: ObjectSource): void {
    const process = this.#options.processes[local.node];
    if (this.#options.canCopy || source.history === undefined) {
      process.node = source.cloner?.clone();
    } else if (this.#liveSources[local.node] !== source) this.#replay(source.history);
    this.#liveSources[local.node] = undefined;
    process.effects = [];
    process.isRunning = local.isRunning;
    lendDisk(process, local);
  }

  /** Repeats all inputs from a node's last start up to a step. Returns that step's exception. */
  #replay(last: PreviousStep): string | undefined {
    const process = this.#options.processes[last.before.node];
    const steps = [last];
    for (let at = last.before; at.history !== undefined; at = at.history.before) {
      steps.push(at.history);
    }
    let exceptionMessage: string | undefined;
    for (const { before, inputId, read } of steps.reverse()) {
      const input = this.#inputs[inputId];
      lendDisk(process, before);
      process.effects = [];
      exceptionMessage = this.#rerunHandler(
        process,
        input,
        read ?? { clockMs: clockAt(before, input) },
      );
    }
    return exceptionMessage;
  }

  /** Runs a handler again with the values it read the first time. */
  #rerunHandler(
    process: Process,
    input: Input,
    { clockMs, randomResults: results }: Partial<Readings> & Pick<Readings, "clockMs">,
  ): string | undefined {
    let drawnCount = 0;
    const random = results && { unit: () => results[drawnCount++] ?? 0 };
    return this.#runHandler(process, input, clockMs, random);
  }

  #runHandler(
    process: Process,
    input: Input,
    clockMs: number,
    random: Pick<Random, "unit"> = this.#constantRandom,
  ): string | undefined {
    const { guest, spawn } = this.#options;
    process.environment.random = random;
    let thrown: unknown;
    let hasThrown = false;
    this.#watchClock(process, clockMs);
    const program = input.kind === "boot" ? this.#restartProgram(process) : undefined;
    guest.enter();
    try {
      if (program !== undefined) process.node = spawn(process.context, program);
      callHandler(process.node!, input);
    } catch (error) {
      thrown = error;
      hasThrown = true;
    } finally {
      guest.leave();
    }
    return hasThrown ? guest.explain(thrown) : undefined;
  }

  /** Returns the program for a node that starts, with its variables as the file declares them. */
  #restartProgram(process: Process): Exports {
    const { guest, processes, canCopy } = this.#options;
    const node = processes.indexOf(process);
    if (canCopy) guest.restart?.(this.#programs[node]);
    else {
      guest.discard?.(this.#programs[node]);
      this.#programs[node] = guest.instantiate(process.context.random);
      this.#share(this.#programs[node]);
    }
    return this.#programs[node];
  }

  #watchClock(process: Process, clockMs: number): void {
    this.#clockMs = clockMs;
    if (
      Object.getOwnPropertyDescriptor(process.environment, "localNowMs")!.get === this.#readClock
    ) {
      return;
    }
    Object.defineProperty(process.environment, "localNowMs", {
      configurable: true,
      get: this.#readClock,
    });
  }
  /** Time on the clock of the node whose handler is running. */
  #clockMs = 0;
  readonly #readClock = (): number => {
    this.#hasReadClock = true;
    return this.#clockMs;
  };

  /** Repeats all inputs since the last start without copying anything, and compares the result. */
  #selfTest(local: LocalState, inputId: number, transition: Transition): void {
    const process = this.#options.processes[local.node];
    const exceptionMessage = this.#replay({ before: local, inputId });
    const isSame = (exceptionMessage !== undefined) === transition.isException &&
      encode(process.effects) === encode(transition.effects) &&
      this.#encodeForTest(process.node) === this.#encodeForTest(transition.to.object);
    process.effects = [];
    if (isSame) return;
    const { kind } = this.#inputs[inputId];
    throw new HiddenStateError(`A ${kind} did different things to equal states`);
  }

  /** A sample of steps can afford to look for parts that copies lose, such as a field of an array. */
  #encodeForTest(object: Node | undefined): string {
    const revealed = this.#options.testsAllSteps ? undefined : this.#revealer.reveal(object).data;
    return encodeGraph([object, revealed], this.#exactOptions);
  }

  #intern(made: LocalContent): LocalState {
    const { node, durable, unsynced, timers, clockMs, object, history } = made;
    const { canCopy, comparison = "inputs" } = this.#options;
    const isReplayed = !canCopy && history !== undefined;
    const revealed = isReplayed && comparison !== "inputs" ? this.#reveal(made) : undefined;
    this.#order = "";
    const key = isReplayed && comparison === "inputs"
      ? `${node} ${history.before.id} ${history.inputId}`
      : `${node} ${this.#describe(isReplayed ? { ...made, revealed } : made, this.#exactOptions)}`;
    const order = this.#order;
    const cloner = canCopy && object !== undefined ? new Cloner(object, this.#keep) : undefined;
    const known = this.#byKey.get(key);
    if (known !== undefined) {
      if (object !== undefined) this.#reordered.add(known, order, { cloner, history });
      if (isReplayed && order === known.order) this.#liveSources[node] = known;
      return known;
    }
    const local: LocalState = {
      id: this.#locals.length,
      node,
      isRunning: object !== undefined,
      // A node that is replayed would keep a whole instance of the program in memory.
      object: canCopy ? object : undefined,
      revealed,
      cloner,
      durable,
      unsynced,
      timers,
      clockMs,
      history,
      transitions: new Map(),
      renamed: [],
      order,
    };
    this.#byKey.set(key, local);
    this.#locals.push(local);
    return local;
  }

  #reveal({ node, object }: LocalContent): unknown {
    const { guest, comparison } = this.#options;
    const variables = guest.readVariables?.(this.#programs[node]);
    const { data, isComplete } = this.#revealer.reveal([variables, object]);
    if (isComplete || comparison === "visible state") return data;
    throw new HiddenStateError("A part of a node cannot be read");
  }

  #describe(local: LocalContent, how: EncodeOptions): string {
    const { durable, unsynced, clockMs } = local;
    const { isOrdered, rename } = how;
    const disk = durable.size + unsynced.size === 0
      ? ""
      : encodeGraph([durable, unsynced], { keep: () => false, isOrdered, rename });
    const timers: string[] = [];
    local.timers.forEach((dueMs, name) => timers.push(`${name}+${dueMs - clockMs}`));
    const clock = this.#options.hasClock ? clockMs : "";
    const fields = encodeGraph(local.revealed ?? local.object, how);
    return `${clock} ${timers.sort().join()} ${disk} ${fields}`;
  }
}

/** Returns the time on a node's clock when it gets an input. */
function clockAt({ clockMs, timers }: LocalState, input: Input): number {
  return input.kind === "timer" ? Math.max(clockMs, timers.get(input.name) ?? 0) : clockMs;
}

/** A handler only reads its disk, and requests changes as effects, so it needs no copy. */
function lendDisk(process: Process, { durable, unsynced }: LocalState): void {
  process.durable = durable as Map<string, Data>;
  process.unsynced = unsynced as Map<string, Data>;
}

function callHandler(node: Node, input: Input): void {
  // deno-lint-ignore no-explicit-any -- the program defines the handlers
  const handlers = node as any;
  switch (input.kind) {
    case "boot":
      return handlers.onStart?.();
    case "message":
      return handlers.onMessage?.(input.from, copyData(input.payload));
    case "timer":
      return handlers.onTimer?.(input.name);
    case "command": {
      const { id, client, body } = input;
      return handlers.onCommand?.({ id, client, body: copyData(body) });
    }
  }
}

function observationsOf(
  input: Input,
  effects: readonly Effect[],
  exceptionMessage: string | undefined,
): Observation[] {
  const observations: Observation[] = [];
  if (input.kind === "boot") observations.push({ kind: "start", restarted: input.restarted });
  else if (input.kind === "message") {
    observations.push({ kind: "deliver", from: input.from, message: input.payload });
  } else if (input.kind === "timer") observations.push({ kind: "fire", timer: input.name });
  else {
    const { id, client, body } = input;
    observations.push({ kind: "command", command: { id, client, body: body as never } });
  }
  observations.push(...effects);
  if (exceptionMessage !== undefined) {
    observations.push({ kind: "threw", handler: input.kind, message: exceptionMessage });
  }
  return observations;
}

function timersAfter(
  local: LocalState,
  input: Input,
  effects: readonly Effect[],
  clockMs: number,
): ReadonlyMap<string, number> {
  const isChange = ({ kind }: Effect) => kind === "setTimer" || kind === "clearTimer";
  if (input.kind !== "timer" && !effects.some(isChange)) return local.timers;
  const timers = new Map(local.timers);
  if (input.kind === "timer") timers.delete(input.name);
  for (const effect of effects) {
    if (effect.kind === "setTimer") timers.set(effect.name, clockMs + effect.delayMs);
    else if (effect.kind === "clearTimer") timers.delete(effect.name);
  }
  return timers;
}

function diskAfter(
  local: LocalState,
  effects: readonly Effect[],
): { durable: ReadonlyMap<string, Data>; unsynced: ReadonlyMap<string, Data> } {
  if (!effects.some(({ kind }) => kind === "save" || kind === "write" || kind === "sync")) {
    return { durable: local.durable, unsynced: local.unsynced };
  }
  const durable = new Map(local.durable);
  const unsynced = new Map(local.unsynced);
  for (const effect of effects) {
    if (effect.kind === "write") unsynced.set(effect.key, effect.value);
    else if (effect.kind === "save" || effect.kind === "sync") {
      for (const [key, value] of unsynced) durable.set(key, value);
      unsynced.clear();
      if (effect.kind === "save") durable.set(effect.key, effect.value);
    }
  }
  return { durable, unsynced };
}

export { NotCopyableError };
