// hidden: truthlab-hidden-7f3a
import {
  callGuest,
  type Data,
  encode,
  GuestExceptionError,
  type RunContext,
  type Violation,
} from "@/engine/mod.ts";
import {
  callInLargeTest,
  type LargeTestMistake,
  unlessTooLarge,
  violationAbout,
} from "@/engine/replicated/mod.ts";
import type { Program } from "@/exercises/lamport-clock/clock_node.ts";
import { type ClockEvent, describeEvent, quote } from "@/exercises/lamport-clock/order_monitor.ts";
import { WORLD } from "@/exercises/lamport-clock/world.ts";

/** Tries a number of events or nodes, and describes the first mistake. */
type Test = (program: Program, runContext: RunContext, count: number) => string | undefined;

const FEW_EVENTS_OR_NODES = 3;
/** Up to this number, every event is compared with the one before it. */
const COMPARED_EVENTS_MAX = 1_100;
/** Number of later events between two comparisons. They share the fuel of one call. */
const SKIPPED_EVENTS = 5_000;
/** A timestamp with a longer encoding grows with each event, so later events would take too long. */
const ENCODED_LENGTH_MAX = 1_000;
/** Number of messages in a chain, each sent after the receipt of the one before it. */
const CHAIN_LENGTH = 2_100;
/** Number of events by which a clock gets ahead. It leaves room for the messages on the way. */
const DISTANCE = WORLD.values.events.max - 100;

/** Checks clocks with more events and more nodes than any run has. */
export function checkLargeHistories(
  [first]: readonly ClockEvent[],
  runContext: RunContext,
): Violation | undefined {
  const { events, nodes } = WORLD.values;
  return first && (
    runTest(tryManyEvents, events.max, { first, runContext }) ??
      runTest(tryManyNodes, nodes.max, { first, runContext })
  );
}

/** Checks messages between a new node and one with more events than any run has. */
export function checkDistantClocks(
  [first]: readonly ClockEvent[],
  runContext: RunContext,
): Violation | undefined {
  return first && (
    runTest(tryDistantClocks, DISTANCE, { first, runContext }) ??
      runTest(tryLongChain, CHAIN_LENGTH, { first, runContext })
  );
}

/** If a program already fails with a few events or nodes, other checks report it. */
function runTest(
  test: Test,
  count: number,
  { first, runContext }: { readonly first: ClockEvent; readonly runContext: RunContext },
): Violation | undefined {
  if (findMistake(test, runContext, FEW_EVENTS_OR_NODES) !== undefined) return;
  const mistake = findMistake(test, runContext, count);
  if (mistake === undefined) return;
  const message = `After ${describeEvent(first)}, in a test without a network, ${mistake.text}.`;
  const nodes = [first.node, "n1", "n2", "n3"];
  const { position } = mistake;
  return { ...violationAbout(message, [first]), nodes, position, lastCalls: { compare: 1 } };
}

function findMistake(
  test: Test,
  runContext: RunContext,
  count: number,
): LargeTestMistake | undefined {
  try {
    const text = unlessTooLarge(
      runContext,
      () => test(runContext.guest.instantiate() as unknown as Program, runContext, count),
    );
    return text === undefined ? undefined : { text };
  } catch (error) {
    if (!(error instanceof GuestExceptionError)) throw error;
    const text = `with up to ${count} events or nodes, the program threw ${error.message}`;
    return { text, position: error.position };
  }
}

const tryManyEvents: Test = (program, { guest, onSkip }, count) => {
  const clock = callGuest(guest, () => new program.LamportClock("n2"));
  const first = callInLargeTest(guest, (copy) => copy(clock.tick()));
  let latest = first;
  for (let done = 1; done < count;) {
    const ticks = done < COMPARED_EVENTS_MAX ? 1 : Math.min(SKIPPED_EVENTS, count - done);
    const mistake = callInLargeTest(guest, (copy) => {
      for (let tick = 1; tick < ticks; tick++) clock.tick();
      const previous = latest;
      latest = copy(clock.tick());
      const situation = `n2 had ${done + ticks} events. For the timestamps a and b of`;
      return checkOrder(program, previous, latest, `${situation} event ${done} and the last`) ??
        checkOrder(program, first, latest, `${situation} the first and the last`);
    });
    if (mistake !== undefined) return mistake;
    done += ticks;
    if (done >= COMPARED_EVENTS_MAX && encode(latest).length > ENCODED_LENGTH_MAX) {
      return void onSkip?.();
    }
  }
};

