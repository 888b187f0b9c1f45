// hidden: truthlab-hidden-7f3a
import {
  type Check,
  type FaultProfile,
  NO_FAULTS,
  type NodeId,
  OUTAGE_MS_MAX,
  type Plan,
  planBatchEdges,
  planCrashPoints,
  planLongHistory,
  planSwarm,
  planWalks,
  PROFILES,
  type Scenario,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import { EXPORTS } from "@/exercises/retry-once/examples.ts";
import {
  chargedOnce,
  CONFIRMED_WITHIN_MS,
  confirmedAfterCharge,
  correctBooks,
  createPayment,
  everyOrderCharged,
  everyOrderConfirmed,
  extraMsFor,
  spawn,
} from "@/exercises/retry-once/payments.ts";
import { WORLD } from "@/exercises/retry-once/world.ts";

// ---- Networks ---------------------------------------------------------------------------------

const LOST_MESSAGE_FAULTS: FaultProfile = {
  ...PROFILES.lossy,
  loss: 0.3,
  duplication: 0.2,
  slow: 0.2,
  slowMs: [20, 400],
};

/** Nodes crash often, half of the time inside a handler. */
const CRASH_FAULTS: FaultProfile = {
  ...PROFILES.crashes,
  powerFailure: 0,
  loss: 0.1,
  duplication: 0.1,
  crashRate: 60,
  downMs: [20, 300],
  downMax: 2,
};

/** The bank cannot be reached for a long time. */
const UNREACHABLE_BANK_FAULTS: FaultProfile = {
  ...NO_FAULTS,
  partitionRate: 40,
  partitionMs: [500, 2_000],
  held: 0.3,
};

interface Workload {
  readonly shops: readonly NodeId[];
  readonly faults: FaultProfile;
  readonly orderCount: number;
  readonly commandsUntilMs: number;
}

/**
 * Creates a scenario with random orders. Many cost the same, so an amount does not identify an
 * order.
 */
function createScenario(
  { shops, faults, orderCount, commandsUntilMs: endMs }: Workload,
): Scenario {
  return {
    nodes: ["n1", ...shops],
    spawn,
    faults,
    stepsMax: 400,
    settleMs: CONFIRMED_WITHIN_MS,
    commands: (random) =>
      Array.from({ length: orderCount }, (_, index) => ({
        atMs: random.between(0, endMs),
        node: random.pick(shops),
        command: createPayment(index + 1, random.pick([350, 350, 1_200])),
      })),
  };
}

// ---- Scripts ----------------------------------------------------------------------------------

/**
 * Creates a plan from a script. A line that ends in "?" is skipped if it is impossible, since
 * programs may send other messages than expected.
 */
function createScriptedPlan(name: string, lines: string): Plan {
  return scriptedPlan(
    name,
    { nodes: ["n1", "n2", "n3"], spawn, stepsMax: 400 },
    `${lines}\nsettle ${CONFIRMED_WITHIN_MS}ms`,
  );
}

const PAY_ORDER_A1 = `command n2 {"number":"A1","cents":350}`;
const PAY_ORDER_A2 = `command n2 {"number":"A2","cents":350}`;
/** The first request is under way, even if the shop sends it from a short timer. */
const REQUEST_A1 = `${PAY_ORDER_A1}\nawait n2 > n1\n# @expect n2 send`;
/** The bank has charged the order, and its answer is under way. */
const CHARGE_A1 = `${REQUEST_A1}\ndeliver n2>n1?\nawait n1 > n2\n# @expect n1 apply`;

const SCRIPTED_PLANS: readonly Plan[] = [
  createScriptedPlan("one payment", PAY_ORDER_A1),
  createScriptedPlan("the request gets lost", `${REQUEST_A1}\ndrop n2>n1?`),
  createScriptedPlan("the answer gets lost", `${CHARGE_A1}\ndrop n1>n2?`),
  createScriptedPlan(
    "the request arrives twice",
    `${REQUEST_A1}\nduplicate n2>n1?\ndeliver n2>n1 all?`,
  ),
  createScriptedPlan("two customers pay the same amount", `${PAY_ORDER_A1}\n${PAY_ORDER_A2}`),
  createScriptedPlan(
    "two shops at once",
    `${PAY_ORDER_A1}\ncommand n3 {"number":"A2","cents":350}\ndeliver n3>n1?\ndeliver n2>n1?`,
  ),
  createScriptedPlan(
    "the shop crashes right after the click",
    `${PAY_ORDER_A1}\ndrop n2>n1 all?\ncrash n2`,
  ),
  // After the restart, there are no new customers, so the shop must continue by itself.
  createScriptedPlan(
    "the shop crashes before the answer arrives",
    `${CHARGE_A1}\ncrash n2\nrun 50ms\nrestart n2\nrun 300ms`,
  ),
  createScriptedPlan(
    "the bank crashes after its answer got lost",
    `${CHARGE_A1}\ndrop n1>n2?\ncrash n1\nrestart n1\n${PAY_ORDER_A2}`,
  ),
  createScriptedPlan(
    "an old request arrives after a newer order",
    `
    ${REQUEST_A1}
    duplicate n2>n1?
    deliver n2>n1?
    await n1 > n2
    deliver n1>n2?
    expect n2 reply
    ${PAY_ORDER_A2}
    await n2 > n1
    deliver n2>n1#3?
    await n1 > n2
    # @expect n1 apply {"command": {"number": "A2"}}
    deliver n2>n1#2?
    # @expect n1 deliver {"message": {"number": "A1"}}
    `,
  ),
  createScriptedPlan("the bank is away for two seconds", `crash n1\n${PAY_ORDER_A1}\nrun 2000ms`),
  createScriptedPlan(
    "the bank is away for minutes",
    `crash n1\n${PAY_ORDER_A1}\nlinger ${OUTAGE_MS_MAX}ms`,
  ),
  createScriptedPlan(
    "requests arrive for minutes, but the answers are lost",
    `cut n1 > n2\n${PAY_ORDER_A1}\nlinger ${OUTAGE_MS_MAX}ms\n${PAY_ORDER_A2}`,
  ),
  // The second order is for banks that clean up when a request arrives.
  createScriptedPlan(
    "a shop misses its answer, and is away for minutes",
    `
    cut n1 > n2
    ${PAY_ORDER_A1}
    run 200ms
    # @expect n1 apply
    crash n2
    linger ${OUTAGE_MS_MAX - 400}ms
    command n3 {"number":"A2","cents":350}
    run 200ms
    `,
  ),
];

const { backlogMax } = WORLD.commands;

/** The swarm's recoveries are too short for the largest backlog. */
const LARGEST_BACKLOG_PLAN = scriptedPlan(
  "many orders wait for the bank",
  { nodes: ["n1", "n2"], spawn, stepsMax: 400 },
  [
    "crash n1",
    ...Array.from(
      { length: backlogMax },
      (_, index) => `command n2 {"number":"A${index + 1}","cents":350}\nrun 10ms`,
    ),
    "crash n2",
    `settle ${CONFIRMED_WITHIN_MS + extraMsFor(backlogMax)}ms`,
  ].join("\n"),
);

/** Orders follow each other faster than the usual retries, until the first one's time is up. */
const STEADY_ORDERS_PLAN = createScriptedPlan(
  "the request gets lost, and orders keep coming",
  [
    `${PAY_ORDER_A1}\nawait n2 > n1?\ndrop n2>n1?`,
    ...Array.from(
      { length: backlogMax - 1 },
      (_, index) => `settle 80ms\ncommand n2 {"number":"A${index + 2}","cents":350}`,
    ),
  ].join("\n"),
);

const LONG_SCENARIO: Scenario = {
  nodes: ["n1", "n2"],
  spawn,
  stepsMax: 400,
  settleMs: CONFIRMED_WITHIN_MS,
};

function listPayments(length: number): string[] {
  return Array.from({ length }, (_, index) => `command n2 {"number":"A${index + 1}","cents":350}`);
}

const PAY_ORDER_B1 = `command n2 {"number":"B1","cents":350}`;

const LONG_HISTORY_PLAN = planLongHistory(
  "the first request arrives again after many orders",
  LONG_SCENARIO,
  {
    commands: listPayments(WORLD.commands.countMax - 1),
    waitMsMax: CONFIRMED_WITHIN_MS,
    ending: `${PAY_ORDER_B1}\ncrash n1\ncrash n2`,
  },
);

/** Their lengths are enough for batches of 256 and 128. */
const BATCH_PLANS: readonly Plan[] = [
  planBatchEdges("a crash at the edge of a batch", LONG_SCENARIO, {
    commands: listPayments(260),
    waitMsMax: CONFIRMED_WITHIN_MS,
    ending: `${PAY_ORDER_B1}\nrun 500ms`,
  }),
  planLongHistory("both nodes restart after each order", LONG_SCENARIO, {
    commands: listPayments(130).map((line) =>
      `crash n1\nrestart n1\ncrash n2\nrestart n2\n${line}`
    ),
    waitMsMax: CONFIRMED_WITHIN_MS,
    ending: PAY_ORDER_B1,
  }),
];

const PLANS: readonly Plan[] = [
  ...SCRIPTED_PLANS,
  LARGEST_BACKLOG_PLAN,
  STEADY_ORDERS_PLAN,
  planCrashPoints(
    "a crash at any point of three payments",
    createScenario({ shops: ["n2"], faults: NO_FAULTS, orderCount: 3, commandsUntilMs: 0 }),
  ),
  planWalks(
    "one shop, messages lost",
    createScenario({
      shops: ["n2"],
      faults: LOST_MESSAGE_FAULTS,
      orderCount: 3,
      commandsUntilMs: 200,
    }),
    20,
  ),
  planWalks(
    "one shop, and nodes that crash",
    createScenario({ shops: ["n2"], faults: CRASH_FAULTS, orderCount: 3, commandsUntilMs: 400 }),
    60,
  ),
  planWalks(
    "three shops, messages lost",
    createScenario({
      shops: ["n2", "n3", "n11"],
      faults: LOST_MESSAGE_FAULTS,
      orderCount: 8,
      commandsUntilMs: 500,
    }),
    15,
  ),
  planWalks(
    "two shops, and nodes that crash",
    createScenario({
      shops: ["n2", "n3"],
      faults: CRASH_FAULTS,
      orderCount: 6,
      commandsUntilMs: 800,
    }),
    30,
  ),
  planWalks(
    "the bank is often away",
    createScenario({
      shops: ["n2", "n3"],
      faults: UNREACHABLE_BANK_FAULTS,
      orderCount: 6,
      commandsUntilMs: 3_000,
    }),
    10,
  ),
  LONG_HISTORY_PLAN,
  ...BATCH_PLANS,
  planSwarm(WORLD, {
    work: 128_000,
    setUp: (nodes) => ({ nodes, spawn }),
    createClients: ({ scenario, values, pickNode }) => ({
      next: () => ({
        node: pickNode(scenario.nodes.slice(1)),
        body: {
          number: values.text(WORLD.values.number),
          cents: values.number(WORLD.values.cents),
        },
      }),
    }),
  }),
];

// ---- Checks -----------------------------------------------------------------------------------

const createCheck = (
  name: string,
  promise: string,
  monitor: Check["monitor"],
): Check => ({ name, promise, monitor, plans: PLANS });

export const suite: Suite = {
  slug: "retry-once",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "charged": "one payment",
      "confirmed": "one payment",
      "paid-means-charged": "one payment",
    },
    safetyRules: ["right-lines", "charged-once", "paid-means-charged"],
  },
  // The results appear in this order, so the checks that help learners most come first.
  checks: [
    createCheck(
      "right-lines",
      "The bank charges only orders that were placed, and never changes a line of its books.",
      correctBooks,
    ),
    createCheck("charged-once", "No order is charged twice.", chargedOnce),
    createCheck(
      "paid-means-charged",
      "A shop confirms a payment only after the bank has charged the order.",
      confirmedAfterCharge,
    ),
    createCheck("charged", "Every order is eventually charged.", everyOrderCharged),
    createCheck(
      "confirmed",
      "Every customer eventually gets a confirmation.",
      everyOrderConfirmed,
    ),
  ],
};
