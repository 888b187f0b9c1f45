// hidden: truthlab-hidden-7f3a
import {
  ADVERSARIAL_NODE_IDS,
  type Check,
  combineMonitors,
  copyData,
  type Data,
  type MonitorFactory,
  type Plan,
  type PlannedCommand,
  planPct,
  planSearch,
  planSwarm,
  planWalks,
  PROFILES,
  type Random,
  type Scenario,
  scriptedPlan,
  type Suite,
  type Violation,
} from "@/engine/mod.ts";
import { createReceiverDrawer, violationAbout } from "@/engine/replicated/mod.ts";
import {
  ARGUMENT_EVENTS_MAX,
  checkUnchangedArguments,
  ModifiedArgumentMonitor,
} from "@/exercises/vector-clock/changed_arguments.ts";
import { EXPORTS } from "@/exercises/vector-clock/examples.ts";
import {
  describeEvent,
  happensBeforeOrder,
  type HistoryChecker,
  type HistoryEvent,
  historyMonitor,
  listPairs,
  pairMonitor,
  quote,
  sampleEvents,
  withCopiedArguments,
} from "@/exercises/vector-clock/history.ts";
import {
  manyEventsMonitor,
  manyReplicasMonitor,
  mergeAfterManyEventsMonitor,
} from "./beyond_the_run.ts";
import {
  formatClock,
  type Program,
  Replica,
  type ReplicaCommand,
} from "@/exercises/vector-clock/replica.ts";
import { WORLD } from "@/exercises/vector-clock/world.ts";
import { PROBES } from "./probes.ts";

const spawn: Scenario["spawn"] = (context, program) => new Replica(context, program);

// ---- Histories --------------------------------------------------------------------------------

const OPERATIONS = ["post", "comment", "like", "forward"] as const;

/** Small histories for checks that compare every pair and triple of events. */
const fewEventsScenario: Scenario = {
  nodes: ["n1", "n2", "n3"],
  spawn,
  faults: { ...PROFILES.lossy, duplication: 0.15 },
  commands: (random) => randomCommands(random, ["n1", "n2", "n3"], 6),
  stepsMax: 40,
};

/** Names that a program might confuse: same digits, same beginning, same end. */
const SIMILAR_NODE_IDS = ["n1", "n2", "n12", "n21", "n10", "n3", "n30"];

/** Many replicas. Most of them never communicate. */
const manyReplicasScenario: Scenario = {
  nodes: SIMILAR_NODE_IDS,
  spawn,
  faults: { ...PROFILES.lossy, duplication: 0.1 },
  commands: (random) => randomCommands(random, SIMILAR_NODE_IDS, 14),
  stepsMax: 60,
};

/** Two replicas that write a lot: counts reach two digits. */
const busyReplicasScenario: Scenario = {
  nodes: ["n1", "n2"],
  spawn,
  faults: PROFILES.lossy,
  commands: (random) => randomCommands(random, ["n1", "n2"], 26),
  stepsMax: 60,
};

function randomCommands(random: Random, nodes: readonly string[], count: number): PlannedCommand[] {
  return Array.from({ length: count }, (_, index) => {
    const node = random.pick(nodes);
    const others = random.shuffle(nodes.filter((other) => other !== node));
    const op = random.pick(OPERATIONS);
    const to = others.slice(0, random.between(0, Math.min(2, others.length)));
    const body = { op, to } satisfies ReplicaCommand;
    return {
      atMs: random.between(0, 60),
      node,
      command: { id: `c${index + 1}`, client: "reader", body: body as never },
    };
  });
}

const noMessagesPlan = scriptedPlan(
  "strangers who never met",
  { ...fewEventsScenario, nodes: ["n1", "n2", "n3"], faults: {} },
  `
  command n1 {"op":"post","to":["n2"]}
  command n3 {"op":"post","to":["n2"]}
  deliver n3>n2
  command n2 {"op":"comment","to":["n1"]}
  deliver n2>n1
  deliver n1>n2
  command n1 {"op":"like","to":[]}
  command n3 {"op":"like","to":[]}
  `,
);

const twoPostsPlan = scriptedPlan(
  "two posts of one replica",
  { ...fewEventsScenario, nodes: ["n1", "n2", "n3"], faults: {} },
  `command n1 {"op":"post","to":[]}\n`.repeat(2),
);

