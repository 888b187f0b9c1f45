// hidden: truthlab-hidden-7f3a
import {
  callGuest,
  type Check,
  combineMonitors,
  copyData,
  type Data,
  encode,
  type Guest,
  GuestExceptionError,
  type Moment,
  type Monitor,
  type Observation,
  type RunContext,
  type Violation,
} from "@/engine/mod.ts";
import { callInLargeTest, unlessTooLarge, violationAbout } from "@/engine/replicated/mod.ts";
import type { Order } from "@/exercises/vector-clock/api.ts";
import {
  describeEvent,
  type HistoryEvent,
  historyMonitor,
  quote,
  withCopiedArguments,
} from "@/exercises/vector-clock/history.ts";
import type { Program } from "@/exercises/vector-clock/replica.ts";
import { WORLD } from "@/exercises/vector-clock/world.ts";

/**
 * Checks that continue after the first event of a run, with more events or replicas than any run
 * has. If a program already fails with a few of them, other checks report it.
 */

/** Continues after the first event with the given number of events or replicas. */
type Continuation = (
  first: HistoryEvent,
  runContext: RunContext,
  count: number,
) => Violation | undefined;

const FEW_EVENTS_OR_REPLICAS = 3;
/** Up to this number, every event is compared with the one before it. */
const COMPARED_EVENTS_MAX = 1_100;
/** Number of later events between two comparisons. They share the fuel of one call. */
const SKIPPED_EVENTS = 5_000;
/** Number of events between two clocks that are merged with each other. */
const SAMPLE_DISTANCE = 90;
/** A clock with a longer encoding grows with each event, so later events would take too long. */
const ENCODED_LENGTH_MAX = 1_000;
/** Number of times that two replicas exchange their clocks. */
const EXCHANGES = 300;
/** The first event, and one at another replica, count toward the limit too. */
const ADDED_EVENTS = WORLD.values.events.max - 2;

/** Checks that a clock keeps working for many events of one replica, and of two. */
export const manyEventsMonitor: Check["monitor"] = combineMonitors(
  (runContext) => new ContinuationMonitor(runContext, addEvents, ADDED_EVENTS),
  (runContext) => new ContinuationMonitor(runContext, exchangeClocks, EXCHANGES),
);

/**
 * Checks that a clock can be merged with one that has many more events. Only runs of a single event
 * are checked, since this takes long.
 */
export const mergeAfterManyEventsMonitor: Check["monitor"] = (runContext) =>
  new ContinuationMonitor(runContext, mergeAfterEvents, ADDED_EVENTS, 1);

/** Checks that a clock has room for many replicas. Riak pruned clocks with more than 50. */
export const manyReplicasMonitor: Check["monitor"] = (runContext) =>
  new ContinuationMonitor(runContext, addReplicas, WORLD.values.replicas.max - 1);

class ContinuationMonitor implements Monitor {
  readonly eventCollector: Monitor;
  firstEvent: HistoryEvent | undefined;
  hasContinued = false;

  constructor(
    readonly runContext: RunContext,
    readonly continueRun: Continuation,
    readonly count: number,
    eventsMax = Infinity,
  ) {
    this.eventCollector = historyMonitor((history) => {
      if (history.length <= eventsMax) this.firstEvent = history[0];
      return undefined;
    })(runContext);
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    return this.eventCollector.observe(moment, observation);
  }

  finish(): Violation | undefined {
    this.eventCollector.finish?.();
    if (
      this.firstEvent === undefined ||
      this.continueRun(this.firstEvent, this.runContext, FEW_EVENTS_OR_REPLICAS) !== undefined
    ) {
      return;
    }
    const violation = unlessTooLarge(this.runContext, () => {
      const found = this.continueRun(this.firstEvent!, this.runContext, this.count);
      this.hasContinued = true;
      return found;
    });
    return violation && { lastCalls: { compare: 1 }, ...violation, label: "a larger test follows" };
  }

  hasJudged(): boolean {
    return this.hasContinued;
  }
}

/** Adds events to the first replica. */
const addEvents: Continuation = (first, runContext, events) => {
  const result = addEventsTo(first, runContext, events);
  return "message" in result ? result : compareTiedClocks(first, runContext.guest, result);
};

