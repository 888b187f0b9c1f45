import type { NodeId, Observation } from "../../types.ts";
import type { PlannedCommand } from "../walk.ts";
import { decodeAction, encodeAction, ENCODED_EFFECTS_MAX, STEP_KIND } from "./action_code.ts";
import type { Batch, BatchStore } from "./batch_store.ts";
import type { Input } from "./input_log.ts";
import type { LocalState, LocalStore } from "./local_store.ts";
import type { MessageStore } from "./message_store.ts";
import type { MonitorStep } from "./monitor_states.ts";
import { BOUND_OFFSET, createRowEdit, NONE, type RowEdit } from "./row_edit.ts";

/** Result of an action in a local state. It is the same in all global states. */
export interface Move {
  readonly action: number;
  readonly edit: RowEdit;
  readonly batch: Batch;
  readonly isCommand: boolean;
  /** True if the handler threw. Such a move has no successor. */
  readonly isException: boolean;
  /** Number of points inside the handler at which the node can crash. */
  readonly tornCount: number;
  /** The monitors' state when they last saw this move, and their result. It rarely changes. */
  monitorsBefore: number;
  monitorStep: MonitorStep | undefined;
}

/** The moves from one local state. */
export interface LocalMoves {
  readonly local: LocalState;
  /** Actions for the timers that may fire next. */
  readonly timeouts: readonly number[];
  readonly byAction: Map<number, Move>;
}

interface Stores {
  readonly locals: LocalStore;
  readonly messages: MessageStore;
  readonly batches: BatchStore;
}

/** See `SpaceOptions`. */
interface MoveStoreOptions {
  readonly nodes: readonly NodeId[];
  readonly bounds: { readonly timeouts: number };
  readonly commands?: readonly PlannedCommand[];
  readonly keepsMessages?: boolean;
}

/** The next state of a node, and the observations on the way there. */
interface Outcome {
  readonly to: LocalState;
  readonly seen: readonly Observation[];
  readonly isException?: boolean;
  readonly tornCount?: number;
}

/** Computes each move once, so that a step of a search takes one lookup. */
export class MoveStore {
  readonly #locals: LocalStore;
  readonly #messages: MessageStore;
  readonly #batches: BatchStore;
  readonly #options: MoveStoreOptions;
  /** By id of a local state. */
  readonly #moves: LocalMoves[] = [];
  /** By id of a message. */
  readonly #duplications: RowEdit[] = [];
  /** By action, without a crash inside the handler. */
  readonly #inputIds = new Map<number, number>();
  readonly #timerIds = new Map<string, number>();
  readonly #timerNames: string[] = [];

  constructor({ locals, messages, batches }: Stores, options: MoveStoreOptions) {
    this.#locals = locals;
    this.#messages = messages;
    this.#batches = batches;
    this.#options = options;
  }

  of(localId: number): LocalMoves {
    return this.#moves[localId] ?? this.#addLocal(this.#locals.get(localId));
  }

  get(moves: LocalMoves, action: number): Move {
    return moves.byAction.get(action) ?? this.#addMove(moves, action);
  }

  /** Returns the move for a crash between two handlers. */
  crash(moves: LocalMoves, losesUnsynced: boolean): Move {
    const argument = moves.local.node * 2 + Number(losesUnsynced);
    return this.get(moves, encodeAction(STEP_KIND.crash, argument));
  }