const manyEventsAlonePlan = scriptedPlan(
  "twelve posts of one replica",
  { ...busyReplicasScenario, faults: {} },
  Array(12).fill(`command n1 {"op":"post","to":["n2"]}`).join("\n") + "\ndeliver n1>n2 all",
);

// Three processes whose messages cross, as in the figures by Fidge (1988) and Mattern (1989).
const crossingMessagesPlan = scriptedPlan(
  "three replicas that write crosswise",
  { ...fewEventsScenario, faults: {} },
  `
  command n1 {"op":"post","to":["n2"]}
  command n2 {"op":"post","to":["n1","n3"]}
  command n3 {"op":"like","to":["n2"]}
  deliver n1>n2
  deliver n3>n2
  command n2 {"op":"comment","to":["n1"]}
  deliver n2>n3
  command n3 {"op":"forward","to":["n1"]}
  deliver n2>n1
  deliver n3>n1
  deliver n2>n1
  command n1 {"op":"like","to":[]}
  `,
);

/** Excludes the largest numbers, since a clock may be a product of one prime per name. */
const LARGE_NODE_IDS = ADVERSARIAL_NODE_IDS[0].slice(0, 5);

/** A chain with one post per replica, and then one event per replica that is never sent. */
const largeNodeIdsPlan = scriptedPlan(
  "replicas with numbers of many sizes",
  { ...fewEventsScenario, nodes: LARGE_NODE_IDS, faults: {} },
  [
    ...LARGE_NODE_IDS.slice(0, -1).map((node, place) =>
      `command ${node} {"op":"post","to":["${LARGE_NODE_IDS[place + 1]}"]}\n` +
      `deliver ${node}>${LARGE_NODE_IDS[place + 1]}`
    ),
    ...LARGE_NODE_IDS.map((node) => `command ${node} {"op":"like","to":[]}`),
  ].join("\n"),
);

/** The eleventh event of n1 must not be confused with the first of n11. */
const similarNodeIdsPlan = scriptedPlan(
  "eleven likes of n1, and one of n11",
  { ...fewEventsScenario, nodes: ["n1", "n11"], faults: {} },
  Array(11).fill(`command n1 {"op":"like","to":[]}`).join("\n") +
    `\ncommand n11 {"op":"like","to":[]}`,
);

/** The first event of each replica, all concurrent. */
const concurrentEventsPlan = scriptedPlan(
  "replicas with numbers of many sizes, all at once",
  { ...fewEventsScenario, nodes: LARGE_NODE_IDS, faults: {} },
  LARGE_NODE_IDS.map((node) => `command ${node} {"op":"like","to":[]}`).join("\n"),
);

/** A run with a single event. Some checks call the program many more times after it. */
const oneEventPlan = scriptedPlan(
  "one event",
  { ...fewEventsScenario, faults: {} },
  `command n2 {"op":"post","to":[]}`,
);

const swarmPlan = planSwarm(WORLD, {
  work: 3_500,
  setUp: (nodes) => ({ nodes, spawn }),
  createClients: ({ scenario, random, pickNode }) => {
    const drawReceivers = createReceiverDrawer(scenario.nodes, random);
    return {
      next: () => {
        const node = pickNode();
        return { node, body: { op: random.pick(OPERATIONS), to: drawReceivers(node) } };
      },
    };
  },
});

const PLANS: readonly Plan[] = [
  noMessagesPlan,
  crossingMessagesPlan,
  manyEventsAlonePlan,
  twoPostsPlan,
  largeNodeIdsPlan,
  similarNodeIdsPlan,
  concurrentEventsPlan,
  planWalks("few replicas", fewEventsScenario, 6),
  planWalks("many replicas", manyReplicasScenario, 3),
  planWalks("busy replicas", busyReplicasScenario, 3),
  planPct("by priority", { ...fewEventsScenario, faults: {} }, { runs: 6, depth: 3 }),
  swarmPlan,
];

const SEARCHED_COMMANDS: readonly { node: string; body: ReplicaCommand }[] = [
  { node: "n1", body: { op: "post", to: ["n2", "n3"] } },
  { node: "n2", body: { op: "comment", to: ["n1"] } },
  { node: "n3", body: { op: "like", to: ["n2"] } },
];

/** Every order in which three messages can be sent and delivered. */
const SEARCH_PLAN = planSearch(
  "every order",
  { ...fewEventsScenario, faults: {} },
  {
    bounds: { timeouts: 0 },
    boundsInWords: "three writings, the first to both others, in every order",
    commands: SEARCHED_COMMANDS.map(({ node, body }, index) => ({
      atMs: 0,
      node,
      command: { id: `c${index + 1}`, client: "reader", body: body as never },
    })),
    statesMax: 20_000,
  },
);

