import { perform } from "../counterexamples/replay.ts";
import { createWorld } from "../schedulers/run_scenario.ts";
import {
  HiddenStateError,
  type LocalState,
  NotCopyableError,
} from "../schedulers/search/local_store.ts";
import { toScheduleAction } from "../schedulers/search/prepare_search.ts";
import { computeDigest, digest } from "../schedulers/search/search.ts";
import { decodeAction, ENCODED_EFFECTS_MAX, Space, STEP_KIND } from "../schedulers/search/space.ts";
import { StateTable } from "../schedulers/search/state_table.ts";
import type { FailingRun } from "../suite.ts";
import type { Action, Context, Node, NodeId, Schedule } from "../types.ts";
import type { Exports } from "../world/guest.ts";
import { Process, TIMER_DELAY_MS_MAX } from "../world/process.ts";
import { Random } from "../world/random.ts";
import { FieldInspector } from "./field_inspector.ts";
import { createHiddenStateError, createUncopyableError } from "./hidden_state.ts";
import type { NodeClass } from "./node_guard.ts";
import type { PropertyKind } from "./options.ts";
import { PropertyMonitor } from "./property_monitor.ts";
import { isReturn, type NodeObjects, type Protocol } from "./protocol.ts";

/** Maximum length of a run in a search. Testing a step takes time in proportion to it. */
const DEPTH_MAX = 1_000;

/** Maximum number of messages in flight. It soon ends a search in which a timer keeps sending. */
const MESSAGES_MAX = 100;

const USE_RANDOM = "try random runs with `random: { runs: 1000 }`";

interface State {
  /** Index in the `StateTable`. */
  readonly index: number;
  /** Nodes, bounds and messages: see `Space`. */
  readonly row: Int32Array;
  readonly lossesLeft: number;
}

/**
 * Visits the states of a protocol, breadth first, and returns the first run that fails. Unlike
 * `planSearch`, it never guesses, and reaches every combination of the nodes' states: a property may
 * read any field of any node.
 *
 * @throws Error if it cannot visit all states.
 */
export function searchStates(protocol: Protocol): FailingRun | undefined {
  const search = new StateSearch(protocol);
  try {
    const schedule = search.run();
    return schedule && { seed: protocol.runContext.seed, schedule };
  } catch (error) {
    const isHidden = error instanceof HiddenStateError || error instanceof NotCopyableError;
    throw isHidden ? search.explainFailedCopy(error) : error;
  }
}

class StateSearch {
  readonly #protocol: Protocol;
  readonly #space: Space;
  readonly #hasLiveness: boolean;
  readonly #table = new StateTable();
  readonly #inspectors: readonly FieldInspector[];
  /** The first field that cannot be copied or compared. */
  #uncopyable: string | undefined;
  /** The node that has last handled a message or a timer. */
  #lastId: NodeId | undefined;
  #nextLevel: State[] = [];
  #failure: Schedule | undefined;
  /** Why the search cannot cover all runs, and what to do. */
  #obstacle: string | undefined;

