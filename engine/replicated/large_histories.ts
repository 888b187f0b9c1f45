import { unlessTooLarge } from "../schedulers/skip_if_too_large.ts";
import type { MonitorFactory, RunContext } from "../suite.ts";
import type { Data, Moment, Monitor, NodeId, Observation, Violation } from "../types.ts";
import { copyData } from "../world/copy_data.ts";
import { type Guest, GuestExceptionError } from "../world/guest.ts";
import { Random } from "../world/random.ts";
import type { Update } from "./causal_history.ts";
import type { DataType, Replicated } from "./data_type.ts";
import { callInLargeTest, type LargeTestMistake } from "./large_tests.ts";
import type { RandomCommandOptions } from "./random_replica_commands.ts";
import { ReplicaSandbox } from "./replica_sandbox.ts";
import type { ReplicaWorld } from "./replica_world.ts";
import type { Spec } from "./spec_monitor.ts";

export interface LargeHistoryOptions<Body> {
  readonly type: DataType<Body>;
  readonly spec: Spec<Body>;
  readonly world: ReplicaWorld;
  readonly draw: RandomCommandOptions<Body>["draw"];
}

/**
 * Returns a monitor that tries more replicas and more updates than a simulated run can have. It
 * finds programs that prune replicas, tombstones or logs. Give it a run with a single command.
 */
export function largeHistoryMonitor<Body>(options: LargeHistoryOptions<Body>): MonitorFactory {
  return (runContext) => new LargeHistoryMonitor(runContext, options);
}

/** Other checks explain a mistake better if it shows with this few replicas or updates. */
const FEW_REPLICAS = 4;
const FEW_RESTARTS = 1;
const FEW_UPDATES = 8;

/** Maximum number of updates between two merges. They share the fuel of one call. */
const ROUND_UPDATES_MAX = 100;

/** Maximum number of pairs of concurrent updates at the end of a long history. */
const CONCURRENT_PAIRS_MAX = 12;

/** The replicas that the descriptions of the tests name. */
const NAMED_REPLICAS = ["n1", "n2", "n5"];

class LargeHistoryMonitor<Body> implements Monitor {
  commandStep: number | undefined;
  /** True if a large test has run to its end, and none has found a mistake. */
  hasPassed = false;

  constructor(readonly runContext: RunContext, readonly options: LargeHistoryOptions<Body>) {}

  observe({ step }: Moment, { kind }: Observation): undefined {
    if (kind === "command") this.commandStep ??= step;
  }

  finish(): Violation | undefined {
    if (this.commandStep === undefined) return;
    const { replicas, updates } = this.options.world.values;
    // `tryManyUpdates` adds the probes, and one update each at n4 and n5.
    const otherCount = this.options.type.probes.length + 2;
    const mistake = this.#findMistake(replicas.max, updates.max - otherCount, replicas.max / 2);
    if (mistake === undefined) return;
    const isSmall = this.#findMistake(FEW_REPLICAS, FEW_UPDATES, FEW_RESTARTS) !== undefined;
    this.hasPassed = false;
    if (isSmall) return;
    const message =
      `After step ${this.commandStep}, in a test without a network, ${mistake.text}. ` +
      "With few replicas and updates, the same test passes.";
    return {
      message,
      steps: [this.commandStep],
      nodes: NAMED_REPLICAS,
      label: "a larger test follows",
      position: mistake.position,
    };
  }

  hasJudged(): boolean {
    return this.hasPassed;
  }

  #findMistake(
    replicaCount: number,
    updateCount: number,
    restartCount: number,
  ): LargeTestMistake | undefined {
    const run = (test: typeof tryManyUpdates<Body>, count: number): LargeTestMistake | undefined =>
      unlessTooLarge(this.runContext, () => {
        const mistake = test(new History(this.runContext, this.options), count);
        this.hasPassed = mistake === undefined;
        return mistake;
      });
    return run(tryManyReplicas, replicaCount) ?? run(tryManyUpdates, updateCount) ??
      run(tryManyRestarts, restartCount) ?? run(tryConcurrentUpdates, Math.ceil(updateCount / 4));
  }
}

