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
 * 1. `#step` looks up the node's `Move`, which has the step's changes to a row.
 * 2. `#report` passes the move to the monitors.
 * 3. `#offer` asks the receiver whether it wants the state with this digest, and only then builds
 *    its row.
 */
import type { Exports, Guest } from "../../world/guest.ts";
import type { Process } from "../../world/process.ts";
import type { PlannedCommand } from "../walk.ts";
import type { Context, Data, Monitor, Node, NodeId, Violation } from "../../types.ts";
import { encodeAction, STEP_KIND, withCrashAfter } from "./action_code.ts";
import { type LocalState, LocalStore, type NodeComparison } from "./local_store.ts";
import { MessageStore } from "./message_store.ts";
import { MonitorStates, type MonitorStep } from "./monitor_states.ts";
import { type LocalMoves, type Move, MoveStore } from "./move_store.ts";
import { BOUND_OFFSET, createRowEdit, NONE, type RowEdit, RowWriter } from "./row_edit.ts";
import { listPermutations, type Permutation } from "./symmetry.ts";

export { decodeAction, ENCODED_EFFECTS_MAX, STEP_KIND } from "./action_code.ts";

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
  readonly comparison?: NodeComparison;
  readonly hasClock: boolean;
  /** True: the order in which a node filled a Map or Set is part of its state. */
  readonly hasOrder?: boolean;
  readonly hasMonitorOrder?: boolean;
  readonly testsAllSteps?: boolean;
  readonly dice: number;
}

/** Receives the successors of a state. */
export interface SuccessorReceiver {
  /**
   * Called for each step, with the amounts by which it changes the digest: see `RowEdit`. Returns
   * whether `state` should be called. Default: always.
   */
  wants?(action: number, low: number, high: number): boolean;
  /** Called for each successor: the first `length` words of `words`. The buffer is reused. */
  state(action: number, words: Int32Array, length: number): void;
  violation(action: number, monitor: number, violation: Violation): void;
  exception(action: number): void;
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
  readonly #moves: MoveStore;
  readonly #monitors: MonitorStates;
  readonly #permutations: readonly Permutation[];
  readonly #symmetricNodes: readonly number[];
  /** Offsets of the sections of a row. */
  readonly #monitorsOffset: number;
  readonly #boundsOffset: number;
  readonly #messagesOffset: number;
  /** The state that is being expanded, and the receiver of its successors. */
  #row: Int32Array = new Int32Array(0);
  #successors = IGNORE_SUCCESSORS;
  #skipsDominated = false;
  /**
   * The messages of the expanded row as one linked list for each receiver: the position of the
   * first message by node, and that of the next one by position. `NONE` ends a list.
   */
  readonly #firstMessages: Int32Array;
  #nextMessages = new Int32Array(256);
  readonly #writer: RowWriter;
  #canonicalRow: Int32Array = new Int32Array(256);
  #scratch: Int32Array = new Int32Array(256);
  readonly #renamedLocals: Int32Array;