const tryDistantClocks: Test = (program, { guest, onSkip }, count) => {
  const busyClock = callGuest(guest, () => new program.LamportClock("n2"));
  for (let done = 0; done < count;) {
    const ticks = Math.min(done === 0 ? COMPARED_EVENTS_MAX : SKIPPED_EVENTS, count - done);
    done += ticks;
    let sent: Data;
    const mistake = callInLargeTest(guest, (copy) => {
      for (let tick = 1; tick < ticks; tick++) busyClock.tick();
      sent = copy(busyClock.send());
      const newClock = new program.LamportClock("n1");
      const oldReceipt = copy(busyClock.receive(copy(newClock.send())));
      const newReceipt = copy(newClock.receive(copy(sent)));
      const subject = `n2 sent a message after about ${done} events. For the timestamps a and b ` +
        "of that message and of";
      return checkOrder(program, sent, newReceipt, `${subject} its receipt by the new node n1`) ??
        checkOrder(program, sent, oldReceipt, `${subject} n2's next event, a receipt from n1`);
    });
    if (mistake !== undefined) return mistake;
    if (encode(sent).length > ENCODED_LENGTH_MAX) return void onSkip?.();
  }
};

/**
 * Passes a message back and forth between two nodes. Each time the chain has doubled in length, a
 * new node gets the message too.
 */
const tryLongChain: Test = (program, { guest, onSkip }, count) => {
  const clocks = callGuest(guest, () => ["n3", "n2"].map((node) => new program.LamportClock(node)));
  for (let done = 0; done < count;) {
    const length = Math.min(2 * done + 1, count);
    let sent: Data;
    const mistake = callInLargeTest(guest, (copy) => {
      const describe = (receiver: string) =>
        `n2 and n3 took turns sending ${done} messages. For the timestamps a and b of the last ` +
        `one and of its receipt by ${receiver}`;
      while (done < length) {
        sent = copy(clocks[done++ % 2].send());
        const receipt = copy(clocks[done % 2].receive(copy(sent)));
        const mistake = checkOrder(program, sent, receipt, describe("the other node"));
        if (mistake !== undefined || encode(sent).length > ENCODED_LENGTH_MAX) return mistake;
      }
      const newReceipt = copy(new program.LamportClock("n1").receive(copy(sent)));
      return checkOrder(program, sent, newReceipt, describe("the new node n1"));
    });
    if (mistake !== undefined) return mistake;
    if (done < length) return void onSkip?.();
  }
};

/** Sorts the first two events of many nodes. Only a strict total order leaves all pairs in order. */
const tryManyNodes: Test = (program, { guest }, count) => {
  const events = Array.from({ length: count }, (_, index) => `n${index + 1}`).flatMap((node) =>
    callInLargeTest(guest, (copy) => {
      const clock = new program.LamportClock(node);
      return ["first", "second"].map((place) => ({
        name: `the ${place} event of ${node}`,
        stamp: copy(clock.tick()),
      }));
    })
  );
  callGuest(guest, () => events.sort((a, b) => Number(program.compare(a.stamp, b.stamp))));
  for (const [index, one] of events.entries()) {
    const mistake = callGuest(guest, () => {
      const other = events.slice(index + 1).find(({ stamp }) =>
        !isNegative(program.compare(one.stamp, stamp))
      );
      return other && checkOrder(
        program,
        one.stamp,
        other.stamp,
        `the events of ${count} nodes were sorted with compare. That put ${one.name} before ` +
          `${other.name}. For their timestamps a and b`,
      );
    });
    if (mistake !== undefined) return mistake;
  }
};

function checkOrder(program: Program, one: Data, other: Data, subject: string): string | undefined {
  const answer = program.compare(one, other);
  if (isNegative(answer)) return;
  return `${subject}, compare(a, b) returned ${quote(answer)} and must be negative`;
}

function isNegative(answer: unknown): boolean {
  return typeof answer === "number" && answer < 0;
}