function tryManyReplicas<Body>(
  history: History<Body>,
  count: number,
): LargeTestMistake | undefined {
  const states: Data[] = [];
  const situation = `${count - 1} replicas made one update each, and n1 merged their states`;
  return history.check(situation, () => {
    for (let number = 2; number <= count; number++) {
      history.performFirst(`n${number}`);
      states.push(history.stateOf(`n${number}`));
    }
    history.merge("n1", states);
  }) ?? history.check(`${situation}. It made a few updates, and merged them again`, () => {
    history.performProbes();
    history.merge("n1", states);
  }) ?? history.check(`${situation}. Later it restarted`, () => history.restart());
}

function tryManyUpdates<Body>(history: History<Body>, count: number): LargeTestMistake | undefined {
  const roundLength = Math.min(ROUND_UPDATES_MAX, count / 4);
  const states: Data[] = [];
  for (let done = 0; done < count;) {
    const length = Math.min(roundLength, count - done);
    done += length;
    const mistake = history.check(`n1 made ${done} updates, and n2 merged its state`, () => {
      if (states.length === 0) {
        // A replica that is never heard from again.
        history.performFirst("n4");
        history.merge("n1", [history.stateOf("n4")]);
      }
      const emptyState = history.stateOf("n3");
      for (let number = 0; number < length; number++) {
        history.perform();
        // Some programs measure the age of their data in merges.
        history.merge("n1", [emptyState]);
      }
      states.push(history.stateOf("n1"));
      history.merge("n2", states.slice(-1));
    }, "n2");
    if (mistake !== undefined) return mistake;
  }
  const situation = `n1 made ${count} updates`;
  const ownMistake = history.check(`${situation}, and merged an empty state after each`, () => {});
  if (ownMistake !== undefined) return ownMistake;
  for (const index of [0, 1, states.length >> 1]) {
    const oldCount = (index + 1) * roundLength;
    const mistake = history.check(
      `${situation}, and then merged the state that it had after ${oldCount} of them`,
      () => history.merge("n1", [states[index]]),
    );
    if (mistake !== undefined) return mistake;
  }
  return history.check(`${situation}, restarted and made a few more. n2 merged its state`, () => {
    history.restart();
    history.performProbes();
    history.merge("n2", [history.stateOf("n1")]);
  }, "n2") ?? history.check(
    `${situation} and a few more. The new replica n5 merged its state and made one, and n1 merged ` +
      "the state of n5",
    () => {
      history.merge("n5", [history.stateOf("n1")]);
      history.perform("n5");
      history.merge("n1", [history.stateOf("n5")]);
    },
  );
}

function tryManyRestarts<Body>(
  history: History<Body>,
  count: number,
): LargeTestMistake | undefined {
  for (let done = 1; done <= count; done++) {
    const situation = `${done} times, n1 restarted and made an update, and n2 merged its state`;
    const mistake = history.check(situation, () => {
      history.restart();
      history.perform();
      history.merge("n2", [history.stateOf("n1")]);
    }, "n2");
    if (mistake !== undefined) return mistake;
  }
}

function tryConcurrentUpdates<Body>(
  history: History<Body>,
  count: number,
): LargeTestMistake | undefined {
  for (let pairs = 1; pairs <= Math.min(CONCURRENT_PAIRS_MAX, count); pairs++) {
    const situation = `n1 made ${count} updates, and n2 merged its state. ${pairs} times, both ` +
      "made an update and then merged each other's states";
    const mistake = history.check(situation, () => {
      if (pairs === 1) { for (let done = 0; done < count; done++) history.perform(); }
      history.merge("n2", [history.stateOf("n1")]);
      history.performConcurrently(["n1", "n2"]);
      history.merge("n1", [history.stateOf("n2")]);
    });
    if (mistake !== undefined) return mistake;
  }
}

type Past = Pick<Update<unknown>, "past">;