  /** Returns the edit that duplicates a message. */
  duplicate(id: number): RowEdit {
    return this.#duplications[id] ??= createRowEdit({
      node: NONE,
      from: NONE,
      to: NONE,
      taken: NONE,
      sent: [id],
      spent: [BOUND_OFFSET.duplicates],
    });
  }

  /** Returns the name of the timer in an action. */
  timerName(argument: number): string {
    return this.#timerNames[Math.floor(argument / this.#options.nodes.length)];
  }

  /** Returns the ids of the messages that a node sent. */
  internSent(node: number, seen: readonly Observation[]): number[] {
    const ids: number[] = [];
    for (const observation of seen) {
      if (observation.kind !== "send") continue;
      const to = this.#options.nodes.indexOf(observation.to);
      ids.push(this.#messages.intern(node, to, observation.message));
    }
    return ids;
  }

  #addLocal(local: LocalState): LocalMoves {
    // All timers of a node use the same clock, so a later one cannot fire before an earlier one.
    const firstMs = Math.min(...local.timers.values());
    const timeouts: number[] = [];
    for (const [name, dueMs] of local.timers) {
      if (dueMs > firstMs) continue;
      const argument = this.#timerId(name) * this.#options.nodes.length + local.node;
      timeouts.push(encodeAction(STEP_KIND.fire, argument));
    }
    return this.#moves[local.id] = { local, timeouts, byAction: new Map() };
  }

  #timerId(name: string): number {
    const known = this.#timerIds.get(name);
    if (known !== undefined) return known;
    this.#timerIds.set(name, this.#timerNames.length);
    return this.#timerNames.push(name) - 1;
  }

  #addMove({ local, byAction }: LocalMoves, action: number): Move {
    const { to, seen, isException = false, tornCount = 0 } = this.#computeOutcome(local, action);
    const { kind, argument } = decodeAction(action);
    const { nodes, keepsMessages } = this.#options;
    const { node } = local;
    const sent = this.internSent(node, seen).filter((id, index, ids) =>
      this.#messages.get(id).isWithin && !(keepsMessages && ids.indexOf(id) < index)
    );
    const edit = createRowEdit({
      node,
      from: local.id,
      to: to.id,
      taken: kind === STEP_KIND.deliver && !keepsMessages ? argument : NONE,
      sent,
      spent: this.#listSpentBounds(action),
    });
    const move: Move = {
      action,
      edit,
      batch: this.#batches.intern(nodes[node], seen),
      isCommand: kind === STEP_KIND.command,
      isException,
      tornCount,
      monitorsBefore: NONE,
      monitorStep: undefined,
    };
    byAction.set(action, move);
    return move;
  }

  #computeOutcome(local: LocalState, action: number): Outcome {
    const { kind, torn, argument } = decodeAction(action);
    if (kind === STEP_KIND.crash) {
      const losesUnsynced = argument % 2 === 1;
      const to = this.#locals.crash(local, losesUnsynced);
      return { to, seen: [{ kind: "crash", losesUnsynced }] };
    }
    const transition = this.#locals.run(local, this.#inputIdOf(kind, argument));
    const { to, effects, observations, isException } = transition;
    if (isException) return { to, seen: [], isException };
    if (torn < 0) {
      return { to, seen: observations, tornCount: Math.min(ENCODED_EFFECTS_MAX, effects.length) };
    }
    return {
      to: this.#locals.crashInsideHandler(local, transition, torn),
      seen: observations.slice(0, torn - effects.length).concat({
        kind: "crash",
        losesUnsynced: true,
      }),
    };
  }

  #listSpentBounds(action: number): number[] {
    const { kind, torn } = decodeAction(action);
    const spent: number[] = [];
    // An unlimited bound stays the same, so that it does not distinguish states.
    const countsTimeouts = this.#options.bounds.timeouts !== Infinity;
    if (kind === STEP_KIND.fire && countsTimeouts) spent.push(BOUND_OFFSET.timeouts);
    if (kind === STEP_KIND.command) spent.push(BOUND_OFFSET.commands);
    if (kind === STEP_KIND.crash || torn >= 0) spent.push(BOUND_OFFSET.crashes);
    return spent;
  }

  #inputIdOf(kind: number, argument: number): number {
    const action = encodeAction(kind, argument);
    const id = this.#inputIds.get(action) ??
      this.#locals.internInput(this.#inputOf(kind, argument));
    this.#inputIds.set(action, id);
    return id;
  }

  #inputOf(kind: number, argument: number): Input {
    const { nodes, commands } = this.#options;
    switch (kind) {
      case STEP_KIND.deliver: {
        const { from, payload } = this.#messages.get(argument);
        return { kind: "message", from: nodes[from], payload };
      }
      case STEP_KIND.fire:
        return { kind: "timer", name: this.timerName(argument) };
      case STEP_KIND.command:
        return { kind: "command", ...commands![Math.floor(argument / nodes.length)].command };
      default:
        return { kind: "boot", restarted: true };
    }
  }
}
