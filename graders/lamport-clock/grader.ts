// hidden: truthlab-hidden-7f3a
import {
  ADVERSARIAL_NODE_IDS,
  callGuest,
  type Check,
  combineMonitors,
  copyData,
  type Data,
  type Guest,
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  type Plan,
  type PlannedCommand,
  planPct,
  planSearch,
  planSwarm,
  planWalks,
  PROFILES,
  type Progress,
  type Random,
  type RunContext,
  type Scenario,
  scriptedPlan,
  type Suite,
  type Violation,
} from "@/engine/mod.ts";
import { createReceiverDrawer, violationAbout, withLargeTest } from "@/engine/replicated/mod.ts";
import {
  type Clock,
  type ClockCommand,
  ClockNode,
  formatTimestamp,
  type Program,
  type RecordedEvent,
} from "@/exercises/lamport-clock/clock_node.ts";
import { EXPORTS } from "@/exercises/lamport-clock/examples.ts";
import { ModifiedTimestampMonitor } from "@/exercises/lamport-clock/modified_timestamp_monitor.ts";
import {
  checkDistinctTimestamps,
  checkSelfComparison,
  type ClockEvent,
  createClockConditionChecker,
  describeEvent,
  type EventChecker,
  isSameNode,
  isSendAndReceipt,
  orderMonitor,
  quote,
} from "@/exercises/lamport-clock/order_monitor.ts";
import { WORLD } from "@/exercises/lamport-clock/world.ts";
import { checkDistantClocks, checkLargeHistories } from "./beyond_the_run.ts";
import { PROBES } from "./probes.ts";

const spawn: Scenario["spawn"] = (context, program) => new ClockNode(context, program);

function createScenario(nodes: readonly NodeId[], count: number): Scenario {
  return {
    nodes,
    spawn,
    faults: { ...PROFILES.lossy, duplication: 0.1 },
    commands: (random) => randomCommands(random, nodes, count),
    stepsMax: 4 * count,
  };
}

function randomCommands(random: Random, nodes: readonly NodeId[], count: number): PlannedCommand[] {
  return Array.from({ length: count }, (_, index) => {
    const node = random.pick(nodes);
    const others = random.shuffle(nodes.filter((other) => other !== node));
    const to = others.slice(0, random.between(1, Math.min(3, others.length)));
    const body: ClockCommand = random.chance(0.3) ? { op: "work" } : { op: "send", to };
    const command = { id: `c${index + 1}`, client: "user", body: body as never };
    return { atMs: random.between(0, 80), node, command };
  });
}

// ---- Scripts ----------------------------------------------------------------------------------

const threeNodeScenario = { ...createScenario(["n1", "n2", "n3"], 8), faults: {} };

/** Names that a program might confuse: same digits, same length, same beginning. */
const SIMILAR_NODE_IDS = ["n1", "n2", "n12", "n21", "n10", "n100", "n3", "n30"];

/** Returns comments that say which times the solution gives to n1's last message and its receipt. */
function expectReceipt({ sent, received }: { sent: number; received: number }): string {
  return `# @expect n1 deliver {"message":{"stamp":{"time":${sent}}}}
    # @expect n1 note {"data":{"stamp":{"time":${received}}}}`;
}

