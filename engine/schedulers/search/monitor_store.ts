import type { Monitor, Violation } from "../../types.ts";
import { CalmPeriod } from "../../world/calm_period.ts";
import { LimitExceededError } from "../../world/guest.ts";
import type { Batch } from "./batch_store.ts";
import { cloneGraph, Cloner, encodeGraph } from "./graph.ts";
import { isSameGraph } from "./is_same_graph.ts";
import { type OrderedState, ReorderedStates } from "./reordered_states.ts";
import type { Permutation } from "./symmetry.ts";

export type { Batch };

/** Thrown if a search cannot use a monitor, since the monitor's state cannot be copied. */
export class NotSearchableError extends Error {
  override name = "NotSearchable";
}

/** Creates the error for a monitor whose copies share some of their state. */
export function createHiddenMonitorStateError(): NotSearchableError {
  return new NotSearchableError(
    "Cannot search with a monitor that keeps state outside its fields, such as in a closure: a " +
      "search copies only the fields. Make it a class with ordinary fields and methods",
  );
}

/** The batches that a monitor has observed in a search, the last one first. */
interface History {
  readonly batch: Batch;
  readonly before: History | undefined;
}

const historiesOfViolations = new WeakMap<Violation, History>();

/** Returns the batches that made a monitor report a violation in a search, in order. */
export function listBatchesBefore(violation: Violation): Batch[] {
  const batches: Batch[] = [];
  for (let at = historiesOfViolations.get(violation); at !== undefined; at = at.before) {
    batches.push(at.batch);
  }
  return batches.reverse();
}

/** Passes a batch to a monitor as a search does. Returns the first violation. */
export function observeBatch(
  monitor: Monitor,
  { node, seen }: Omit<Batch, "id">,
): Violation | undefined {
  // Many paths share a state, so the step number is unknown here; replaying the path fills it in.
  const moment = { node, step: 0, timeMs: 0, calm: CalmPeriod.NONE };
  for (const observation of seen) {
    const violation = monitor.observe(moment, observation);
    if (violation !== undefined) return violation;
  }
}

/** Number of steps that the self-test repeats, and how many earlier ones it repeats with each. */
const SELF_TEST_STEPS_MAX = 64;
const SELF_TEST_EARLIER_STEPS = 3;

/**
 * Functions that have passed the whole self-test. Many monitors share the same ones, such as
 * Raft's adapter. A closure over a monitor's own variables is a new function each time.
 */
const testedFunctions = new WeakSet<object>();
const isTested = (value: object) => testedFunctions.has(value);

/** An instance of a monitor that never changes, since steps run on copies. */
interface Original {
  readonly monitor: Monitor;
  readonly cloner: Cloner<Monitor>;
  /** A copy that no step has changed. Most steps change nothing, and so need no new copy. */
  spare: Monitor | undefined;
}

/** A state of one monitor. */
interface MonitorState extends OrderedState {
  readonly id: number;
  readonly original: Original;
  /** How the search first reached this state. */
  readonly history: History | undefined;
  /** By id of a batch: the monitor's next state, or its violation. */
  readonly next: Map<number, number | Violation>;
  /** Results of `MonitorStore.rename`, by index of the permutation. */
  readonly renamed: number[];
}

/**
 * Selects what all copies of a monitor share. Their functions must have no state: see
 * `MonitorStore.#selfTest`.
 */
const isFunction = (value: object) => typeof value === "function";

/**
 * All objects that monitors have observed, with their texts, or null until a text is needed. All
 * monitors get the same objects and never change them, so the copies of a monitor share them.
 */
const textsOfObserved = new WeakMap<object, string | null>();

const isFunctionOrObserved = (value: object) =>
  typeof value === "function" || textsOfObserved.has(value);

function rememberObserved(value: unknown): void {
  if (typeof value !== "object" || value === null || textsOfObserved.has(value)) return;
  textsOfObserved.set(value, null);
  if (value instanceof Map) value.forEach((part, key) => [key, part].forEach(rememberObserved));
  else if (value instanceof Set) value.forEach(rememberObserved);
  else Object.values(value).forEach(rememberObserved);
}

function textOfObserved(value: object): string | undefined {
  const known = textsOfObserved.get(value);
  if (known !== null) return known;
  const text = encodeGraph(value, { keep: isFunction, isOrdered: true });
  textsOfObserved.set(value, text);
  return text;
}

/**
 * Interns the states of one monitor. The state of all monitors is part of the global state, so two
 * states are merged only if their relevant history is equal too.
 */