// ---- Properties -------------------------------------------------------------------------------

/**
 * Maximum number of events for checks of all pairs. In a longer history, only the first and the
 * last events are checked, since the number of pairs grows quadratically, and that of triples
 * cubically. The happens-before relation is still checked for all pairs.
 */
const PAIR_EVENTS_MAX = 16;
const TRIPLE_EVENTS_MAX = 6;

const COMPARE_RESULTS = ["before", "after", "equal", "concurrent"];

const checkResultType: HistoryChecker = (history, program) => {
  for (const [one, other] of listPairs(sampleEvents(history, PAIR_EVENTS_MAX))) {
    const answer = program.compare(one.clock, other.clock);
    if (typeof answer === "string" && COMPARE_RESULTS.includes(answer)) continue;
    const message =
      `compare returned ${quote(answer)} for the clocks of ${describeEvent(one)} and ` +
      `${describeEvent(other)}.`;
    return { ...violationAbout(message, [one, other]), lastCalls: { compare: 1 } };
  }
};

const checkSelfComparison: HistoryChecker = (history, program) => {
  for (const event of history) {
    // Copy the clock, since other replicas only get copies.
    const answer = program.compare(event.clock, copyData(event.clock));
    if (answer === "equal") continue;
    const message = `compare returned ${quote(answer)} instead of "equal" for the clock of ` +
      `${describeEvent(event)} and a copy of it.`;
    return { ...violationAbout(message, [event]), lastCalls: { compare: 1 } };
  }
  const [first] = history;
  if (first === undefined) return;
  const answer = program.compare(program.create(), program.create());
  if (answer === "equal") return;
  const message =
    `compare(create(), create()) returned ${quote(answer)} instead of "equal": these ` +
    `are the clocks of two replicas that have seen nothing, like ${first.node} before step ` +
    `${first.step}.`;
  return { ...violationAbout(message, [first]), lastCalls: { compare: 1 } };
};

const OPPOSITE_ORDER: Readonly<Record<string, string>> = {
  before: "after",
  after: "before",
  equal: "equal",
  concurrent: "concurrent",
};

const checkAntisymmetry: HistoryChecker = (history, program) => {
  for (const [one, other] of listPairs(sampleEvents(history, PAIR_EVENTS_MAX))) {
    const forward = program.compare(one.clock, other.clock);
    const backward = program.compare(other.clock, one.clock);
    if (backward === OPPOSITE_ORDER[String(forward)]) continue;
    const message =
      `For the clocks a and b of ${describeEvent(one)} and ${
        describeEvent(other)
      }, compare(a, b) ` +
      `returned ${quote(forward)} and compare(b, a) returned ${quote(backward)}.`;
    return { ...violationAbout(message, [one, other]), lastCalls: { compare: 2 } };
  }
};

const checkTransitivity: HistoryChecker = (history, program) => {
  const events = sampleEvents(history, TRIPLE_EVENTS_MAX);
  for (const one of events) {
    for (const other of events) {
      if (program.compare(one.clock, other.clock) !== "before") continue;
      for (const third of events) {
        if (program.compare(other.clock, third.clock) !== "before") continue;
        const answer = program.compare(one.clock, third.clock);
        if (answer === "before") continue;
        const message =
          `For the clocks a, b and c of ${describeEvent(one)}, ${describeEvent(other)} and ` +
          `${describeEvent(third)}, compare(a, b) and compare(b, c) returned "before", but ` +
          `compare(a, c) returned ${quote(answer)}.`;
        return { ...violationAbout(message, [one, other, third]), lastCalls: { compare: 1 } };
      }
    }
  }
};

const checkIncrement: HistoryChecker = (history, program) => {
  const latest = new Map<string, HistoryEvent>();
  for (const event of history) {
    const previous = latest.get(event.node);
    latest.set(event.node, event);
    const clock = previous?.clock ?? program.create();
    const isUnchanged = formatClock(clock) === formatClock(event.clock);
    if (!isUnchanged && program.compare(clock, event.clock) !== "equal") continue;
    const before = previous === undefined ? "a replica without events" : describeEvent(previous);
    const message = isUnchanged
      ? `The clock of ${describeEvent(event)} is the same as that of ${before}.`
      : `compare returned "equal" for the clocks of ${before} and ${describeEvent(event)}.`;
    return {
      ...violationAbout(message, previous === undefined ? [event] : [previous, event]),
      ...!isUnchanged && { lastCalls: { compare: 1 } },
    };
  }
};

