import type { Monitor, ObservedKinds, Violation } from "../../types.ts";
import { kindsOfMonitor, selectKinds } from "../../world/observed_kinds.ts";
import { type Batch, BatchStore } from "./batch_store.ts";
import { MonitorStore } from "./monitor_store.ts";
import { highTerm, lowTerm, TERM } from "./row_edit.ts";
import type { Permutation } from "./symmetry.ts";

/** Result of passing a batch of observations to all monitors. */
export interface MonitorStep {
  /** The monitors' next state. */
  readonly next: number;
  /** The amounts by which the halves of a row's digest change: see `RowEdit`. */
  readonly low: number;
  readonly high: number;
  readonly violations: readonly { readonly monitor: number; readonly violation: Violation }[];
}

/** State of a monitor that has reported a violation. It ignores the rest of the path. */
const FAILED = -1;

/** A combined state of all monitors. */
interface CombinedState {
  readonly states: readonly number[];
  /** By id of a batch of observations: the result of passing it to the monitors. */
  readonly steps: Map<number, MonitorStep>;
  /** Results of `MonitorStates.rename`, by index of the permutation. */
  readonly renamed: number[];
}

/**
 * Interns the states of all monitors together, so that they take one number in a global state, and
 * one lookup in a step.
 */
export class MonitorStates {
  readonly batches: BatchStore;
  readonly #monitors: readonly MonitorStore[];
  readonly #observedKinds: readonly ObservedKinds[];
  readonly #combinedStates: CombinedState[] = [];
  readonly #byKey = new Map<string, number>();
  readonly #canonicalIds = new Map<string, number>();

  /**
   * @param hasOrder True: the order in which a monitor filled a Map or Set is part of its state.
   */
  constructor(monitors: readonly Monitor[], hasOrder: boolean) {
    this.#monitors = monitors.map((monitor) => new MonitorStore(monitor, hasOrder));
    this.#observedKinds = monitors.map(kindsOfMonitor);
    this.batches = new BatchStore(selectKinds(...monitors));
    this.#intern(monitors.map(() => 0));
  }

  /** Returns for each monitor whether it has seen its situation. */
  listJudged(): boolean[] {
    return this.#monitors.map(({ hasJudged }) => hasJudged);
  }

  /** Passes one of the `batches` to all monitors that have not failed. */
  observe(id: number, batch: Batch): MonitorStep {
    return this.#combinedStates[id].steps.get(batch.id) ?? this.#addStep(id, batch);
  }

  #addStep(id: number, batch: Batch): MonitorStep {
    const { states, steps } = this.#combinedStates[id];
    const violations: { monitor: number; violation: Violation }[] = [];
    const next = states.map((state, monitor) => {
      if (state === FAILED) return FAILED;
      const selection = this.batches.select(batch, this.#observedKinds[monitor]);
      if (selection.seen.length === 0) return state;
      const result = this.#monitors[monitor].observe(state, selection);
      if (typeof result === "number") return result;
      violations.push({ monitor, violation: result });
      return FAILED;
    });
    const isSame = next.every((state, monitor) => state === states[monitor]);
    const nextId = isSame ? id : this.#intern(next);
    const low = lowTerm(TERM.monitors, nextId) - lowTerm(TERM.monitors, id) | 0;
    const high = highTerm(TERM.monitors, nextId) - highTerm(TERM.monitors, id) | 0;
    const step = { next: nextId, low, high, violations };
    steps.set(batch.id, step);
    return step;
  }

  /**
   * Returns a number for the combined state that results from renaming the nodes. Two results get
   * the same number exactly if they are equal.
   */
  rename(id: number, permutation: Permutation): number {
    return this.#combinedStates[id].renamed[permutation.index] ?? this.#addRenamed(id, permutation);
  }

  #addRenamed(id: number, permutation: Permutation): number {
    const { states, renamed } = this.#combinedStates[id];
    const key = states.map((state, monitor) =>
      state === FAILED ? FAILED : this.#monitors[monitor].rename(state, permutation)
    ).join();
    const canonical = this.#canonicalIds.get(key) ?? this.#canonicalIds.size;
    this.#canonicalIds.set(key, canonical);
    renamed[permutation.index] = canonical;
    return canonical;
  }

  #intern(states: readonly number[]): number {
    const key = states.join();
    const known = this.#byKey.get(key);
    if (known !== undefined) return known;
    const id = this.#combinedStates.length;
    this.#combinedStates.push({ states, steps: new Map(), renamed: [] });
    this.#byKey.set(key, id);
    return id;
  }
}
