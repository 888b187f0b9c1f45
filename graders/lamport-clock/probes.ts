// hidden: truthlab-hidden-7f3a
import { callGuest, copyData, type Data, type NodeId, type Probe } from "@/engine/mod.ts";
import { type Clock, formatTimestamp, type Program } from "@/exercises/lamport-clock/clock_node.ts";

type Pair = readonly [Data, Data];

export const PROBES: readonly Probe[] = [
  ...probeOrder({
    "two ticks": (clock) => [clock.tick(), clock.tick()],
    "a tick and a send": (clock) => [clock.tick(), clock.send()],
    "a send and a tick": (clock) => [clock.send(), clock.tick()],
    "two sends": (clock) => [clock.send(), clock.send()],
    "a receipt and a send": (clock, other) => [clock.receive(other.tick()), clock.send()],
    "ticks with one and two digits": (clock) => [tick(clock, 5), tick(clock, 7)],
    "ticks with two digits": (clock) => [tick(clock, 18), tick(clock, 3)],
    "ticks with two and three digits": (clock) => [tick(clock, 95), tick(clock, 7)],
  }),
  ...probeReceipt("far behind", 1),
  ...probeReceipt("one behind", 3),
  ...probeReceipt("level", 4),
  ...probeReceipt("one ahead", 5),
  ...probeReceipt("far ahead", 7),
  ...[["n1", "n2"], ["n3", "n5"], ["n1", "n12"], ["n11", "n12"], ["n2", "n12"], ["n1", "n11"]].map((
    nodes,
  ) =>
    createProbe(`first events of ${nodes.join(" and ")}`, "ordered", (program) => {
      const [one, other] = nodes.map((node) => createClock(program, node).tick());
      return judgeTie(program, [one, other]);
    })
  ),
  ...[1, 3].flatMap((count) => [
    createProbe(`two receipts of event ${count}`, "ordered", (program) => {
      const stamp = tick(createClock(program, "n1"), count);
      const [one, other] = ["n2", "n3"].map((node) => createClock(program, node).receive(stamp));
      return judgeTie(program, [one, other]);
    }),
    createProbe(`event ${count} and its copy`, "same", (program) => {
      const stamp = tick(createClock(program, "n1"), count);
      return readOrder(program, [stamp, stamp]) === "same" ? "same" : "different";
    }),
    createProbe(`event ${count} after the next one`, "unchanged", (program) => {
      const clock = new program.LamportClock("n1");
      const stamp = tick(clock, count);
      return judgeChange(stamp, () => clock.tick());
    }),
    createProbe(`event ${count} after its receipt`, "unchanged", (program) => {
      const stamp = tick(createClock(program, "n1"), count);
      return judgeChange(stamp, () => new program.LamportClock("n2").receive(stamp));
    }),
  ]),
];

/** Creates probes for a receiver with `count` events, and a sender whose fourth event is a send. */
function probeReceipt(position: string, count: number): Probe[] {
  function play(receiver: Clock, sender: Clock) {
    tick(sender, 3);
    const sent = sender.send();
    const previous = tick(receiver, count);
    return { sent, previous, receipt: receiver.receive(sent), next: receiver.tick() };
  }
  const pairs = [["sent", "receipt"], ["previous", "receipt"], ["receipt", "next"]] as const;
  return pairs.map(([earlier, later]) =>
    createOrderProbe(`a receiver that is ${position}: ${earlier}, ${later}`, (receiver, sender) => {
      const stamps = play(receiver, sender);
      return [stamps[earlier], stamps[later]];
    })
  );
}

/** Steps with two clocks that return two timestamps. The first must come before the second. */
type OrderedEvents = (clock: Clock, other: Clock) => Pair;

function probeOrder(byName: Readonly<Record<string, OrderedEvents>>): Probe[] {
  return Object.entries(byName).map(([name, play]) => createOrderProbe(name, play));
}

/** Also swaps the nodes' names, so that it does not matter which name wins a tie. */
function createOrderProbe(name: string, play: OrderedEvents): Probe {
  return createProbe(name, "before|before", (program) =>
    [["n1", "n2"], ["n2", "n1"]]
      .map(([one, other]) => play(createClock(program, one), createClock(program, other)))
      .map((stamps) => readOrder(program, stamps)).sort().join("|"));
}

function createProbe(name: string, expected: string, ask: (program: Program) => string): Probe {
  return {
    name,
    expected,
    run({ guest }) {
      const program = guest.instantiate() as unknown as Program;
      return callGuest(guest, () => ask(program));
    },
  };
}

/** Copies all timestamps, so that a clock that changes them fails only the probes for that. */
function createClock(program: Program, node: NodeId): Clock {
  const clock = new program.LamportClock(node);
  return {
    tick: () => copyData(clock.tick()),
    send: () => copyData(clock.send()),
    receive: (stamp) => copyData(clock.receive(copyData(stamp))),
  };
}

/** Returns the timestamp of the last of `count` local events. */
function tick(clock: Clock, count: number): Data {
  for (let done = 1; done < count; done++) clock.tick();
  return clock.tick();
}

function readOrder(program: Program, [one, other]: Pair): string {
  const result = program.compare(copyData(one), copyData(other));
  if (typeof result !== "number") return typeof result;
  if (Number.isNaN(result)) return "NaN";
  return result < 0 ? "before" : result > 0 ? "after" : "same";
}

/** Checks that two concurrent events get an order. Either one may come first. */
function judgeTie(program: Program, [one, other]: Pair): string {
  const orders = [readOrder(program, [one, other]), readOrder(program, [other, one])];
  return orders.includes("before") && orders.includes("after") ? "ordered" : "tied";
}

function judgeChange(stamp: Data, act: () => void): string {
  const before = formatTimestamp(stamp);
  act();
  return formatTimestamp(stamp) === before ? "unchanged" : "changed";
}