/** Checks that the clock from `create` is before that of every event. */
const checkEmptyClock: HistoryChecker = (history, program) => {
  for (const event of sampleEvents(history, TRIPLE_EVENTS_MAX)) {
    const forward = program.compare(program.create(), event.clock);
    const backward = program.compare(event.clock, program.create());
    if (forward === "before" && backward === "after") continue;
    const message = `For the clock a of ${describeEvent(event)}, compare(create(), a) returned ` +
      `${quote(forward)} and compare(a, create()) returned ${quote(backward)}. They must return ` +
      '"before" and "after".';
    return { ...violationAbout(message, [event]), lastCalls: { compare: 2 } };
  }
};

/**
 * Builds the clock that merging two clocks must give, without calling merge. If `compare` is also
 * wrong about this clock, other checks report it.
 */
function buildMergedClock(
  history: readonly HistoryEvent[],
  program: Program,
  [one, other]: readonly [HistoryEvent, HistoryEvent],
): Data {
  const past = one.past | other.past;
  return history.filter(({ bit }) => (past & bit) !== 0n)
    .reduce((clock, { node }) => program.increment(clock, node), program.create());
}

function isIncluded(answer: unknown): boolean {
  return answer === "before" || answer === "equal";
}

/** Marks one of a violation's events as the culprit, even if others follow it. */
function blameEvent(violation: Violation, { step }: HistoryEvent, label: string): Violation {
  return { ...violation, steps: [...violation.steps.filter((each) => each !== step), step], label };
}

/** Checks that a merged clock includes both clocks. */
const checkMergeIncludesBoth: HistoryChecker = (history, program) => {
  for (const [one, other] of listPairs(sampleEvents(history, PAIR_EVENTS_MAX))) {
    const merged = program.merge(one.clock, other.clock);
    for (const event of [one, other]) {
      const answer = program.compare(event.clock, merged);
      if (isIncluded(answer)) continue;
      const expectedClock = buildMergedClock(history, program, [one, other]);
      if (!isIncluded(program.compare(event.clock, expectedClock))) continue;
      const message =
        `The merge of the clocks of ${describeEvent(one)} and ${
          describeEvent(other)
        } does not include ` +
        `${describeEvent(event)}: for its clock a, compare(a, merged) returned ${quote(answer)}.`;
      return {
        ...blameEvent(violationAbout(message, [one, other]), event, "merge loses this event"),
        lastCalls: { merge: 1 },
      };
    }
  }
};

const checkMergeAddsNothing: HistoryChecker = (history, program) => {
  const events = sampleEvents(history, TRIPLE_EVENTS_MAX);
  for (const [one, other] of listPairs(events)) {
    const merged = program.merge(one.clock, other.clock);
    for (const event of events) {
      const isSeen = isIncluded(happensBeforeOrder(event, one)) ||
        isIncluded(happensBeforeOrder(event, other));
      const answer = program.compare(event.clock, merged);
      if (isSeen || !isIncluded(answer)) continue;
      const expectedClock = buildMergedClock(history, program, [one, other]);
      if (isIncluded(program.compare(event.clock, expectedClock))) continue;
      const message =
        `The merge of the clocks of ${describeEvent(one)} and ${describeEvent(other)} includes ` +
        `${describeEvent(event)}, which neither had seen: for its clock a, compare(a, merged) ` +
        `returned ${quote(answer)}.`;
      return {
        ...blameEvent(
          violationAbout(message, [one, other, event]),
          event,
          "merge adds this event",
        ),
        lastCalls: { merge: 1 },
      };
    }
  }
};

/**
 * Compares two clocks that must be equal. Returns the result if it is not "equal". Returns
 * undefined if a clock is not even equal to itself, since merging is then not to blame.
 */
function findDifference(program: Program, one: Data, other: Data): unknown {
  const answer = program.compare(one, other);
  if (answer === "equal" || program.compare(one, copyData(one)) !== "equal") return undefined;
  return quote(answer);
}