const SCRIPTED_PLANS: readonly Plan[] = [
  scriptedPlan(
    "events of one node",
    threeNodeScenario,
    `
    command n2 {"op":"work"}
    command n2 {"op":"send","to":["n1"]}
    command n2 {"op":"work"}
    command n2 {"op":"send","to":["n1"]}
    command n2 {"op":"send","to":["n3"]}
    `,
  ),
  scriptedPlan(
    "a message down the alphabet",
    threeNodeScenario,
    `
    command n3 {"op":"send","to":["n1"]}
    deliver n3>n1
    command n1 {"op":"work"}
    `,
  ),
  scriptedPlan(
    "question and answer",
    threeNodeScenario,
    `
    command n2 {"op":"work"}
    command n2 {"op":"send","to":["n1"]}
    deliver n2>n1
    command n1 {"op":"send","to":["n2"]}
    deliver n1>n2
    command n2 {"op":"send","to":["n1"]}
    deliver n2>n1
    `,
  ),
  scriptedPlan(
    "a receiver that is one behind, level, and one ahead",
    threeNodeScenario,
    `
    command n3 {"op":"send","to":["n1"]}
    deliver n3>n1
    ${expectReceipt({ sent: 1, received: 2 })}
    command n2 {"op":"work"}
    command n2 {"op":"send","to":["n1"]}
    deliver n2>n1
    ${expectReceipt({ sent: 2, received: 3 })}
    command n3 {"op":"send","to":["n1"]}
    deliver n3>n1
    ${expectReceipt({ sent: 2, received: 4 })}
    `,
  ),
  scriptedPlan(
    "the same message twice",
    threeNodeScenario,
    `
    command n2 {"op":"send","to":["n1"]}
    duplicate n2>n1
    deliver n2>n1
    command n1 {"op":"work"}
    deliver n2>n1
    `,
  ),
  // Three processes whose messages cross: p is n1, q is n2, r is n3.
  scriptedPlan(
    "three processes, after Lamport's figure 1",
    threeNodeScenario,
    `
    command n1 {"op":"send","to":["n2"]}
    command n2 {"op":"send","to":["n1"]}
    deliver n1>n2
    deliver n2>n1
    command n2 {"op":"work"}
    command n3 {"op":"work"}
    command n2 {"op":"send","to":["n3"]}
    command n1 {"op":"work"}
    command n2 {"op":"send","to":["n1"]}
    command n3 {"op":"send","to":["n2"]}
    deliver n2>n1
    deliver n3>n2
    deliver n2>n3
    command n2 {"op":"work"}
    command n3 {"op":"work"}
    `,
  ),
  scriptedPlan(
    "eleven events, and then a message",
    threeNodeScenario,
    Array(11).fill(`command n2 {"op":"work"}`).join("\n") +
      `\ncommand n2 {"op":"send","to":["n1"]}\ndeliver n2>n1\n`,
  ),
  scriptedPlan(
    "many names, all at once",
    { ...threeNodeScenario, nodes: SIMILAR_NODE_IDS },
    SIMILAR_NODE_IDS.map((name) => `command ${name} {"op":"work"}`).join("\n"),
  ),
  // The second event of n1 must not be confused with the first event of a node with a large number.
  ...ADVERSARIAL_NODE_IDS.map((names, index) =>
    scriptedPlan(
      `nodes with numbers of many sizes, ${index + 1}`,
      { ...threeNodeScenario, nodes: names },
      [names[0], ...names].map((name) => `command ${name} {"op":"work"}`).join("\n"),
    )
  ),
];

/**
 * A message from a node that has had 1,100 events. A receiver must accept even such a large
 * timestamp. The two receivers then have the same large time, and so do their messages.
 */
const FAR_AHEAD_PLAN = scriptedPlan(
  "a message after 1,100 events",
  threeNodeScenario,
  `
  ${`command n2 {"op":"work","times":100}\n`.repeat(11)}
  command n2 {"op":"send","to":["n1","n3"]}
  deliver n2>n1
  deliver n2>n3
  command n1 {"op":"send","to":["n3"]}
  command n3 {"op":"send","to":["n1"]}
  deliver n1>n3
  deliver n3>n1
  `,
);

/** A run with a single event. Some checks call the program many more times after it. */
const ONE_EVENT_PLAN = scriptedPlan(
  "one event",
  { ...threeNodeScenario },
  `command n2 {"op":"work"}`,
);

// ---- Random runs and searches -----------------------------------------------------------------

/** Commands that the search runs in every order. */
const SEARCHED_COMMANDS: readonly PlannedCommand[] = [
  { node: "n3", body: { op: "send", to: ["n1"] } },
  { node: "n1", body: { op: "work" } },
  { node: "n1", body: { op: "send", to: ["n2", "n3"] } },
  { node: "n2", body: { op: "send", to: ["n1", "n3"] } },
].map(({ node, body }, index) => ({
  atMs: 0,
  node,
  command: { id: `c${index + 1}`, client: "user", body: body as never },
}));

/** Maximum number of ticks in a run's bursts. A timestamp may grow with every tick. */
const BURST_TICKS_MAX = 300;

const SWARM_PLAN = planSwarm(WORLD, {
  work: 7_000,
  setUp: (nodes) => ({ nodes, spawn }),
  createClients: ({ scenario, random, values, pickNode }) => {
    const drawReceivers = createReceiverDrawer(scenario.nodes, random);
    let ticksLeft = random.pick([0, BURST_TICKS_MAX]);
    return {
      next: () => {
        const node = pickNode();
        const to = drawReceivers(node);
        if (to.length > 0) return { node, body: { op: "send", to } };
        const times = Math.min(ticksLeft, values.number(WORLD.values.ticks));
        ticksLeft -= times;
        return { node, body: times > 1 ? { op: "work", times } : { op: "work" } };
      },
    };
  },
});

