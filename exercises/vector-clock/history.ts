import {
  callGuest,
  copyData,
  formatData,
  GuestExceptionError,
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  type RunContext,
  type Scenario,
  selectKinds,
  type Violation,
} from "@/engine/mod.ts";
import { violationAbout } from "@/engine/replicated/mod.ts";
import { findWrongMerge } from "./find_wrong_merge.ts";
import type { Program, RecordedEvent } from "./replica.ts";

/** An event and its place in the happens-before relation. */
export interface HistoryEvent extends RecordedEvent {
  readonly node: NodeId;
  readonly step: number;
  /** Position among all events of the run, from 0. */
  readonly index: number;
  /** The bit of this event in `past`: 1, 2, 4, ... */
  readonly bit: bigint;
  /** The bits of this event and of all events that happened before it. */
  readonly past: bigint;
}

export type HappensBeforeOrder = "before" | "after" | "equal" | "concurrent";

/** Checks all events of a finished run against the results of the learner's functions. */
export type HistoryChecker = (
  history: readonly HistoryEvent[],
  program: Program,
) => Violation | undefined;

/**
 * Returns a monitor that derives from a run's messages which events happened before which (Lamport,
 * CACM 21(7), 1978). It does not use the clocks for that. When the run is over, `checkHistory`
 * compares the derived order with what the learner's functions return.
 */
export function historyMonitor(checkHistory: HistoryChecker): (runContext: RunContext) => Monitor {
  return (runContext) => new HistoryMonitor(runContext, checkHistory);
}

class HistoryMonitor implements Monitor {
  readonly observedKinds = selectKinds("note");
  readonly #runContext: RunContext;
  readonly #checkHistory: HistoryChecker;
  #events: readonly HistoryEvent[] = [];

  constructor(runContext: RunContext, checkHistory: HistoryChecker) {
    this.#runContext = runContext;
    this.#checkHistory = checkHistory;
  }