const checkCommutativity: HistoryChecker = (history, program) => {
  for (const [one, other] of listPairs(sampleEvents(history, PAIR_EVENTS_MAX))) {
    const forward = program.merge(one.clock, other.clock);
    const backward = program.merge(other.clock, one.clock);
    const answer = findDifference(program, forward, backward);
    if (answer === undefined) continue;
    const message =
      `For the clocks a and b of ${describeEvent(one)} and ${
        describeEvent(other)
      }, merge(a, b) and ` +
      `merge(b, a) are not equal: compare returned ${answer}.`;
    return { ...violationAbout(message, [one, other]), lastCalls: { merge: 2 } };
  }
};

const checkAssociativity: HistoryChecker = (history, program) => {
  const events = sampleEvents(history, TRIPLE_EVENTS_MAX);
  const merge = (one: Data, other: Data) => program.merge(one, other);
  for (const [one, other] of listPairs(events)) {
    for (const third of events) {
      const leftFirst = merge(merge(one.clock, other.clock), third.clock);
      const rightFirst = merge(one.clock, merge(other.clock, third.clock));
      const answer = findDifference(program, leftFirst, rightFirst);
      if (answer === undefined) continue;
      const message =
        `For the clocks a, b and c of ${describeEvent(one)}, ${describeEvent(other)} and ` +
        `${describeEvent(third)}, merge(merge(a, b), c) and merge(a, merge(b, c)) are not equal: ` +
        `compare returned ${answer}.`;
      return { ...violationAbout(message, [one, other, third]), lastCalls: { merge: 4 } };
    }
  }
};

const checkIdempotence: HistoryChecker = (history, program) => {
  for (const event of history) {
    for (const [name, other] of [["a", event.clock], ["create()", program.create()]]) {
      const answer = findDifference(program, event.clock, program.merge(event.clock, other));
      if (answer === undefined) continue;
      const message =
        `For the clock a of ${
          describeEvent(event)
        }, merge(a, ${name}) is not equal to a: compare ` +
        `returned ${answer}.`;
      return { ...violationAbout(message, [event]), lastCalls: { merge: 1 } };
    }
  }
};

/**
 * Checks that calls for other replicas do not change a clock that was returned before, and that
 * repeating the first call still gives an equal clock, or the same order.
 */
const checkSharedParts: HistoryChecker = (history, program) => {
  for (const [one, other] of listPairs(sampleEvents(history, ARGUMENT_EVENTS_MAX))) {
    const calls: readonly [string, () => Data][] = [
      ["create", () => program.create()],
      ["increment", () => program.increment(one.clock, one.node)],
      ["merge", () => program.merge(one.clock, other.clock)],
    ];
    for (const [name, call] of calls) {
      const result = call();
      const before = formatClock(result);
      program.increment(program.create(), other.node);
      program.increment(program.merge(other.clock, one.clock), other.node);
      const eventText = name === "create" ? "" : ` for ${describeEvent(one)}`;
      const otherCalls = `calls of increment and merge for ${describeEvent(other)}`;
      if (formatClock(result) !== before) {
        const message =
          `The clock that ${name} returned${eventText} was changed by later ${otherCalls}: ` +
          `from ${before} to ${formatClock(result)}.`;
        return violationAbout(message, [one, other]);
      }
      const answer = findDifference(program, result, call());
      if (answer === undefined) continue;
      const message =
        `The same call of ${name}${eventText} returned ${before} at first, and another clock ` +
        `after ${otherCalls}: compare returned ${answer}.`;
      return { ...violationAbout(message, [one, other]), lastCalls: { [name]: 1 } };
    }
    const compare = () => quote(program.compare(copyData(one.clock), copyData(other.clock)));
    const [first, second] = [compare(), compare()];
    if (first === second) continue;
    const message = `For the clocks of ${describeEvent(one)} and ${describeEvent(other)}, ` +
      `compare returned ${first}, and then ${second} for the same call.`;
    return { ...violationAbout(message, [one, other]), lastCalls: { compare: 2 } };
  }
};

/** Repeats the history in one program, and checks that no clock changes after its event. */
const checkOldClocks: HistoryChecker = (history, program) => {
  const latestClocks = new Map<string, Data>();
  const kept = new Map<string | undefined, { event: HistoryEvent; clock: Data; text: string }>();
  for (const event of history) {
    const own = latestClocks.get(event.node) ?? program.create();
    const sent = kept.get(event.received);
    const clock = program.increment(sent ? program.merge(own, sent.clock) : own, event.node);
    latestClocks.set(event.node, clock);
    kept.set(event.event, { event, clock, text: formatClock(clock) });
  }
  const changed = [...kept.values()].find(({ clock, text }) => formatClock(clock) !== text);
  if (changed === undefined) return;
  const message = `The clock of ${describeEvent(changed.event)} was ${changed.text}, but later ` +
    `events changed it to ${formatClock(changed.clock)}.`;
  return violationAbout(message, [changed.event, history.at(-1)!]);
};