/** Compares and merges clocks in which the first replica has the same large count. */
function compareTiedClocks(
  first: HistoryEvent,
  guest: Guest,
  { clock, count }: Sample,
): Violation | undefined {
  const program = withCopiedArguments(guest.instantiate() as unknown as Program);
  const receive = (node: string) => program.increment(program.merge(clock, program.create()), node);
  const claims: readonly (readonly [names: string, expected: Order, ask: () => unknown])[] = [
    ["and its copy b", "equal", () => program.compare(clock, clock)],
    ["and b = merge(a, a)", "equal", () => program.compare(clock, program.merge(clock, clock))],
    ["and its receipt b by n9", "before", () => program.compare(clock, receive("n9"))],
  ];
  for (const [names, expected, ask] of claims) {
    const answer = callGuest(guest, ask);
    if (answer === expected) continue;
    const message = `${first.node} had ${count} more events after ${describeEvent(first)}. For ` +
      `the last clock a ${names}, compare(a, b) returned ${
        quote(answer)
      } instead of "${expected}".`;
    return violationAbout(message, [first]);
  }
}

/** Lets two replicas receive each other's clocks at the same time, again and again. */
const exchangeClocks: Continuation = (first, { guest, onSkip }, exchanges) => {
  const program = guest.instantiate() as unknown as Program;
  let [mine, theirs]: Data[] = [];
  for (let count = 1; count <= exchanges; count++) {
    const situationText = `After ${describeEvent(first)}, ${first.node} and n9 received each ` +
      `other's clocks ${count} times`;
    try {
      const mistake = callInLargeTest(guest, (copy) => {
        if (count === 1) [mine, theirs] = [first.clock, program.increment(program.create(), "n9")];
        const receive = (node: string, own: Data, other: Data) =>
          copy(program.increment(program.merge(copy(own), copy(other)), node));
        const sent = theirs;
        [mine, theirs] = [receive(first.node, mine, theirs), receive("n9", theirs, mine)];
        return [
          { clock: sent, names: "n9's last message and its receipt", expected: "before" },
          { clock: theirs, names: "the last two receipts", expected: "concurrent" },
        ].map((claim) => ({ ...claim, answer: program.compare(copy(claim.clock), copy(mine)) }))
          .find(({ answer, expected }) => answer !== expected);
      });
      if (mistake !== undefined) {
        const message = `${situationText}. For the clocks a and b of ${mistake.names}, ` +
          `compare(a, b) returned ${quote(mistake.answer)} instead of "${mistake.expected}".`;
        return { ...violationAbout(message, [first]), lastCalls: { compare: 2 } };
      }
    } catch (error) {
      if (!(error instanceof GuestExceptionError)) throw error;
      const message = `${situationText}, and the program threw ${error.message}.`;
      return { ...violationAbout(message, [first]), position: error.position };
    }
    if (encode(mine).length > ENCODED_LENGTH_MAX) return void onSkip?.();
  }
};

/** Merges the clock after many events with that of a new replica. */
const mergeAfterEvents: Continuation = (first, runContext, events) => {
  const result = addEventsTo(first, runContext, events);
  // `manyEventsMonitor` reports this violation.
  if ("message" in result) return;
  const { guest } = runContext;
  const program = guest.instantiate() as unknown as Program;
  return callGuest(guest, () => {
    const newClock = program.increment(program.create(), "n9");
    const merged = program.merge(copyData(newClock), copyData(result.clock));
    return checkBefore(first, program, result.count, [
      [result.clock, merged, "For the last clock a and b, its merge with the first clock of n9"],
      [newClock, merged, "For a, the first clock of n9, and b, its merge with the last clock"],
    ]);
  }) ?? mergeSamples(first, guest, result.samples);
};

/** A clock, and the number of events that were added to the first one. */
interface Sample {
  readonly clock: Data;
  readonly count: number;
}

/** Checks that merging an older and a newer clock of one replica gives the newer one. */
function mergeSamples(
  first: HistoryEvent,
  guest: Guest,
  samples: readonly Sample[],
): Violation | undefined {
  const program = withCopiedArguments(guest.instantiate() as unknown as Program);
  for (const [index, newer] of samples.slice(1).entries()) {
    const older = samples[index];
    for (const [one, other] of [[older, newer], [newer, older]]) {
      const answer = callGuest(
        guest,
        () => program.compare(newer.clock, program.merge(one.clock, other.clock)),
      );
      if (answer === "equal" || answer === "before") continue;
      const message = `The clocks of ${first.node} after ${one.count} and after ${other.count} ` +
        `more events than ${describeEvent(first)} were merged. For the newer clock a, ` +
        `compare(a, merged) returned ${quote(answer)} instead of "equal".`;
      return { ...violationAbout(message, [first]), lastCalls: { merge: 1 } };
    }
  }
}

