/**
 * How the exhaustive search works: `search` in `search.ts` takes a state that it has found, and
 * `Space.expand` reports the state after each possible step. The search adds the digest of each
 * to the `StateTable`, or finds that it is known. New states are expanded in turn.
 *
 * A state is a row of numbers with four sections:
 *
 *     state of each node | state of the monitors | bounds: see `BOUND_OFFSET` | messages in flight
 *
 * Except for the bounds, each number stands for a value in a store: `LocalStore`, `MonitorStates`
 * and `MessageStore`. The first two also cache the result of each step, so a handler runs only once
 * for the same input in the same state of its node.
 *
 * A step takes three calls:
 *
 * 1. `#deliver`, `#fire` or `#command` calls `#step`, which looks up the handler's `Outcome`.
 * 2. `#report` passes the outcome to the monitors.
 * 3. `#writeSuccessor` builds the next row in a buffer that all steps share, `#workingRow`.
 */
import type { Exports, Guest } from "../../world/guest.ts";
import type { Process } from "../../world/process.ts";
import type { PlannedCommand } from "../walk.ts";
import type { Context, Data, Monitor, Node, NodeId, Observation, Violation } from "../../types.ts";
import { encode } from "../../world/encode.ts";
import { type LocalState, LocalStore, type Transition } from "./local_store.ts";
import { MessageStore } from "./message_store.ts";
import { MonitorStates, type MonitorStep } from "./monitor_states.ts";
import type { Batch } from "./monitor_store.ts";
import { listPermutations, type Permutation } from "./symmetry.ts";

/** Maximum number of faults and timeouts in a search, over all nodes together. */
export interface SearchBounds {
  /** Maximum number of timer firings. Infinity: unlimited and not counted. */
  readonly timeouts: number;
  /** Maximum number of crashes. Each node that is down may restart. */
  readonly crashes?: number;
  /** Maximum number of duplicated messages. */
  readonly duplicates?: number;
  /** True: a node may also crash inside a handler, between any two of its effects. */
  readonly isTorn?: boolean;
  /** Returns false for messages outside the search bounds, such as those of a third term. */
  readonly isWithin?: (message: Data) => boolean;
}

export interface SpaceOptions {
  readonly nodes: readonly NodeId[];
  readonly guest: Guest;
  readonly spawn: (context: Context, program: Exports) => Node;
  readonly processes: readonly Process[];
  readonly programs: readonly Exports[];
  readonly monitors: readonly Monitor[];
  readonly bounds: SearchBounds;
  /** Commands that clients send, in this order, at any time. */
  readonly commands?: readonly PlannedCommand[];
  /** Symmetric nodes: no check and no program distinguishes them except by name. */
  readonly symmetricNodes?: readonly NodeId[];
  /**
   * How to find states that differ only by the names of symmetric nodes. "exact" tries all
   * renamings, and so keeps the fewest states. "sorted" sorts the nodes by their local states
   * instead: it keeps some equivalent states apart, but is as fast for nine nodes as for three.
   * Both are sound.
   */
  readonly symmetry?: "exact" | "sorted";
  /** True: delivered messages stay in flight, so that they can arrive any number of times. */
  readonly keepsMessages?: boolean;
  readonly canCopy: boolean;
  readonly hasClock: boolean;
  /** True: the order in which a node filled a Map or Set is part of its state. */
  readonly hasOrder?: boolean;
  readonly hasMonitorOrder?: boolean;
  readonly testsAllSteps?: boolean;
  readonly dice: number;
}

/** Kinds of steps, encoded in an action's number. */
export const STEP_KIND = {
  deliver: 0,
  fire: 1,
  crash: 2,
  restart: 3,
  command: 4,
  duplicate: 5,
} as const;

const KIND_BITS = 3;
const EFFECT_COUNT_BITS = 5;
/** Maximum number of effects before a crash inside a handler that fits into an action's number. */
export const ENCODED_EFFECTS_MAX = (1 << EFFECT_COUNT_BITS) - 2;