const PLANS: readonly Plan[] = [
  ...SCRIPTED_PLANS,
  planWalks("few nodes", createScenario(["n1", "n2", "n3"], 8), 15),
  planWalks("two busy nodes", createScenario(["n1", "n2"], 30), 5),
  planWalks("many names", createScenario(SIMILAR_NODE_IDS, 24), 5),
  planPct("by priority", createScenario(["n1", "n2", "n3"], 10), { runs: 15, depth: 3 }),
  SWARM_PLAN,
];

const SEARCH_PLAN = planSearch(
  "every order",
  { ...threeNodeScenario },
  {
    bounds: { timeouts: 0 },
    boundsInWords: "one local event and three sendings to five receivers, in every order",
    commands: SEARCHED_COMMANDS,
    statesMax: 20_000,
  },
);

// ---- Properties -------------------------------------------------------------------------------

const checkResultType: EventChecker = (event, earlier, program) => {
  for (const one of [...earlier, event]) {
    const answer = program.compare(one.stamp, event.stamp);
    if (typeof answer === "number" && !Number.isNaN(answer)) continue;
    const otherText = one === event ? "itself" : describeEvent(event);
    const message = `compare returned ${quote(answer)} instead of a number for the timestamps of ` +
      `${describeEvent(one)} and ${otherText}.`;
    return { ...violationAbout(message, [one, event]), lastCalls: { compare: 1 } };
  }
};

const checkAntisymmetry: EventChecker = (event, earlier, program) => {
  for (const one of earlier) {
    const forward = program.compare(one.stamp, event.stamp);
    const backward = program.compare(event.stamp, one.stamp);
    if (signOfResult(forward) === 2 || signOfResult(forward) + signOfResult(backward) === 0) {
      continue;
    }
    const message =
      `For the timestamps a and b of ${describeEvent(one)} and ${describeEvent(event)}, ` +
      `compare(a, b) returned ${quote(forward)} and compare(b, a) returned ${quote(backward)}.`;
    return { ...violationAbout(message, [one, event]), lastCalls: { compare: 2 } };
  }
};

/**
 * Maximum length of a history for checking all triples of events. In a longer history, only the
 * first and last events are checked.
 */
const TRIPLE_EVENTS_MAX = 8;

const checkTransitivity: EventChecker = (event, earlier, program) => {
  const sampledEvents = earlier.length <= TRIPLE_EVENTS_MAX
    ? earlier
    : [...earlier.slice(0, TRIPLE_EVENTS_MAX / 2), ...earlier.slice(-TRIPLE_EVENTS_MAX / 2)];
  const order = (one: ClockEvent, other: ClockEvent) =>
    signOfResult(program.compare(one.stamp, other.stamp));
  for (const one of sampledEvents) {
    const direction = order(event, one);
    if (Math.abs(direction) !== 1) continue;
    for (const other of sampledEvents) {
      if (one === other || order(one, other) !== direction || order(other, event) !== direction) {
        continue;
      }
      // Repeat the first comparison, so that the last three calls are those of the cycle.
      order(event, one);
      const cycle = [event, one, other];
      if (direction > 0) cycle.reverse();
      const [first, second, third] = cycle.map(describeEvent);
      const message =
        `For the timestamps a, b and c of ${first}, ${second} and ${third}, compare ` +
        "puts a before b, b before c, and c before a.";
      return { ...violationAbout(message, cycle), lastCalls: { compare: 3 } };
    }
  }
};

/**
 * Returns the sign of a result: -1, 0 or 1, or 2 if it is not a number, which another check
 * reports.
 */
function signOfResult(answer: unknown): number {
  return typeof answer === "number" && !Number.isNaN(answer) ? Math.sign(answer) : 2;
}

/** Checks the events of a finished run. It may call the program through `runContext.guest`. */
type FinishedRunChecker = (
  events: readonly ClockEvent[],
  runContext: RunContext,
) => Violation | undefined;

/** Collects the events of a run, and checks them when the run is over. */
class EndOfRunMonitor implements Monitor {
  readonly events: ClockEvent[] = [];
  readonly eventCollector: Monitor;

  constructor(readonly runContext: RunContext, readonly checkEvents: FinishedRunChecker) {
    this.eventCollector = orderMonitor((event) => {
      this.events.push(event);
      return undefined;
    })(runContext);
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    return this.eventCollector.observe(moment, observation);
  }