  constructor(options: SpaceOptions) {
    this.#options = options;
    const { nodes, monitors, bounds } = options;
    this.locals = new LocalStore(options);
    this.messages = new MessageStore(bounds.isWithin ?? (() => true));
    this.#monitors = new MonitorStates(monitors, options.hasMonitorOrder ?? false);
    const { batches } = this.#monitors;
    this.#moves = new MoveStore({ locals: this.locals, messages: this.messages, batches }, options);
    this.#renamedLocals = new Int32Array(nodes.length);
    const { symmetricNodes = [], symmetry } = options;
    this.#symmetricNodes = symmetricNodes.map((id) => nodes.indexOf(id));
    this.#permutations = listPermutations(nodes, symmetry === "sorted" ? [] : symmetricNodes);
    this.#monitorsOffset = nodes.length;
    this.#boundsOffset = nodes.length + 1;
    this.#messagesOffset = this.#boundsOffset + BOUND_OFFSET.count;
    this.#firstMessages = new Int32Array(nodes.length);
    this.#writer = new RowWriter(this.#boundsOffset);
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
    const locals = this.#options.nodes.map((id, node) => {
      const transition = this.locals.run(this.locals.down(node, new Map(), new Map()), startInput);
      sent.push(...this.#moves.internSent(node, transition.effects));
      const { next, violations } = this.#monitors.observe(
        monitors,
        this.#monitors.batches.intern(id, transition.observations),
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
    this.#skipsDominated = skipsDominated;
    if (this.#hasLeft(BOUND_OFFSET.duplicates)) this.#reportDuplicates();
    this.#linkMessages();
    for (let node = 0; node < this.#monitorsOffset; node++) this.#reportNodeSteps(node);
  }

  /**
   * Returns the canonical form of a state: the smallest of its permutations under node symmetry.
   * It is the first `length` words of a buffer that is reused.
   */
  canonicalForm(row: Int32Array, length: number): Int32Array {
    if (this.#symmetricNodes.length < 2) return row;
    if (length > this.#scratch.length) {
      this.#canonicalRow = new Int32Array(2 * length);
      this.#scratch = new Int32Array(2 * length);
    }
    if (this.#options.symmetry === "sorted") {
      return this.#renameNodes(row, length, this.#sortingPermutation(row), this.#canonicalRow);
    }
    let best = this.#renameNodes(row, length, this.#permutations[0], this.#canonicalRow);
    for (let index = 1; index < this.#permutations.length; index++) {
      if (!this.#mayBeSmaller(row, this.#permutations[index], best)) continue;
      const other = this.#renameNodes(row, length, this.#permutations[index], this.#scratch);
      if (!isSmaller(other, best, length)) continue;
      this.#scratch = best;
      this.#canonicalRow = best = other;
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

  /** Returns for each monitor whether it has seen its situation in the steps so far. */
  listJudged(): boolean[] {
    return this.#monitors.listJudged();
  }

  /** Returns the name of the timer in an action. */
  timerName(argument: number): string {
    return this.#moves.timerName(argument);
  }

  // ---- Steps ----------------------------------------------------------------------------------

  #hasLeft(bound: number): boolean {
    return this.#row[this.#boundsOffset + bound] > 0;
  }

  #reportDuplicates(): void {
    const row = this.#row;
    const unobserved = { next: row[this.#monitorsOffset], low: 0, high: 0, violations: [] };
    for (let at = this.#messagesOffset; at < row.length; at++) {
      if (at > this.#messagesOffset && row[at] === row[at - 1]) continue;
      const action = encodeAction(STEP_KIND.duplicate, row[at]);
      this.#offer(action, this.#moves.duplicate(row[at]), unobserved);
    }
  }

  /** Sorts the messages by receiver: see `#firstMessages`. */
  #linkMessages(): void {
    const row = this.#row;
    if (row.length > this.#nextMessages.length) this.#nextMessages = new Int32Array(2 * row.length);
    const first = this.#firstMessages;
    const next = this.#nextMessages;
    const { receivers } = this.messages;
    for (let node = 0; node < first.length; node++) first[node] = NONE;
    for (let at = row.length - 1, previous = NONE; at >= this.#messagesOffset; at--) {
      const id = row[at];
      // Skip duplicates: delivering either message leads to the same state.
      if (id === previous) continue;
      next[at] = first[receivers[id]];
      first[receivers[id]] = at;
      previous = id;
    }
  }

  /** Reports all possible steps of one node. */
  #reportNodeSteps(node: number): void {
    const row = this.#row;
    const moves = this.#moves.of(row[node]);
    if (!moves.local.isRunning) return this.#step(moves, encodeAction(STEP_KIND.restart, node));
    for (let at = this.#firstMessages[node]; at !== NONE; at = this.#nextMessages[at]) {
      this.#step(moves, encodeAction(STEP_KIND.deliver, row[at]));
    }
    if (this.#hasLeft(BOUND_OFFSET.timeouts)) {
      const { timeouts } = moves;
      for (let index = 0; index < timeouts.length; index++) this.#step(moves, timeouts[index]);
    }
    if (this.#hasLeft(BOUND_OFFSET.crashes)) {
      if (moves.local.unsynced.size > 0) this.#report(this.#moves.crash(moves, false), NONE);
      this.#report(this.#moves.crash(moves, true), NONE);
    }
    if (this.#options.commands !== undefined) this.#command(moves, this.#options.commands);
  }

  #command(moves: LocalMoves, commands: readonly PlannedCommand[]): void {
    const index = this.#row[this.#boundsOffset + BOUND_OFFSET.commands];
    if (index === commands.length) return;
    const { nodes } = this.#options;
    const { node } = moves.local;
    if ((commands[index].node ?? nodes[node]) !== nodes[node]) return;
    this.#step(moves, encodeAction(STEP_KIND.command, index * nodes.length + node));
  }

  /**
   * Runs a handler completely and, if the bounds allow crashes, also with a crash after each of its
   * effects.
   */
  #step(moves: LocalMoves, action: number): void {
    const move = this.#moves.get(moves, action);
    if (move.isException) return this.#successors.exception(action);
    const isDominated = this.#canSkip(move, moves.local.id);
    this.#report(move, isDominated ? this.#row[this.#monitorsOffset] : NONE);
    if (this.#hasLeft(BOUND_OFFSET.crashes) && this.#options.bounds.isTorn) this.#tear(moves, move);
  }

  /**
   * Returns true if a move only takes its node to a state that it can reach without the move. A
   * client's next command can only follow this one, so moves with a command always count.
   */
  #canSkip({ edit, isCommand }: Move, reachable: number): boolean {
    return this.#skipsDominated && edit.to === reachable && edit.sent.length === 0 && !isCommand;
  }

  /** Reports a step with a crash before each of its effects. */
  #tear(moves: LocalMoves, { action, isCommand, tornCount }: Move): void {
    const { local } = moves;
    // A crash that leaves no trace is dominated by a power failure before the step.
    const failure = this.#skipsDominated && !isCommand && local.isRunning
      ? this.#moves.crash(moves, true)
      : undefined;
    const monitors = (failure && this.#observe(failure))?.next ?? this.#row[this.#monitorsOffset];
    for (let count = 0; count < tornCount; count++) {
      const move = this.#moves.get(moves, withCrashAfter(action, count));
      this.#report(move, this.#canSkip(move, failure?.edit.to ?? local.id) ? monitors : NONE);
    }
  }

  /** Passes a step to the monitors. */
  #observe(move: Move): MonitorStep {
    const before = this.#row[this.#monitorsOffset];
    if (move.monitorsBefore !== before) {
      move.monitorStep = this.#monitors.observe(before, move.batch);
      move.monitorsBefore = before;
    }
    return move.monitorStep!;
  }

  /**
   * Reports the violations of a step and the resulting state. Skips that state if the monitors are
   * then in the state `dominatingMonitors`: see `SearchLimits.skipsDominated`.
   */
  #report(move: Move, dominatingMonitors: number): void {
    const step = this.#observe(move);
    if (step.violations.length > 0) this.#reportViolations(move.action, step);
    if (step.next !== dominatingMonitors) this.#offer(move.action, move.edit, step);
  }

  #reportViolations(action: number, { violations }: MonitorStep): void {
    for (const { monitor, violation } of violations) {
      this.#successors.violation(action, monitor, violation);
    }
  }

  /** Passes the state after a step to the receiver, if it wants that state. */
  #offer(action: number, edit: RowEdit, step: MonitorStep): void {
    if (edit.sent.length > 0 && this.#options.keepsMessages) edit = this.#withoutResent(edit);
    const low = edit.low + step.low | 0;
    const high = edit.high + step.high | 0;
    if (this.#successors.wants?.(action, low, high) === false) return;
    const length = this.#writer.write(this.#row, edit);
    const { words } = this.#writer;
    words[this.#monitorsOffset] = step.next;
    this.#successors.state(action, words, length);
  }

  /** Leaves out the messages that are already in flight. */
  #withoutResent(edit: RowEdit): RowEdit {
    const row = this.#row;
    for (let at = this.#messagesOffset; at < row.length; at++) {
      for (let index = 0; index < edit.sent.length; index++) {
        if (edit.sent[index] !== row[at]) continue;
        edit = createRowEdit({ ...edit, sent: edit.sent.toSpliced(index, 1) });
      }
    }
    return edit;
  }

  // ---- Symmetry -------------------------------------------------------------------------------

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
    target: Int32Array,
  ): Int32Array {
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
    return target;
  }
}

/** Value of an unlimited bound. */
const UNLIMITED = 0x7fffffff;

function boundToWord(bound: number): number {
  return bound === Infinity ? UNLIMITED : bound;
}

function isSmaller(one: Int32Array, other: Int32Array, length: number): boolean {
  for (let index = 0; index < length; index++) {
    if (one[index] !== other[index]) return one[index] < other[index];
  }
  return false;
}