/**
 * Decodes an action: kind, number of effects before a crash (-1 for none), and a message, timer or
 * node.
 */
export function decodeAction(code: number): { kind: number; torn: number; argument: number } {
  return {
    kind: code & ((1 << KIND_BITS) - 1),
    torn: ((code >> KIND_BITS) & ((1 << EFFECT_COUNT_BITS) - 1)) - 1,
    argument: code >> (KIND_BITS + EFFECT_COUNT_BITS),
  };
}

function encodeAction(kind: number, argument: number): number {
  return (argument << (KIND_BITS + EFFECT_COUNT_BITS)) | kind;
}

/** Returns the action with a crash inside its handler, after a number of effects. */
function withCrashAfter(action: number, effectCount: number): number {
  return action | ((effectCount + 1) << KIND_BITS);
}

/** Receives the successors of a state. */
export interface SuccessorReceiver {
  /**
   * Called for each successor: the first `length` words of `words`. The buffer is reused
   * afterwards. After a step that changes nothing, `words` may be the expanded row itself.
   */
  state(action: number, words: Int32Array, length: number): void;
  violation(action: number, monitor: number, violation: Violation): void;
  exception(action: number): void;
}

/** Result of a step of one node. It is the same in all global states, so it is computed once. */
interface Outcome {
  readonly to: LocalState;
  /** Messages that the node sent, without those outside the bounds. */
  readonly sent: readonly number[];
  readonly batch: Batch;
  readonly isCrash: boolean;
  /** Outcomes of a crash inside the handler, by number of effects before the crash. */
  readonly torn: Outcome[];
  /** The monitors' state when they last saw this step, and their result. It rarely changes. */
  monitorsBefore: number;
  monitorStep: MonitorStep | undefined;
}

/** A timer that may fire next. */
interface DueTimer {
  readonly inputId: number;
  readonly action: number;
}

const IGNORE_SUCCESSORS: SuccessorReceiver = { state() {}, violation() {}, exception() {} };

/**
 * The state space of a cluster: its global states and the steps between them. A state is a row of
 * numbers: the local state of each node, the state of the monitors, the rest of each bound, and the
 * messages in flight in ascending order. Nodes are asynchronous: any message may arrive at any time
 * or never, and any node's next timer may fire at any time, so loss, delay, reordering and
 * partitions need no steps of their own.
 */
export class Space {
  readonly locals: LocalStore;
  readonly messages: MessageStore;
  /** Violations during `start`. An entry without a monitor stands for an exception. */
  readonly failuresAtStart: { readonly monitor?: number; readonly violation?: Violation }[] = [];
  readonly #options: SpaceOptions;
  readonly #monitors: MonitorStates;
  readonly #hasMonitors: boolean;
  readonly #permutations: readonly Permutation[];
  readonly #symmetricNodes: readonly number[];
  readonly #timerIds = new Map<string, number>();
  readonly #timerNames: string[] = [];
  /** Number of the input that restarts a node. */
  readonly #restartInput: number;
  readonly #messageInputs: number[] = [];
  readonly #timerInputs: number[] = [];
  readonly #commandInputs: readonly number[];
  /** Offsets of the sections of a row. */
  readonly #monitorsOffset: number;
  readonly #boundsOffset: number;
  readonly #messagesOffset: number;
  /** The state that is being expanded, and the receiver of its successors. */
  #row: Int32Array = new Int32Array(0);
  #successors = IGNORE_SUCCESSORS;
  #skipsDominated = false;
  /** Position of the message that the current step takes out of the row, or `NONE`. */
  #takenAt = NONE;
  /** Position of the bound that the current step uses, or `NONE`. */
  #spentAt = NONE;
  /** By id of a transition. */
  readonly #outcomes: Outcome[] = [];
  /** By twice the id of a local state, plus 1 for a power failure. */
  readonly #crashOutcomes: Outcome[] = [];
  /** By id of a local state. */
  readonly #dueTimers: (readonly DueTimer[])[] = [];
  readonly #batchByKey = new Map<string, Batch>();
  #workingRow = new Int32Array(256);
  #canonicalRow = new Int32Array(256);
  #scratch = new Int32Array(256);
  readonly #renamedLocals: Int32Array;