  finish(): Violation | undefined {
    return this.checkEvents(this.events, this.runContext);
  }

  hasJudged(): boolean | undefined {
    return this.eventCollector.hasJudged?.();
  }

  describeProgress(): Progress | undefined {
    return this.eventCollector.describeProgress?.();
  }
}

const createEndOfRunMonitor = (checkEvents: FinishedRunChecker): Check["monitor"] => (runContext) =>
  new EndOfRunMonitor(runContext, checkEvents);

/**
 * Repeats the run with all clocks in a single instance of the program, and checks that they do not
 * influence each other.
 */
const checkClockIndependence: FinishedRunChecker = (events, { guest }) => {
  const program = guest.instantiate() as unknown as Program;
  return callGuest(guest, () => compareWithSharedInstance(events, program));
};

function compareWithSharedInstance(
  events: readonly ClockEvent[],
  program: Program,
): Violation | undefined {
  const names = [...new Set(events.map(({ node }) => node))];
  const clocks = new Map(names.map((node) => [node, new program.LamportClock(node)]));
  const stamped: ClockEvent[] = [];
  for (const event of events) {
    const sendEvent = stamped.find((one) => one.event === event.received);
    const stamp = copyData(requestTimestamp(clocks.get(event.node)!, event, sendEvent));
    for (const one of stamped) {
      const separateResult = program.compare(events[one.index].stamp, event.stamp);
      const sharedResult = program.compare(one.stamp, stamp);
      if (signOfResult(separateResult) === signOfResult(sharedResult)) continue;
      const message =
        `For the timestamps of ${describeEvent(one)} and ${
          describeEvent(event)
        }, compare returned ` +
        `${quote(separateResult)} when each node ran its own copy of the program, but ${
          quote(sharedResult)
        } ` +
        `when one program created the clocks of ${names.join(" and ")}.`;
      return { ...violationAbout(message, [one, event]), lastCalls: { compare: 2 } };
    }
    stamped.push({ ...event, stamp });
  }
}

function requestTimestamp(
  clock: Clock,
  { what, times = 1 }: RecordedEvent,
  sendEvent: ClockEvent | undefined,
): Data {
  if (sendEvent !== undefined) return clock.receive(copyData(sendEvent.stamp));
  for (let count = 1; count < times; count++) clock.tick();
  return what === "message" ? clock.send() : clock.tick();
}

/**
 * Maximum length of a history for checking all pairs of events. In a longer history, only the first
 * and last events are checked.
 */
const PAIR_EVENTS_MAX = 12;

/**
 * Compares all pairs twice, each time in a new program and with copies of the timestamps: first in
 * the order of the events, then in reverse order with swapped arguments. This catches a `compare`
 * that ignores the timestamps: it always puts its first argument first, and remembers that so that
 * its answer to the swapped call fits.
 */
const checkStatelessCompare: FinishedRunChecker = (events, { guest }) => {
  const half = PAIR_EVENTS_MAX / 2;
  const sampledEvents = events.length <= PAIR_EVENTS_MAX
    ? events
    : [...events.slice(0, half), ...events.slice(-half)];
  const pairs = sampledEvents.flatMap((other, count) =>
    sampledEvents.slice(0, count).map((one) => [one, other])
  );
  const swappedPairs = pairs.map(([one, other]) => [other, one]);
  const forwards = compareInNewProgram(pairs, guest);
  const backwards = compareInNewProgram(swappedPairs.toReversed(), guest).reverse();
  const index = pairs.findIndex((_, place) => {
    return lackOppositeSigns([forwards[place], backwards[place]]) &&
      // If `compare` is not antisymmetric in a new program either, another check reports it.
      !lackOppositeSigns(compareInNewProgram([pairs[place], swappedPairs[place]], guest));
  });
  if (index === -1) return;
  const [one, other] = pairs[index];
  const message =
    `For the timestamps a and b of ${describeEvent(one)} and ${describeEvent(other)}, compare(a, ` +
    `b) returned ${quote(forwards[index])}. In a new program that made the same calls in ` +
    `reverse order, compare(b, a) returned ${quote(backwards[index])}.`;
  return violationAbout(message, [one, other]);
};

/** Returns whether compare(a, b) and compare(b, a) are numbers without opposite signs. */
function lackOppositeSigns(answers: readonly unknown[]): boolean {
  const [forward, backward] = answers.map(signOfResult);
  return forward !== 2 && backward !== 2 && forward + backward !== 0;
}