export class MonitorStore {
  readonly #states: MonitorState[] = [];
  readonly #byKey = new Map<string, number>();
  readonly #canonicalIds = new Map<string, number>();
  readonly #batches = new Map<number, Batch>();
  readonly #hasOrder: boolean;
  /** The functions in the monitor's fields, and the steps that have tested them. */
  readonly #functions: readonly object[];
  readonly #testedSteps: (readonly [MonitorState, Batch])[] = [];
  readonly #reordered = new ReorderedStates<MonitorState, Original, number>({
    reader: "monitor",
    // Monitors are the exercise's own code, and few of them depend on the order.
    ordersMax: 2,
    inputsOf: (state) => state.next.keys(),
    isSame: (state, original, batchId) => {
      const next = this.#computeStep(state, original, this.#batches.get(batchId)!);
      return isSameResult(next, state.next.get(batchId)!);
    },
  });

  /**
   * @param hasOrder True: the order in which the monitor filled a Map or Set is part of its state.
   */
  constructor(monitor: Monitor, hasOrder: boolean) {
    this.#hasOrder = hasOrder;
    this.#functions = listFunctions(monitor);
    this.#intern(monitor, undefined);
  }

  /** True if the monitor has seen its situation on some path: see `Monitor.hasJudged`. */
  get hasJudged(): boolean {
    return this.#states.some(({ original, next }) =>
      original.monitor.hasJudged?.() ?? next.size > 0
    );
  }

  /**
   * Passes a node's observations to the monitor in one of its stored states. Returns the id of its
   * next state, or a violation. The initial state has id 0.
   */
  observe(stateId: number, batch: Batch): number | Violation {
    const state = this.#states[stateId];
    const known = state.next.get(batch.id);
    if (known !== undefined) return known;
    const next = this.#computeStep(state, state.original, batch);
    state.next.set(batch.id, next);
    this.#selfTest(state, batch);
    if (!this.#hasOrder) {
      this.#batches.set(batch.id, batch);
      this.#reordered.testStep(state, batch.id);
    }
    return next;
  }

  rename(id: number, permutation: Permutation): number {
    const state = this.#states[id];
    const known = state.renamed[permutation.index];
    if (known !== undefined) return known;
    const key = encodeGraph(state.original.monitor, {
      keep: isFunction,
      isOrdered: false,
      rename: permutation.names,
    });
    const renamed = this.#canonicalIds.get(key) ?? this.#canonicalIds.size;
    this.#canonicalIds.set(key, renamed);
    state.renamed[permutation.index] = renamed;
    return renamed;
  }

  /**
   * Repeats a new step and some earlier ones. All copies of a monitor share the variables of its
   * closures, so if steps change these, an earlier step soon has another result. This also finds
   * closures that hide a violation, where no replay would show the mistake.
   */
  #selfTest(state: MonitorState, batch: Batch): void {
    const steps = this.#testedSteps;
    if (this.#functions.every(isTested)) return;
    steps.push([state, batch]);
    // At each power of two, repeat all steps.
    const isFull = (steps.length & (steps.length - 1)) === 0;
    for (const [state, batch] of steps.slice(isFull ? 0 : -1 - SELF_TEST_EARLIER_STEPS)) {
      // A closure may also change the original, so a spare copy or a comparison would not do.
      const copy = cloneGraph(state.original.monitor, isFunctionOrObserved);
      const history = { batch, before: state.history };
      const next = observeInCopy(copy, history) ?? this.#intern(copy, history);
      if (!isSameResult(next, state.next.get(batch.id)!)) throw createHiddenMonitorStateError();
    }
    if (steps.length < SELF_TEST_STEPS_MAX) return;
    for (const each of this.#functions) testedFunctions.add(each);
  }

  /** Passes a batch to a copy of the state's original, or of one with another order of entries. */
  #computeStep(state: MonitorState, original: Original, batch: Batch): number | Violation {
    const history = { batch, before: state.history };
    const copy = original.spare ?? original.cloner.clone();
    original.spare = undefined;
    const violation = observeInCopy(copy, history);
    if (violation !== undefined) return violation;
    if (!isSameGraph(copy, original.monitor)) return this.#intern(copy, history);
    original.spare = copy;
    return state.id;
  }

  #intern(monitor: Monitor, history: History | undefined): number {
    let order = "";
    const key = encodeGraph(monitor, {
      keep: isFunction,
      isOrdered: true,
      knownText: textOfObserved,
      onReorder: this.#hasOrder ? undefined : (part) => order += part,
    });
    const cloner = new Cloner(monitor, isFunctionOrObserved);
    const original: Original = { monitor, cloner, spare: undefined };
    const known = this.#byKey.get(key);
    if (known !== undefined) {
      this.#reordered.add(this.#states[known], order, original);
      return known;
    }
    const id = this.#states.length;
    this.#states.push({ id, original, history, next: new Map(), renamed: [], order });
    this.#byKey.set(key, id);
    return id;
  }
}

/** Violations count as the same result, whatever their messages. */
function isSameResult(one: number | Violation, other: number | Violation): boolean {
  return one === other || (typeof one === "object" && typeof other === "object");
}

/** Passes the last batch of a history to a copy of a monitor. */
function observeInCopy(copy: Monitor, history: History): Violation | undefined {
  rememberObserved(history.batch.seen);
  let violation: Violation | undefined;
  try {
    violation = observeBatch(copy, history.batch);
  } catch (error) {
    if (error instanceof LimitExceededError) throw error;
    throw new NotSearchableError(
      `Cannot search with ${copy.constructor.name}: it fails when it is copied. A monitor has ` +
        `ordinary fields and methods, none with a # before its name. It threw ${error}`,
      { cause: error },
    );
  }
  if (violation === undefined) return undefined;
  // A monitor may return the same object for different histories.
  const unique = { ...violation };
  historiesOfViolations.set(unique, history);
  return unique;
}

function listFunctions(monitor: Monitor): object[] {
  const functions: object[] = [];
  cloneGraph(monitor, (value) => isFunction(value) && functions.push(value) > 0);
  return functions;
}