  observe(moment: Moment, observation: Observation): undefined {
    const event = readEvent(moment, observation, this.#events);
    if (event !== undefined) this.#events = this.#events.concat(event);
  }

  finish(): Violation | undefined {
    const { guest } = this.#runContext;
    // A separate instance of the program, which shares no variables with the replicas.
    const program = guest.instantiate() as unknown as Program;
    const violation = callGuest(guest, () => this.#checkHistory(this.#events, program));
    // The mistake shows in calls after the run, so the step itself did nothing wrong.
    return violation && { label: "this clock is tested", ...violation };
  }

  hasJudged(): boolean {
    return this.#events.length > 0;
  }
}

/** Returns the event that an observation adds to a history, if any. */
function readEvent(
  { node, step }: Moment,
  observation: Observation,
  history: readonly HistoryEvent[],
): HistoryEvent | undefined {
  if (observation.kind !== "note" || observation.label !== "event") return;
  const recorded = observation.data as RecordedEvent;
  const index = history.length;
  const previousEvent = history.findLast((event) => event.node === node);
  const sendEvent = recorded.received === undefined
    ? undefined
    : history.find(({ event }) => event === recorded.received);
  const bit = 1n << BigInt(index);
  const past = (previousEvent?.past ?? 0n) | (sendEvent?.past ?? 0n) | bit;
  // Copy the clock, so that other checks still work if the program modifies it.
  return { ...recorded, clock: copyData(recorded.clock), node, step, index, bit, past };
}

/**
 * Returns a monitor that checks `compare` for pairs of events with one of the given orders. It
 * compares each event with all earlier ones as soon as it happens, so that a search can use it.
 *
 * In runs of `searchedScenario`, each event gets a new instance of the program. A search cannot
 * copy variables that the learner's `compare` keeps between calls.
 */
export function pairMonitor(
  orders: readonly HappensBeforeOrder[],
  searchedScenario?: Scenario,
): (runContext: RunContext, scenario?: Scenario) => Monitor {
  return ({ guest }, scenario) => {
    const instantiate = () => withCopiedArguments(guest.instantiate() as unknown as Program);
    const keptProgram = scenario && scenario === searchedScenario ? undefined : instantiate();
    return new PairMonitor(orders, (event, earlier) => {
      const program = keptProgram ?? instantiate();
      return reportException(
        event,
        () =>
          callGuest(guest, () => checkEvent(event, earlier, { checkedOrders: orders, program })),
      );
    });
  };
}

type EventChecker = (
  event: HistoryEvent,
  earlier: readonly HistoryEvent[],
) => Violation | undefined;

class PairMonitor implements Monitor {
  readonly observedKinds = selectKinds("note");
  events: readonly HistoryEvent[] = [];

  constructor(readonly orders: readonly HappensBeforeOrder[], readonly checkEvent: EventChecker) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const earlier = this.events;
    const event = readEvent(moment, observation, earlier);
    if (event === undefined) return;
    this.events = earlier.concat(event);
    return this.checkEvent(event, earlier);
  }

  hasJudged(): boolean {
    const { events, orders } = this;
    return events.some((one) =>
      events.some((other) => one !== other && orders.includes(happensBeforeOrder(one, other)))
    );
  }
}

/**
 * Wraps a program so that its functions get copies of their arguments. Otherwise, a program that
 * modifies them could mislead a check.
 */
export function withCopiedArguments(program: Program): Program {
  return {
    create: () => program.create(),
    increment: (clock, node) => program.increment(copyData(clock), node),
    merge: (one, other) => program.merge(copyData(one), copyData(other)),
    compare: (one, other) => program.compare(copyData(one), copyData(other)),
  };
}

/** Converts an exception of `compare` to a violation. */
function reportException(
  event: HistoryEvent,
  check: () => Violation | undefined,
): Violation | undefined {
  try {
    return check();
  } catch (error) {
    if (!(error instanceof GuestExceptionError)) throw error;
    const message = `compare threw an exception for the clock of ${
      describeEvent(event)
    }: ${error.message}.`;
    return { ...violationAbout(message, [event]), position: error.position };
  }
}

/** Returns the order of two events by the happens-before relation. */
export function happensBeforeOrder(one: HistoryEvent, other: HistoryEvent): HappensBeforeOrder {
  if (one.index === other.index) return "equal";
  if ((other.past & one.bit) !== 0n) return "before";
  return (one.past & other.bit) !== 0n ? "after" : "concurrent";
}

/** Describes an event: `n2's comment (step 4)`. */
export function describeEvent(event: HistoryEvent): string {
  return `${event.node}'s ${event.what} (step ${event.step})`;
}

/** Returns the first events of a history, with short clocks, and the last, with long ones. */
export function sampleEvents(
  history: readonly HistoryEvent[],
  count: number,
): readonly HistoryEvent[] {
  if (history.length <= count) return history;
  return [...history.slice(0, count / 2), ...history.slice(-count / 2)];
}

/** Yields all pairs of different events, early ones first: they make short counterexamples. */
export function* listPairs(
  history: readonly HistoryEvent[],
): Generator<[HistoryEvent, HistoryEvent]> {
  for (let late = 1; late < history.length; late++) {
    for (let early = 0; early < late; early++) yield [history[early], history[late]];
  }
}

/** Checks the results of `compare` for an event and all earlier ones. */
function checkEvent(
  event: HistoryEvent,
  earlier: readonly HistoryEvent[],
  { checkedOrders: orders, program }: {
    readonly checkedOrders: readonly HappensBeforeOrder[];
    readonly program: Program;
  },
): Violation | undefined {
  for (const one of earlier) {
    for (const [first, second] of [[one, event], [event, one]]) {
      const expected = happensBeforeOrder(first, second);
      if (!orders.includes(expected)) continue;
      const answer = program.compare(first.clock, second.clock);
      if (answer === expected) continue;
      const order = describeOrder(expected, first, second);
      const past = [...earlier, event].filter(({ bit }) => ((one.past | event.past) & bit) !== 0n);
      const cause = findWrongMerge(past, program);
      const message = cause === undefined
        ? `${order}, but compare returned ${quote(answer)} for their clocks.`
        : `${cause.sentence} Then compare returned ${quote(answer)}, although ${order}.`;
      const named = cause === undefined ? [first, second] : [cause.receipt, first, second];
      return {
        ...violationAbout(message, named),
        ...cause && { label: "caused by merge" },
        lastCalls: { compare: 1 },
      };
    }
  }
}

/** Describes the order of two events. */
function describeOrder(order: HappensBeforeOrder, one: HistoryEvent, other: HistoryEvent): string {
  const [first, second] = [describeEvent(one), describeEvent(other)];
  if (order === "before") return `${first} happened before ${second}`;
  if (order === "after") return `${first} happened after ${second}`;
  if (order === "equal") return `${first} is the same event as ${second}`;
  return `${first} and ${second} are concurrent`;
}

/** Formats a function's result for a message. */
export function quote(answer: unknown): string {
  if (typeof answer === "string") return `"${answer.slice(0, 30)}"`;
  if (typeof answer === "boolean") return formatData(answer);
  return typeof answer === "object" && answer !== null ? "an object" : String(answer);
}
