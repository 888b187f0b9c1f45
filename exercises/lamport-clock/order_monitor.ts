import {
  callGuest,
  copyData,
  formatData,
  type Guest,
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
import type { Program, RecordedEvent } from "./clock_node.ts";

/** An event and its place in the happens-before relation. */
export interface ClockEvent extends RecordedEvent {
  readonly node: NodeId;
  readonly step: number;
  /** Position among all events of the run, from 0. */
  readonly index: number;
  /**
   * A bit set of this event and all events that happened before it. Bit i stands for the event with
   * index i.
   */
  readonly past: bigint;
}

/** Compares an event with all earlier ones, and returns the first violation. */
export type EventChecker = (
  event: ClockEvent,
  earlier: readonly ClockEvent[],
  program: Program,
) => Violation | undefined;

/**
 * Returns a monitor that derives from a run's messages which events happened before which (Lamport,
 * "Time, clocks, and the ordering of events in a distributed system", CACM 21(7), 1978). It does
 * not use the timestamps for that. At each event, `checkEvent` compares the derived order with the
 * order of the learner's timestamps.
 *
 * In runs of `searchedScenario`, each event gets a new instance of the program. A search cannot
 * copy variables that the learner's `compare` keeps between calls.
 */
export function orderMonitor(
  checkEvent: EventChecker,
  searchedScenario?: Scenario,
): (runContext: RunContext, scenario?: Scenario) => Monitor {
  return ({ guest }, scenario) => {
    // A separate instance of the program, which shares no variables with the nodes.
    const instantiate = () => guest.instantiate() as unknown as Program;
    const keptProgram = scenario && scenario === searchedScenario ? undefined : instantiate();
    return new OrderMonitor((event, earlier) => {
      const program = keptProgram ?? instantiate();
      return reportException(guest, event, () => checkEvent(event, earlier, program));
    });
  };
}

/** Converts an exception of `compare` to a violation. */
function reportException(
  guest: Guest,
  event: ClockEvent,
  check: () => Violation | undefined,
): Violation | undefined {
  try {
    return callGuest(guest, check);
  } catch (error) {
    if (!(error instanceof GuestExceptionError)) throw error;
    const message = `compare threw an exception for the timestamp of ${
      describeEvent(event)
    }: ${error.message}.`;
    return { ...violationAbout(message, [event]), position: error.position };
  }
}

class OrderMonitor implements Monitor {
  readonly observedKinds = selectKinds("note");
  readonly events: ClockEvent[] = [];

  constructor(
    readonly checkEvent: (
      event: ClockEvent,
      earlier: readonly ClockEvent[],
    ) => Violation | undefined,
  ) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (observation.kind !== "note" || observation.label !== "event") return;
    const event = locateInHistory(observation.data as RecordedEvent, moment, this.events);
    const violation = this.checkEvent(event, this.events);
    this.events.push(event);
    return violation;
  }

  hasJudged(): boolean {
    return this.events.length > 0;
  }
}

function locateInHistory(
  { event, what, stamp, received, times }: RecordedEvent,
  { node, step }: Moment,
  earlier: readonly ClockEvent[],
): ClockEvent {
  const index = earlier.length;
  const previousEvent = earlier.findLast((each) => each.node === node);
  const sendEvent = received === undefined
    ? undefined
    : earlier.find((each) => each.event === received);
  const past = (previousEvent?.past ?? 0n) | (sendEvent?.past ?? 0n) | (1n << BigInt(index));
  // Copy the timestamp, so that other checks still work if the program modifies it.
  return { event, what, stamp: copyData(stamp), received, times, index, past, node, step };
}

/** Returns whether the first event happened before the second. */
export function happenedBefore(one: ClockEvent, other: ClockEvent): boolean {
  return one.index !== other.index && (other.past & (1n << BigInt(one.index))) !== 0n;
}

/** Describes an event: `n2's receipt from n1 (step 4)`. */
export function describeEvent(event: ClockEvent): string {
  return `${event.node}'s ${event.what} (step ${event.step})`;
}

/** Formats a result of `compare` for a message. */
export function quote(answer: unknown): string {
  if (typeof answer === "string") return `"${answer.slice(0, 30)}"`;
  if (typeof answer === "boolean") return formatData(answer);
  return typeof answer === "object" && answer !== null ? "an object" : String(answer);
}

/** Checks that `compare` puts the first event before the second one, which happened later. */
export function checkPair(
  one: ClockEvent,
  other: ClockEvent,
  program: Program,
): Violation | undefined {
  const answer = program.compare(one.stamp, other.stamp);
  if (typeof answer === "number" && answer < 0) return;
  const message =
    `${describeEvent(one)} happened before ${
      describeEvent(other)
    }. For their timestamps a and b, ` +
    `compare(a, b) returned ${quote(answer)} and must be negative.`;
  return { ...violationAbout(message, [one, other]), lastCalls: { compare: 1 } };
}

/**
 * Creates a function that checks the clock condition: an event has a smaller timestamp than every
 * event that it happened before. `selectsPair` selects the pairs to check.
 */
export function createClockConditionChecker(
  selectsPair: (one: ClockEvent, other: ClockEvent) => boolean,
): EventChecker {
  return (event, earlier, program) => {
    for (const one of earlier) {
      if (!selectsPair(one, event) || !happenedBefore(one, event)) continue;
      const violation = checkPair(one, event, program);
      if (violation !== undefined) return violation;
    }
  };
}

/** Returns whether both events happened at the same node. */
export function isSameNode(one: ClockEvent, other: ClockEvent): boolean {
  return one.node === other.node;
}

/** Returns whether the first event sent the message that the second event received. */
export function isSendAndReceipt(one: ClockEvent, other: ClockEvent): boolean {
  return other.received === one.event;
}

/** Checks that two different events never have equal timestamps. */
export const checkDistinctTimestamps: EventChecker = (event, earlier, program) => {
  for (const one of earlier) {
    if (program.compare(one.stamp, event.stamp) !== 0) continue;
    const message =
      `${describeEvent(one)} and ${describeEvent(event)} are different events, but for their ` +
      "timestamps a and b, compare(a, b) returned 0.";
    return { ...violationAbout(message, [one, event]), lastCalls: { compare: 1 } };
  }
};

/** Checks that a timestamp is equal to a copy of itself, since other nodes get only copies. */
export const checkSelfComparison: EventChecker = (event, _, program) => {
  const answer = program.compare(event.stamp, copyData(event.stamp));
  if (answer === 0) return;
  const message =
    `compare returned ${quote(answer)} instead of 0 for the timestamp of ${describeEvent(event)} ` +
    "and a copy of it.";
  return { ...violationAbout(message, [event]), lastCalls: { compare: 1 } };
};