function compareInNewProgram(pairs: readonly (readonly ClockEvent[])[], guest: Guest): unknown[] {
  const program = guest.instantiate() as unknown as Program;
  return callGuest(
    guest,
    () => pairs.map(([one, other]) => program.compare(copyData(one.stamp), copyData(other.stamp))),
  );
}

/** Repeats the run with all clocks in one program, and checks that no timestamp changes later. */
const checkOldTimestamps: FinishedRunChecker = (events, { guest }) => {
  const program = guest.instantiate() as unknown as Program;
  return callGuest(guest, () => {
    const clocks = new Map<NodeId, Clock>();
    const kept = events.map((event) => {
      if (!clocks.has(event.node)) clocks.set(event.node, new program.LamportClock(event.node));
      const sendEvent = events.find((one) => one.event === event.received);
      const stamp = requestTimestamp(clocks.get(event.node)!, event, sendEvent);
      return { event, stamp, text: formatTimestamp(stamp) };
    });
    const changed = kept.find(({ stamp, text }) => formatTimestamp(stamp) !== text);
    if (changed === undefined) return;
    const message = `The timestamp of ${describeEvent(changed.event)} was ${changed.text}, but ` +
      `later events changed it to ${formatTimestamp(changed.stamp)}.`;
    return violationAbout(message, [changed.event, events.at(-1)!]);
  });
};

// ---- Checks -----------------------------------------------------------------------------------

const createCheck = (
  name: string,
  promise: string,
  checkEvent: EventChecker,
): Check => ({
  name,
  promise,
  monitor: orderMonitor(checkEvent, SEARCH_PLAN.scenario),
  plans: [...PLANS, FAR_AHEAD_PLAN],
});

/** Adds an exhaustive search to the plans of a check. */
const withSearch = (check: Check): Check => ({ ...check, plans: [...check.plans, SEARCH_PLAN] });

export const suite: Suite = {
  slug: "lamport-clock",
  exports: EXPORTS,
  world: WORLD,
  probes: PROBES,
  scoring: {
    basicWork: {
      "one-message": "a message down the alphabet",
    },
    otherBasicWork: { "one-node": "events of one node" },
    safetyRules: [
      "one-node",
      "one-message",
      "clock-condition",
      "no-ties",
      "antisymmetric",
      "transitive",
    ],
  },
  // The results appear in this order, so the checks that help learners most come first.
  checks: [
    createCheck(
      "answers",
      "compare returns a number: negative, zero or positive.",
      checkResultType,
    ),
    withSearch(createCheck(
      "one-node",
      "Later events of a node have larger timestamps.",
      createClockConditionChecker(isSameNode),
    )),
    withSearch(
      createCheck(
        "one-message",
        "The receipt of a message has a larger timestamp than its sending.",
        createClockConditionChecker(isSendAndReceipt),
      ),
    ),
    withLargeTest(
      withSearch(
        createCheck(
          "clock-condition",
          "If one event happened before another, it has the smaller timestamp.",
          createClockConditionChecker(() => true),
        ),
      ),
      ONE_EVENT_PLAN,
      createEndOfRunMonitor(checkDistantClocks),
    ),
    {
      name: "runs-on",
      promise: "A clock keeps working for many events and many nodes.",
      monitor: createEndOfRunMonitor(checkLargeHistories),
      plans: [ONE_EVENT_PLAN],
    },
    withSearch(
      createCheck(
        "no-ties",
        "Of any two different events, one comes first.",
        checkDistinctTimestamps,
      ),
    ),
    createCheck("same-is-same", "A timestamp is equal to itself.", checkSelfComparison),
    createCheck(
      "antisymmetric",
      "Swapping the arguments of compare changes the sign of its result.",
      checkAntisymmetry,
    ),
    createCheck("transitive", "The order of timestamps has no cycles.", checkTransitivity),
    {
      name: "remembers-nothing",
      promise: "The result of compare depends only on its two timestamps, not on earlier calls.",
      monitor: createEndOfRunMonitor(checkStatelessCompare),
      plans: PLANS,
    },
    {
      name: "stamps-kept",
      promise: "A timestamp never changes after a clock has returned or received it.",
      monitor: combineMonitors(
        () => new ModifiedTimestampMonitor(),
        createEndOfRunMonitor(checkOldTimestamps),
      ),
      plans: PLANS,
    },
    {
      name: "clocks-apart",
      promise: "Several clocks in one program share no data.",
      monitor: createEndOfRunMonitor(checkClockIndependence),
      plans: PLANS,
    },
  ],
};