  constructor(options: SpaceOptions) {
    this.#options = options;
    const { nodes, monitors, bounds, commands = [] } = options;
    this.locals = new LocalStore(options);
    this.messages = new MessageStore(bounds.isWithin ?? (() => true));
    this.#monitors = new MonitorStates(monitors, options.hasMonitorOrder ?? false);
    this.#hasMonitors = monitors.length > 0;
    this.#renamedLocals = new Int32Array(nodes.length);
    const { symmetricNodes = [], symmetry } = options;
    this.#symmetricNodes = symmetricNodes.map((id) => nodes.indexOf(id));
    this.#permutations = listPermutations(nodes, symmetry === "sorted" ? [] : symmetricNodes);
    this.#restartInput = this.locals.internInput({ kind: "boot", restarted: true });
    this.#commandInputs = commands.map(({ command }) =>
      this.locals.internInput({ kind: "command", ...command })
    );
    this.#monitorsOffset = nodes.length;
    this.#boundsOffset = nodes.length + 1;
    this.#messagesOffset = this.#boundsOffset + BOUND_OFFSET.count;
  }

  /** Position of the first message in a row. */
  get messagesOffset(): number {
    return this.#messagesOffset;
  }

  /** True if some states differ only by the names of their nodes. */
  get isSymmetric(): boolean {
    return this.#symmetricNodes.length >= 2;
  }

  /**
   * Returns the initial state: all nodes have just started with empty disks, and the monitors
   * have observed that.
   */
  start(): Int32Array {
    const startInput = this.locals.internInput({ kind: "boot", restarted: false });
    const sent: number[] = [];
    let monitors = 0;
    const locals = this.#options.nodes.map((_, node) => {
      const transition = this.locals.run(this.locals.down(node, new Map(), new Map()), startInput);
      sent.push(...this.#internSent(node, transition.effects));
      const { next, violations } = this.#monitors.observe(
        monitors,
        this.#internBatch(node, transition.observations),
      );
      monitors = next;
      this.failuresAtStart.push(...violations, ...transition.isException ? [{}] : []);
      return transition.to;
    });
    const row = this.stateOf(locals, sent);
    row[this.#monitorsOffset] = monitors;
    return row;
  }

  /**
   * Returns the state with these nodes and messages, full bounds, and monitors in their initial
   * state.
   */
  stateOf(locals: readonly LocalState[], messages: readonly number[]): Int32Array {
    const { bounds } = this.#options;
    return Int32Array.from([
      ...locals.map(({ id }) => id),
      0,
      ...[bounds.timeouts, bounds.crashes ?? 0, bounds.duplicates ?? 0].map(boundToWord),
      0,
      ...messages.filter((id) => this.messages.get(id).isWithin).sort((one, other) => one - other),
    ]);
  }

  /**
   * Reports every possible step from a state, and the resulting state.
   *
   * @param skipsDominated True: leaves out a state if another one allows everything that it allows,
   *   and is reached by at least as short a path. See `SearchLimits.skipsDominated`.
   */
  expand(row: Int32Array, successors: SuccessorReceiver, skipsDominated = false): void {
    this.#row = row;
    this.#successors = successors;
    if (row.length > this.#workingRow.length) this.#workingRow = new Int32Array(2 * row.length);
    this.#skipsDominated = skipsDominated;
    this.#reportNetworkSteps();
    for (let node = 0; node < this.#monitorsOffset; node++) this.#reportNodeSteps(node);
  }

  /** Reports the steps that involve only the network: duplicating a message. */
  #reportNetworkSteps(): void {
    const row = this.#row;
    if (row[this.#boundsOffset + BOUND_OFFSET.duplicates] === 0) return;
    for (let at = this.#messagesOffset; at < row.length; at++) {
      if (at > this.#messagesOffset && row[at] === row[at - 1]) continue;
      this.#duplicate(row[at]);
    }
  }

  /** Reports all possible steps of one node. */
  #reportNodeSteps(node: number): void {
    const row = this.#row;
    const local = this.locals.get(row[node]);
    this.#takenAt = NONE;
    this.#spentAt = NONE;
    if (!local.isRunning) {
      return this.#step(local, this.#restartInput, encodeAction(STEP_KIND.restart, node));
    }
    const { receivers } = this.messages;
    for (let at = this.#messagesOffset, previous = NONE; at < row.length; at++) {
      const id = row[at];
      // Skip duplicates: delivering either message leads to the same state.
      if (receivers[id] === node && id !== previous) this.#deliver(local, at);
      previous = id;
    }
    this.#takenAt = NONE;
    if (row[this.#boundsOffset + BOUND_OFFSET.timeouts] > 0) this.#fire(local);
    if (row[this.#boundsOffset + BOUND_OFFSET.crashes] > 0) this.#crash(local);
    if (this.#commandInputs.length > 0) this.#command(local);
  }

  /**
   * Returns the canonical form of a state: the smallest of its permutations under node symmetry.
   */
  canonicalForm(row: Int32Array, length: number): Int32Array {
    if (this.#symmetricNodes.length < 2) return row.subarray(0, length);
    if (this.#options.symmetry === "sorted") {
      return this.#renameNodes(row, length, this.#sortingPermutation(row), this.#canonicalRow);
    }
    let best = this.#renameNodes(row, length, this.#permutations[0], this.#canonicalRow);
    for (let index = 1; index < this.#permutations.length; index++) {
      if (!this.#mayBeSmaller(row, this.#permutations[index], best)) continue;
      const other = this.#renameNodes(row, length, this.#permutations[index], this.#scratch);
      if (!isSmaller(other, best)) continue;
      best = other;
      [this.#canonicalRow, this.#scratch] = [this.#scratch, this.#canonicalRow];
    }
    return best;
  }

  /**
   * Returns false if the local states, which come first in a row, already show that this
   * permutation is larger than `best`. This avoids computing most permutations completely.
   */
  #mayBeSmaller(row: Int32Array, permutation: Permutation, best: Int32Array): boolean {
    const prefix = this.#renamedLocals;
    for (let node = 0; node < this.#monitorsOffset; node++) {
      const local = this.locals.get(row[node]);
      prefix[permutation.places[node]] = this.locals.rename(local, permutation);
    }
    for (let place = 0; place < this.#monitorsOffset; place++) {
      if (prefix[place] !== best[place]) return prefix[place] < best[place];
    }
    return true;
  }

  /** Returns the name of the timer in an action. */
  timerName(argument: number): string {
    return this.#timerNames[Math.floor(argument / this.#options.nodes.length)];
  }

  // ---- Steps ----------------------------------------------------------------------------------

  #deliver(local: LocalState, at: number): void {
    const id = this.#row[at];
    const inputId = this.#messageInputs[id] ??= this.#internMessageInput(id);
    if (!this.#options.keepsMessages) this.#takenAt = at;
    this.#step(local, inputId, encodeAction(STEP_KIND.deliver, id));
  }

  #internMessageInput(id: number): number {
    const { from, payload } = this.messages.get(id);
    return this.locals.internInput({ kind: "message", from: this.#options.nodes[from], payload });
  }

  #fire(local: LocalState): void {
    const timers = this.#dueTimers[local.id] ?? this.#listDueTimers(local);
    this.#spentAt = this.#boundsOffset + BOUND_OFFSET.timeouts;
    for (let index = 0; index < timers.length; index++) {
      this.#step(local, timers[index].inputId, timers[index].action);
    }
  }

  #listDueTimers(local: LocalState): readonly DueTimer[] {
    // All timers of a node use the same clock, so a later one cannot fire before an earlier one.
    const firstMs = Math.min(...local.timers.values());
    const timers: DueTimer[] = [];
    for (const [name, dueMs] of local.timers) {
      if (dueMs > firstMs) continue;
      const timer = this.#timerId(name);
      const inputId = this.#timerInputs[timer] ??= this.locals.internInput({ kind: "timer", name });
      const argument = timer * this.#options.nodes.length + local.node;
      timers.push({ inputId, action: encodeAction(STEP_KIND.fire, argument) });
    }
    return this.#dueTimers[local.id] = timers;
  }

  #timerId(name: string): number {
    const known = this.#timerIds.get(name);
    if (known !== undefined) return known;
    this.#timerIds.set(name, this.#timerNames.length);
    this.#timerNames.push(name);
    return this.#timerNames.length - 1;
  }

  #command(local: LocalState): void {
    this.#spentAt = this.#boundsOffset + BOUND_OFFSET.commands;
    const nextCommandIndex = this.#row[this.#spentAt];
    const planned = this.#options.commands?.[nextCommandIndex];
    const { nodes } = this.#options;
    if (planned === undefined) return;
    if (planned.node !== undefined && planned.node !== nodes[local.node]) return;
    const action = encodeAction(STEP_KIND.command, nextCommandIndex * nodes.length + local.node);
    this.#step(local, this.#commandInputs[nextCommandIndex], action);
  }

  #crash(local: LocalState): void {
    this.#spentAt = NONE;
    for (let power = local.unsynced.size > 0 ? 0 : 1; power <= 1; power++) {
      const action = encodeAction(STEP_KIND.crash, local.node * 2 + power);
      this.#report(action, this.#crashOutcomeOf(local, power === 1), NONE);
    }
  }

  #crashOutcomeOf(local: LocalState, losesUnsynced: boolean): Outcome {
    return this.#crashOutcomes[2 * local.id + Number(losesUnsynced)] ??= this.#createOutcome(
      this.locals.crash(local, losesUnsynced),
      [{ kind: "crash", losesUnsynced }],
    );
  }

  #duplicate(id: number): void {
    const length = this.#copyRow(NONE);
    this.#workingRow[this.#boundsOffset + BOUND_OFFSET.duplicates]--;
    const newLength = this.#insertMessage(length, id);
    this.#successors.state(encodeAction(STEP_KIND.duplicate, id), this.#workingRow, newLength);
  }

  /**
   * Runs a handler completely and, if the bounds allow crashes, also with a crash after each of its
   * effects.
   */
  #step(local: LocalState, inputId: number, action: number): void {
    const transition = this.locals.run(local, inputId);
    if (transition.isException) return this.#successors.exception(action);
    const outcome = this.#outcomes[transition.id] ??= this.#createOutcome(
      transition.to,
      transition.observations,
    );
    const isDominated = outcome.to === local && outcome.sent.length === 0 && this.#canSkip();
    this.#report(action, outcome, isDominated ? this.#row[this.#monitorsOffset] : NONE);
    const hasCrashesLeft = this.#row[this.#boundsOffset + BOUND_OFFSET.crashes] > 0;
    if (hasCrashesLeft && this.#options.bounds.isTorn) this.#tear(local, transition, action);
  }

  /** A client's next command can only follow this one, so steps with a command always count. */
  #canSkip(): boolean {
    return this.#skipsDominated && this.#spentAt !== this.#boundsOffset + BOUND_OFFSET.commands;
  }

  /** Reports a step with a crash before each of its effects. */
  #tear(local: LocalState, transition: Transition, action: number): void {
    const canSkip = this.#canSkip();
    // A crash that leaves no trace is dominated by a power failure before the step.
    const failure = canSkip && local.isRunning ? this.#crashOutcomeOf(local, true) : undefined;
    const monitors = (failure && this.#observe(failure))?.next ?? this.#row[this.#monitorsOffset];
    const { effects, observations } = transition;
    const { torn } = this.#outcomes[transition.id];
    for (let count = 0; count < Math.min(ENCODED_EFFECTS_MAX, effects.length); count++) {
      const outcome = torn[count] ??= this.#createOutcome(
        this.locals.crashInsideHandler(local, transition, count),
        [...observations.slice(0, count - effects.length), { kind: "crash", losesUnsynced: true }],
      );
      const isDominated = canSkip && outcome.sent.length === 0 &&
        outcome.to === (failure?.to ?? local);
      this.#report(withCrashAfter(action, count), outcome, isDominated ? monitors : NONE);
    }
  }

  #createOutcome(to: LocalState, seen: readonly Observation[]): Outcome {
    const sent = this.#internSent(to.node, seen).filter((id) => this.messages.get(id).isWithin);
    return {
      to,
      sent,
      batch: this.#internBatch(to.node, seen),
      isCrash: seen.at(-1)!.kind === "crash",
      torn: [],
      monitorsBefore: NONE,
      monitorStep: undefined,
    };
  }

  #internSent(node: number, seen: readonly Observation[]): number[] {
    return seen.filter((observation) => observation.kind === "send").map(({ to, message }) =>
      this.messages.intern(node, this.#options.nodes.indexOf(to), message)
    );
  }

  /**
   * Gives each different list of observations a number, since many steps look the same to monitors.
   */
  #internBatch(node: number, seen: readonly Observation[]): Batch {
    const key = `${node} ${encode(seen)}`;
    const known = this.#batchByKey.get(key);
    if (known !== undefined) return known;
    const batch = { id: this.#batchByKey.size, node: this.#options.nodes[node], seen };
    this.#batchByKey.set(key, batch);
    return batch;
  }

  /** Passes a step to the monitors, if there are any. */
  #observe(outcome: Outcome): MonitorStep | undefined {
    const before = this.#row[this.#monitorsOffset];
    if (outcome.monitorsBefore !== before && this.#hasMonitors) {
      outcome.monitorStep = this.#monitors.observe(before, outcome.batch);
      outcome.monitorsBefore = before;
    }
    return outcome.monitorStep;
  }

  /**
   * Reports the violations of a step and the resulting state. Skips that state if the monitors are
   * then in the state `dominatingMonitors`: see `SearchLimits.skipsDominated`.
   */
  #report(action: number, outcome: Outcome, dominatingMonitors: number): void {
    const row = this.#row;
    const step = this.#observe(outcome);
    const monitors = step === undefined ? row[this.#monitorsOffset] : step.next;
    if (step !== undefined && step.violations.length > 0) this.#reportViolations(action, step);
    if (monitors === dominatingMonitors) return;
    const isUnchanged = this.#takenAt === NONE && this.#spentAt === NONE && !outcome.isCrash &&
      outcome.to.id === row[outcome.to.node] && outcome.sent.length === 0 &&
      monitors === row[this.#monitorsOffset];
    if (isUnchanged) return this.#successors.state(action, row, row.length);
    const length = this.#writeSuccessor(outcome, monitors);
    this.#successors.state(action, this.#workingRow, length);
  }

  #reportViolations(action: number, { violations }: MonitorStep): void {
    for (const { monitor, violation } of violations) {
      this.#successors.violation(action, monitor, violation);
    }
  }

  /** Writes the state after the current step into the working row. Returns its length. */
  #writeSuccessor({ to, sent, isCrash }: Outcome, monitors: number): number {
    let length = this.#copyRow(this.#takenAt);
    const row = this.#workingRow;
    const spentAt = this.#spentAt;
    row[to.node] = to.id;
    row[this.#monitorsOffset] = monitors;
    if (spentAt === this.#boundsOffset + BOUND_OFFSET.commands) row[spentAt]++;
    else if (spentAt !== NONE && row[spentAt] !== UNLIMITED) row[spentAt]--;
    if (isCrash) row[this.#boundsOffset + BOUND_OFFSET.crashes]--;
    for (let index = 0; index < sent.length; index++) {
      length = this.#insertMessage(length, sent[index]);
    }
    return length;
  }

  /** Copies the row into the working row, without the message at `removedAt`. Returns its length. */
  #copyRow(removedAt: number): number {
    const row = this.#row;
    const into = this.#workingRow;
    const { length } = row;
    // For rows this short, a loop is faster than the methods of typed arrays.
    if (removedAt === NONE) {
      for (let at = 0; at < length; at++) into[at] = row[at];
      return length;
    }
    for (let at = 0; at < removedAt; at++) into[at] = row[at];
    for (let at = removedAt + 1; at < length; at++) into[at - 1] = row[at];
    return length - 1;
  }

  /** Inserts a message into the working row, which stays sorted. Returns the new length. */
  #insertMessage(length: number, id: number): number {
    if (length === this.#workingRow.length) {
      const larger = new Int32Array(2 * length);
      larger.set(this.#workingRow);
      this.#workingRow = larger;
    }
    const row = this.#workingRow;
    let at = length;
    while (at > this.#messagesOffset && row[at - 1] > id) at--;
    if (this.#options.keepsMessages && at > this.#messagesOffset && row[at - 1] === id) {
      return length;
    }
    for (let to = length; to > at; to--) row[to] = row[to - 1];
    row[at] = id;
    return length + 1;
  }

  /**
   * Returns the permutation that sorts symmetric nodes by state. It keeps the order of equal
   * states.
   */
  #sortingPermutation(row: Int32Array): Permutation {
    const identity = this.#permutations[0];
    const stateOf = (node: number) => this.locals.rename(this.locals.get(row[node]), identity);
    const sorted = this.#symmetricNodes.toSorted((one, other) => stateOf(one) - stateOf(other));
    const key = sorted.join();
    const known = this.#sortingPermutations.get(key);
    if (known !== undefined) return known;
    const { nodes } = this.#options;
    const names = new Map(
      sorted.map((node, place) => [nodes[node], nodes[this.#symmetricNodes[place]]]),
    );
    const sorting: Permutation = {
      // Index 0 is the identity, which is used to compare states for sorting.
      index: this.#sortingPermutations.size + 1,
      places: nodes.map((id) => nodes.indexOf(names.get(id) ?? id)),
      names,
    };
    this.#sortingPermutations.set(key, sorting);
    return sorting;
  }
  readonly #sortingPermutations = new Map<string, Permutation>();

  #renameNodes(
    row: Int32Array,
    length: number,
    permutation: Permutation,
    into: Int32Array,
  ): Int32Array {
    const target = into.length < length ? new Int32Array(2 * length) : into;
    for (let node = 0; node < this.#monitorsOffset; node++) {
      const local = this.locals.get(row[node]);
      target[permutation.places[node]] = this.locals.rename(local, permutation);
    }
    target[this.#monitorsOffset] = this.#monitors.rename(row[this.#monitorsOffset], permutation);
    for (let at = this.#boundsOffset; at < this.#messagesOffset; at++) target[at] = row[at];
    for (let at = this.#messagesOffset; at < length; at++) {
      target[at] = this.messages.rename(row[at], permutation);
    }
    for (let at = this.#messagesOffset + 1; at < length; at++) {
      const id = target[at];
      let to = at;
      for (; to > this.#messagesOffset && target[to - 1] > id; to--) target[to] = target[to - 1];
      target[to] = id;
    }
    return target.subarray(0, length);
  }
}

/** Stands for a missing position or id. */
const NONE = -1;

/** Offsets within the bounds section of a row. */
const BOUND_OFFSET = { timeouts: 0, crashes: 1, duplicates: 2, commands: 3, count: 4 } as const;

/** Value of an unlimited bound. It stays the same, so that it does not distinguish states. */
const UNLIMITED = 0x7fffffff;

function boundToWord(bound: number): number {
  return bound === Infinity ? UNLIMITED : bound;
}

function isSmaller(one: Int32Array, other: Int32Array): boolean {
  for (let index = 0; index < one.length; index++) {
    if (one[index] !== other[index]) return one[index] < other[index];
  }
  return false;
}