/** Returns the clock after up to this number of events and some on the way, or a violation. */
function addEventsTo(
  first: HistoryEvent,
  { guest, onSkip }: RunContext,
  events: number,
): Violation | Sample & { readonly samples: readonly Sample[] } {
  const program = guest.instantiate() as unknown as Program;
  let clock = first.clock;
  let count = 0;
  const samples: Sample[] = [];
  while (count < events) {
    const added = count < COMPARED_EVENTS_MAX ? 1 : Math.min(SKIPPED_EVENTS, events - count);
    if (added > 1 && encode(clock).length > ENCODED_LENGTH_MAX) {
      onSkip?.();
      break;
    }
    count += added;
    const situationText = `${first.node} had ${count} more events after ${describeEvent(first)}`;
    try {
      // Several metered calls, since the fuel of a single one would not be enough for all events.
      const answer = callInLargeTest(guest, (copy) => {
        const earlier = copy(clock);
        for (let number = 0; number < added; number++) clock = program.increment(clock, first.node);
        clock = copy(clock);
        return program.compare(earlier, clock);
      });
      if (added > 1 || count % SAMPLE_DISTANCE === 0) samples.push({ clock, count });
      if (answer === "before") continue;
      const message = `${situationText}. For the clocks a and b after ${count - added} and after ` +
        `${count} of them, compare(a, b) returned ${quote(answer)} instead of "before".`;
      return violationAbout(message, [first]);
    } catch (error) {
      if (!(error instanceof GuestExceptionError)) throw error;
      const message = `${situationText}. The last one threw ${error.message}.`;
      return { ...violationAbout(message, [first]), position: error.position };
    }
  }
  const clocksText = "For the clocks a of the first and b of the last event";
  const violation = callGuest(
    guest,
    () => checkBefore(first, program, count, [[first.clock, clock, clocksText]]),
  );
  return violation ?? { clock, count, samples };
}

/** Checks that compare puts some clocks before others, after many events at one replica. */
function checkBefore(
  first: HistoryEvent,
  program: Program,
  events: number,
  claims: readonly (readonly [earlier: Data, later: Data, names: string])[],
): Violation | undefined {
  for (const [earlier, later, names] of claims) {
    const answer = program.compare(earlier, later);
    if (answer === "before") continue;
    const message =
      `${first.node} had ${events} more events after ${describeEvent(first)}. ${names}, ` +
      `compare(a, b) returned ${quote(answer)} instead of "before".`;
    return violationAbout(message, [first]);
  }
}

/** Merges clocks of other replicas. The result must include all of them. */
const addReplicas: Continuation = (first, { guest }, replicas) => {
  const program = guest.instantiate() as unknown as Program;
  const situationText = `The clock of ${
    describeEvent(first)
  } was merged with those of ${replicas} other replicas`;
  const clocks = new Map<string, Data>();
  let merged = first.clock;
  try {
    for (let count = 1; count <= replicas; count++) {
      const name = `n${10 + count}`;
      const clock = callGuest(guest, () => copyData(program.increment(program.create(), name)));
      const answer = callGuest(guest, () => program.compare(clock, merged));
      if (answer !== "concurrent") {
        const message = `The clock of ${describeEvent(first)} was merged with those of ` +
          `${count - 1} other replicas. For the clock a of ${name}, which was not among them, ` +
          `compare(a, merged) returned ${quote(answer)} instead of "concurrent".`;
        return violationAbout(message, [first]);
      }
      merged = callInLargeTest(guest, (copy) => copy(program.merge(merged, clock)));
      clocks.set(name, clock);
    }
    merged = callInLargeTest(guest, (copy) => copy(program.increment(merged, first.node)));
    for (const [name, clock] of clocks) {
      const answer = callGuest(guest, () => program.compare(clock, merged));
      if (answer === "before") continue;
      const message =
        `${situationText}, and incremented. For the clock a of ${name}, compare(a, merged) returned ` +
        `${quote(answer)} instead of "before".`;
      return violationAbout(message, [first]);
    }
  } catch (error) {
    if (!(error instanceof GuestExceptionError)) throw error;
    const message = `${situationText}, and the program threw ${error.message}.`;
    return { ...violationAbout(message, [first]), position: error.position };
  }
};