/**
 * Computes an update's past on demand, since all lists together would have millions of entries. All
 * updates share this getter: with one getter each, V8 would store them as slow dictionaries.
 */
const LAZY_PAST = {
  enumerable: true,
  get(this: { allIds: readonly string[]; seenCount: number }): string[] {
    return this.allIds.slice(0, this.seenCount);
  },
};

/** Replicas outside the simulator, and their updates. */
class History<Body> {
  readonly #guest: Guest;
  readonly #options: LargeHistoryOptions<Body>;
  readonly #sandbox: ReplicaSandbox<Body>;
  /** The same updates for every seed, so that the test with few of them always has one result. */
  readonly #random = new Random(0, "large history");
  readonly #replicas = new Map<NodeId, Replicated>();
  readonly #updates: Update<Body>[] = [];
  readonly #ids: string[] = [];
  #copyState: (state: Data) => Data = copyData;

  constructor({ guest, seed }: RunContext, options: LargeHistoryOptions<Body>) {
    this.#guest = guest;
    this.#options = options;
    this.#sandbox = new ReplicaSandbox(guest.instantiate(), options.type, seed);
  }

  /** Calls `act`, after which the node must have seen all updates. Describes a wrong result. */
  check(situation: string, act: () => void, node: NodeId = "n1"): LargeTestMistake | undefined {
    const { spec, type } = this.#options;
    try {
      const value = callInLargeTest(this.#guest, (copy) => {
        this.#copyState = copy;
        act();
        return this.#sandbox.value(this.#replicaOf(node));
      });
      const read = { node, step: this.#ids.length, knows: this.#ids, value, ...NO_RUN };
      if (spec(read, this.#updates) === undefined) return;
      return { text: `${situation}. ${node} then showed ${type.show(value)}, which is wrong` };
    } catch (error) {
      if (!(error instanceof GuestExceptionError)) throw error;
      return { text: `${situation}. The program threw ${error.message}`, position: error.position };
    }
  }

  /** Performs a random update at a replica that has seen all updates. */
  perform(node: NodeId = "n1"): void {
    this.#performAt(node, this.#draw(), this.#ids.length);
  }

  /** Performs a random update at a replica that has seen none. */
  performFirst(node: NodeId): void {
    this.#performAt(node, this.#draw(), 0);
  }

  /** Performs a random update at each of some replicas that have seen all earlier updates. */
  performConcurrently(nodes: readonly NodeId[]): void {
    const seenCount = this.#ids.length;
    for (const node of nodes) this.#performAt(node, this.#draw(), seenCount);
  }

  performProbes(): void {
    for (const body of this.#options.type.probes) this.#performAt("n1", body, this.#ids.length);
  }

  stateOf(node: NodeId): Data {
    return this.#copyState(this.#replicaOf(node).state());
  }

  merge(node: NodeId, states: readonly Data[]): void {
    for (const state of states) this.#replicaOf(node).merge(copyData(state));
  }

  /** Restarts n1 from its state. */
  restart(): void {
    const state = this.stateOf("n1");
    this.#replicas.delete("n1");
    this.merge("n1", [state]);
  }

  #draw(): Body {
    return this.#options.draw(this.#random, this.#ids.length);
  }

  #performAt(node: NodeId, body: Body, seenCount: number): void {
    this.#options.type.perform(this.#replicaOf(node), body);
    const ids = this.#ids;
    const step = ids.push(`c${ids.length + 1}`);
    const update = { id: ids[step - 1], node, step, body, seenCount, allIds: ids };
    this.#updates.push(Object.defineProperty(update, "past", LAZY_PAST) as typeof update & Past);
  }

  #replicaOf(node: NodeId): Replicated {
    const replica = this.#replicas.get(node) ?? this.#sandbox.create(node);
    this.#replicas.set(node, replica);
    return replica;
  }
}

/** The fields of a read that only a simulated run has. */
const NO_RUN = { state: undefined, restarts: 0, asked: undefined, refusal: undefined } as const;
