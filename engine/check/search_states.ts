import { perform } from "../counterexamples/replay.ts";
import { createWorld } from "../schedulers/run_scenario.ts";
import { HiddenStateError, NotCopyableError } from "../schedulers/search/local_store.ts";
import { toScheduleAction } from "../schedulers/search/prepare_search.ts";
import { computeDigest, digest } from "../schedulers/search/search.ts";
import { decodeAction, ENCODED_EFFECTS_MAX, Space, STEP_KIND } from "../schedulers/search/space.ts";
import { StateTable } from "../schedulers/search/state_table.ts";
import type { FailingRun } from "../suite.ts";
import type { Action, Schedule } from "../types.ts";
import type { Exports } from "../world/guest.ts";
import { Process, TIMER_DELAY_MS_MAX } from "../world/process.ts";
import { Random } from "../world/random.ts";
import { PropertyMonitor } from "./property_monitor.ts";
import { createHiddenStateError, type NodeObjects, type Protocol } from "./protocol.ts";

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
 * Visits all states of a protocol, breadth first, and returns the first run that fails. Unlike
 * `planSearch`, it leaves out no state and never guesses: a property may read any field of any node.
 *
 * @throws Error if it cannot visit all states.
 */
export function searchStates(protocol: Protocol): FailingRun | undefined {
  try {
    const schedule = new StateSearch(protocol).run();
    return schedule && { seed: protocol.runContext.seed, schedule };
  } catch (error) {
    const isHidden = error instanceof HiddenStateError || error instanceof NotCopyableError;
    throw isHidden ? createHiddenStateError(error) : error;
  }
}

class StateSearch {
  readonly #protocol: Protocol;
  readonly #space: Space;
  readonly #table = new StateTable();
  #nextLevel: State[] = [];
  #failure: Schedule | undefined;
  /** Why the search cannot cover all runs, and what to do. */
  #obstacle: string | undefined;

  constructor(protocol: Protocol) {
    this.#protocol = protocol;
    const { ids, runContext: { guest }, settings: { faults } } = protocol;
    const processes = ids.map((id) => new Process(id, ids, new Random(0)));
    const refuse = (name: string) => () => {
      this.#obstacle = `a node calls ${name}(), which has too many results: ${USE_RANDOM}`;
      return 0;
    };
    const contexts = processes.map(({ context }) =>
      protocol.guardContext({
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
      spawn: ({ id }) => protocol.createNode(contexts[ids.indexOf(id)]),
      monitors: [],
      bounds: { ...faults, isTorn: true },
      canCopy: true,
      hasClock: false,
      hasOrder: true,
      testsAllSteps: true,
      dice: 0,
    });
  }

  run(): Schedule | undefined {
    const { settings: { faults, eventually }, runContext } = this.#protocol;
    const isAwaiting = Object.keys(eventually).length > 0;
    const start = this.#space.start();
    // To `always`, a lost message is the same as one that has not arrived yet.
    this.#add(start, start.length, { index: -1, lossesLeft: isAwaiting ? faults.losses : 0 }, 0);
    for (let depth = 0; this.#nextLevel.length > 0; depth++) {
      const level = this.#nextLevel;
      this.#nextLevel = [];
      for (const state of level) {
        const isAtEnd = this.#expand(state);
        if (isAtEnd && isAwaiting && this.#failure === undefined) this.#settle(state);
        if (this.#obstacle !== undefined) throw createIncompleteError(this.#obstacle);
        if (this.#failure !== undefined) return this.#failure;
        this.#assertWithinLimits(state, depth);
      }
    }
    runContext.stats.states = this.#table.size;
  }

  /**
   * Adds the states that follow a state. Returns true if no delivery or restart leads to a later
   * state. Without further faults and timeouts, every run ends in such a state, or in a circle of
   * states whose last one is such a state.
   */
  #expand(state: State): boolean {
    let isAtEnd = true;
    this.#space.expand(state.row, {
      state: (action, words, length) => {
        const { kind, torn } = decodeAction(action);
        if (torn === ENCODED_EFFECTS_MAX - 1) {
          this.#obstacle = `a handler has ${ENCODED_EFFECTS_MAX} effects or more, too many to ` +
            `crash after each: split it, or ${USE_RANDOM}`;
        }
        const index = this.#add(words, length, state, action);
        const isFair = torn < 0 && (kind === STEP_KIND.deliver || kind === STEP_KIND.restart);
        if (isFair && index > state.index) isAtEnd = false;
      },
      violation() {},
      exception: (action) => {
        this.#failure ??= [...this.#scheduleTo(state.index), this.#toAction(action)];
      },
    });
    if (state.lossesLeft > 0) this.#loseMessages(state);
    return isAtEnd;
  }

  /** Adds the states without one of the messages. The action is the complement of its number. */
  #loseMessages({ index, row, lossesLeft }: State): void {
    for (let at = this.#space.messagesOffset; at < row.length; at++) {
      const words = row.slice().copyWithin(at, at + 1);
      this.#add(words, row.length - 1, { index, lossesLeft: lossesLeft - 1 }, ~row[at]);
    }
  }

  /** Returns the index of a state. If the state is new, checks the `always` properties. */
  #add(words: Int32Array, length: number, parent: Omit<State, "row">, action: number): number {
    const { lossesLeft } = parent;
    computeDigest(words, length);
    const index = this.#table.add(digest[0], digest[1] ^ lossesLeft, parent.index, action);
    if (index < 0) return -index - 1;
    this.#nextLevel.push({ index, row: words.slice(0, length), lossesLeft });
    if (this.#protocol.findBroken(this.#objectsOf(words)) !== undefined) {
      this.#failure ??= this.#scheduleTo(index);
    }
    return index;
  }

  /** Checks the `eventually` properties: repeats the run in the simulator, and ends the faults. */
  #settle({ index, row }: State): void {
    const protocol = this.#protocol;
    const { runContext, scenario, settings } = protocol;
    const objects = this.#objectsOf(row);
    const holds = (name: string) => protocol.evaluate("eventually", name, objects) === true;
    if (!objects.includes(undefined) && Object.keys(settings.eventually).every(holds)) return;
    const monitor = new PropertyMonitor(protocol);
    const world = createWorld({ runContext, scenario, seed: runContext.seed, monitors: [monitor] });
    const schedule = this.#scheduleTo(index);
    if (!schedule.every((action) => perform(world, action))) throw createHiddenStateError();
    const end = monitor.finishRun(world);
    if (end !== undefined) this.#failure = [...schedule, ...end];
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