  constructor(protocol: Protocol) {
    this.#protocol = protocol;
    const { ids, guard, runContext: { guest }, settings } = protocol;
    const { faults, eventually, eventuallyAlways } = settings;
    this.#hasLiveness = Object.keys({ ...eventually, ...eventuallyAlways }).length > 0;
    this.#inspectors = ids.map((id) => new FieldInspector(id, (part) => guard.isContextPart(part)));
    // The self-test repeats all steps with an original, and inspecting each would take long.
    const originals = new WeakSet<object>();
    const classes = ids.map((id, index) =>
      guard.wrapClass(settings.nodes[id] as NodeClass, (node) => {
        this.#lastId = id;
        if (!originals.has(node)) this.#uncopyable ??= this.#inspectors[index].findProblem(node);
      })
    );
    const spawn = ({ id }: Context): Node => {
      const node = new classes[ids.indexOf(id)](contexts[ids.indexOf(id)]);
      originals.add(node);
      return node;
    };
    const processes = ids.map((id) => new Process(id, ids, new Random(0)));
    const refuse = (name: string) => () => {
      this.#obstacle = `a node calls ${name}(), which has too many results: ${USE_RANDOM}`;
      return 0;
    };
    const contexts = processes.map(({ context }) =>
      guard.wrapContext({
        ...context,
        now: refuse("now"),
        random: refuse("random"),
        // Timers that are due at the same time fire in any order. An invalid delay still throws.
        setTimer: (name, delayMs) => context.setTimer(name, isDelay(delayMs) ? 0 : delayMs),
      })
    );
    this.#space = new Space({
      nodes: ids,
      guest,
      processes,
      // All copies of a node share its program.
      programs: contexts as unknown as Exports[],
      spawn,
      monitors: protocol.createHistory === undefined ? [] : [protocol.createHistory()],
      bounds: { ...faults, isTorn: true },
      canCopy: true,
      hasClock: false,
      hasOrder: true,
      testsAllSteps: true,
      dice: 0,
    });
  }

  run(): Schedule | undefined {
    const { settings: { faults }, runContext } = this.#protocol;
    const hasLiveness = this.#hasLiveness;
    const start = this.#space.start();
    // To `always`, a lost message is the same as one that has not arrived yet.
    this.#add(start, start.length, { index: -1, lossesLeft: hasLiveness ? faults.losses : 0 }, 0);
    for (let depth = 0; this.#nextLevel.length > 0; depth++) {
      const level = this.#nextLevel;
      this.#nextLevel = [];
      for (const state of level) {
        const isAtEnd = this.#expand(state);
        if (this.#uncopyable !== undefined) throw createUncopyableError(this.#uncopyable);
        if (isAtEnd && hasLiveness && this.#failure === undefined) this.#settle(state);
        if (this.#obstacle !== undefined) throw createIncompleteError(this.#obstacle);
        if (this.#failure !== undefined) return this.#failure;
        this.#assertWithinLimits(state, depth);
      }
    }
    runContext.stats.states = this.#table.size;
    const privateMember = this.#inspect("findPrivateMember");
    if (privateMember !== undefined) throw createUncopyableError(privateMember);
    this.#protocol.classesByNode = this.#inspectors.map(({ classes }) => [...classes]);
    this.#protocol.hasReturned ||= this.#listLocals().some(({ transitions }) =>
      [...transitions.values()].some(({ observations }) => observations.some(isReturn))
    );
  }

  /** Returns the error for a copy of a node that has failed, or acted unlike the original. */
  explainFailedCopy(cause: Error): Error {
    const problem = this.#uncopyable ?? this.#inspect("findProblem") ??
      this.#inspect("findPrivateMember");
    if (problem !== undefined) return createUncopyableError(problem);
    return createHiddenStateError(cause, this.#lastId && `${this.#lastId} acts differently`);
  }

  /** Returns the first problem in any state of any node. */
  #inspect(method: "findProblem" | "findPrivateMember"): string | undefined {
    for (const { node, object } of this.#listLocals()) {
      const problem = object && this.#inspectors[node][method](object);
      if (problem !== undefined) return problem;
    }
  }

  #listLocals(): LocalState[] {
    const { locals } = this.#space;
    return Array.from({ length: locals.size }, (_, id) => locals.get(id));
  }

  /**
   * Adds the states that follow a state. Returns true if no delivery or restart leads to a later
   * state. Without further faults and timeouts, every run ends in such a state, or in a circle of
   * states whose last one is such a state.
   */
  #expand(state: State): boolean {
    let isAtEnd = true;
    const fail = (action: number): void => {
      this.#failure ??= [...this.#scheduleTo(state.index), this.#toAction(action)];
    };
    this.#space.expand(state.row, {
      state: (action, words, length) => {
        const { kind, torn } = decodeAction(action);
        if (torn === ENCODED_EFFECTS_MAX - 1) {
          this.#obstacle = `a handler has ${ENCODED_EFFECTS_MAX} effects or more, too many to ` +
            `crash after each: split it, or ${USE_RANDOM}`;
        }
        if (this.#canSkip(state.row, words, length)) return;
        const index = this.#add(words, length, state, action);
        const isFair = torn < 0 && (kind === STEP_KIND.deliver || kind === STEP_KIND.restart);
        if (isFair && index > state.index) isAtEnd = false;
      },
      violation: fail,
      exception: fail,
    });
    if (state.lossesLeft > 0) this.#loseMessages(state);
    return isAtEnd;
  }

  /**
   * Returns true if a step only removes a message: the state before it allows the same, and more.
   * But after the faults that message would arrive, and so hide a receiver that ignored it too early.
   */
  #canSkip(row: Int32Array, words: Int32Array, length: number): boolean {
    if (this.#hasLiveness || length >= row.length) return false;
    return row.subarray(0, this.#space.messagesOffset).every((word, at) => word === words[at]);
  }

  /** Adds the states without one of the messages. The action is the complement of its number. */
  #loseMessages({ index, row, lossesLeft }: State): void {
    for (let at = this.#space.messagesOffset; at < row.length; at++) {
      const words = row.slice().copyWithin(at, at + 1);
      this.#add(words, row.length - 1, { index, lossesLeft: lossesLeft - 1 }, ~row[at]);
    }
  }

  /** Returns the index of a state. If the state is new, evaluates `always` and `sometimes`. */
  #add(words: Int32Array, length: number, parent: Omit<State, "row">, action: number): number {
    const { lossesLeft } = parent;
    computeDigest(words, length);
    const index = this.#table.add(digest[0], digest[1] ^ lossesLeft, parent.index, action);
    if (index < 0) return -index - 1;
    this.#nextLevel.push({ index, row: words.slice(0, length), lossesLeft });
    const broken = this.#protocol.visit(this.#objectsOf(words));
    if (broken !== undefined) this.#failure ??= this.#scheduleTo(index);
    // A copy lacks private members, so a property that reads one throws.
    if (broken?.problem.startsWith("threw")) {
      this.#uncopyable ??= this.#inspect("findPrivateMember");
    }
    return index;
  }

  /** Checks the time after the faults: repeats the run in the simulator, and ends them. */
  #settle({ index, row }: State): void {
    const protocol = this.#protocol;
    const { runContext, scenario } = protocol;
    if (this.#isSettled(row)) return;
    const monitor = new PropertyMonitor(protocol);
    const world = createWorld({ runContext, scenario, seed: runContext.seed, monitors: [monitor] });
    const schedule = this.#scheduleTo(index);
    if (!schedule.every((action) => perform(world, action))) throw createHiddenStateError();
    const end = monitor.finishRun(world);
    if (end !== undefined) this.#failure = [...schedule, ...end];
  }

  /** Returns true if nothing that follows the end of the faults in a state can matter. */
  #isSettled(row: Int32Array): boolean {
    const protocol = this.#protocol;
    const objects = this.#objectsOf(row);
    const allHold = (kind: PropertyKind) =>
      Object.keys(protocol.settings[kind])
        .every((name) => protocol.evaluate(kind, name, objects) === true);
    if (objects.includes(undefined) || !allHold("eventually")) return false;
    if (Object.keys(protocol.settings.eventuallyAlways).length === 0) return true;
    const isQuiet = row.length === this.#space.messagesOffset &&
      objects.every((_, node) => this.#space.locals.get(row[node]).timers.size === 0);
    return isQuiet && allHold("eventuallyAlways");
  }

  #objectsOf(row: Int32Array): NodeObjects {
    return this.#protocol.ids.map((_, node) => this.#space.locals.get(row[node]).object);
  }

  #scheduleTo(index: number): Schedule {
    return this.#table.pathTo(index).map((action) => this.#toAction(action));
  }

  #toAction(code: number): Action {
    const { ids, scenario } = this.#protocol;
    if (code >= 0) return toScheduleAction(this.#space, code, { scenario });
    const { from, to, digest } = this.#space.messages.get(~code);
    return { kind: "drop", message: { from: ids[from], to: ids[to], ordinal: 0, digest }, atMs: 0 };
  }

  #assertWithinLimits({ row }: State, depth: number): void {
    const { statesMax } = this.#protocol.settings;
    const giveUp = (limit: string, advice: string) => {
      throw createIncompleteError(
        `there are ${limit}. No run of up to ${depth} steps breaks an \`always\` property. ` +
          `If timers keep firing, set \`faults.timeouts\`. Otherwise ${advice}, or ${USE_RANDOM}`,
      );
    };
    if (this.#table.size > statesMax) {
      giveUp(`more than ${statesMax} states`, "use fewer nodes or faults, raise `statesMax`");
    }
    if (depth > DEPTH_MAX) {
      giveUp(`runs of more than ${DEPTH_MAX} steps`, "stop after a few rounds");
    }
    if (row.length - this.#space.messagesOffset > MESSAGES_MAX) {
      giveUp(`more than ${MESSAGES_MAX} messages in flight`, "send fewer");
    }
  }
}

function createIncompleteError(reason: string): Error {
  return new Error(`The search is incomplete: ${reason}.`);
}

function isDelay(delayMs: unknown): boolean {
  return typeof delayMs === "number" && delayMs >= 0 && delayMs <= TIMER_DELAY_MS_MAX;
}