// ---- Checks -----------------------------------------------------------------------------------

/**
 * Creates a monitor that passes the learner's functions copies of the clocks, so that they cannot
 * change the history.
 */
const createHistoryMonitor = (checkHistory: HistoryChecker): MonitorFactory =>
  historyMonitor((history, program) => checkHistory(history, withCopiedArguments(program)));

const createCheck = (
  name: string,
  promise: string,
  checkHistory: HistoryChecker,
): Check => ({
  name,
  promise,
  monitor: createHistoryMonitor(checkHistory),
  plans: PLANS,
});

export const suite: Suite = {
  slug: "vector-clock",
  exports: EXPORTS,
  world: WORLD,
  probes: PROBES,
  scoring: {
    basicWork: {
      "happens-before": "strangers who never met",
    },
    otherBasicWork: { "happens-before": "two posts of one replica" },
    safetyRules: [
      "own-step",
      "happens-before",
      "concurrent",
      "antisymmetric",
      "transitive",
      "merge-covers",
      "merge-adds-nothing",
    ],
  },
  // The results appear in this order, so the checks that help learners most come first.
  checks: [
    createCheck(
      "answers",
      'compare returns "before", "after", "equal" or "concurrent".',
      checkResultType,
    ),
    createCheck(
      "own-step",
      "Every event makes the clock of its replica larger.",
      (history, program) => checkIncrement(history, program) ?? checkEmptyClock(history, program),
    ),
    createCheck(
      "irreflexive",
      "An event is equal to itself, not before or after itself.",
      checkSelfComparison,
    ),
    {
      name: "happens-before",
      promise:
        'compare returns "before" if the first event could have influenced the second, and only then.',
      monitor: pairMonitor(["before", "after"], SEARCH_PLAN.scenario),
      plans: [...PLANS, SEARCH_PLAN],
    },
    {
      name: "concurrent",
      promise: "Two events are concurrent if neither could have influenced the other.",
      monitor: pairMonitor(["concurrent"], SEARCH_PLAN.scenario),
      plans: [...PLANS, SEARCH_PLAN],
    },
    {
      name: "runs-on",
      promise: "A clock keeps working for many thousands of events.",
      monitor: manyEventsMonitor,
      plans: [oneEventPlan],
    },
    {
      name: "knows-everybody",
      promise: "A clock can count the events of any number of replicas.",
      monitor: manyReplicasMonitor,
      plans: [oneEventPlan],
    },
    createCheck(
      "antisymmetric",
      'Swapping the arguments of compare swaps "before" and "after", and changes nothing else.',
      checkAntisymmetry,
    ),
    createCheck(
      "transitive",
      "If a is before b, and b is before c, then a is before c.",
      checkTransitivity,
    ),
    {
      name: "merge-covers",
      promise: "A merged clock includes all that either clock had seen.",
      monitor: combineMonitors(
        createHistoryMonitor(checkMergeIncludesBoth),
        mergeAfterManyEventsMonitor,
      ),
      plans: [...PLANS, oneEventPlan],
    },
    createCheck(
      "merge-adds-nothing",
      "A merged clock includes nothing that neither clock had seen.",
      checkMergeAddsNothing,
    ),
    createCheck("merge-commutative", "Merging is commutative.", checkCommutativity),
    createCheck("merge-associative", "Merging is associative.", checkAssociativity),
    createCheck(
      "merge-idempotent",
      "Merging is idempotent, and merging an empty clock changes nothing.",
      checkIdempotence,
    ),
    {
      name: "arguments-untouched",
      promise: "No function changes a clock that it is given.",
      monitor: () => new ModifiedArgumentMonitor(),
      plans: PLANS,
    },
    {
      name: "arguments-kept",
      promise: "No function changes the clock of an earlier event.",
      monitor: historyMonitor((history, program) =>
        checkUnchangedArguments(history, program) ?? checkOldClocks(history, program)
      ),
      plans: PLANS,
    },
    {
      // A clock may share parts with an older one, as long as nobody can tell. So this check looks for
      // clocks that change afterwards, not for the same object.
      name: "nothing-shared",
      promise: "What a function returns depends only on its arguments.",
      monitor: historyMonitor(checkSharedParts),
      plans: PLANS,
    },
  ],
};
