// hidden: truthlab-hidden-7f3a
import {
  answeredOnce,
  type Check,
  type FaultProfile,
  NO_FAULTS,
  type NodeId,
  OUTAGE_MS_MAX,
  type Plan,
  planWalks,
  PROFILES,
  type Random,
  type Scenario,
  scriptedPlan,
  type Suite,
  withStandIns,
} from "@/engine/mod.ts";
import type { Request } from "@/exercises/quorum-register/api.ts";
import { planChosenQuorums } from "@/exercises/quorum-register/chosen_quorums.ts";
import { EXPORTS } from "@/exercises/quorum-register/examples.ts";
import {
  planChangingMinority,
  planFallingSilent,
} from "@/exercises/quorum-register/falling_silent.ts";
import {
  ANSWERED_WITHIN_MS,
  type Cluster,
  createCommand,
  drawCommands,
  everyCommandAnswered,
  linearizableRegister,
  noNewOldInversion,
  noStaleReads,
  onlyWrittenValues,
  slowLinks,
  spawn,
} from "@/exercises/quorum-register/register.ts";
import { WORLD } from "@/exercises/quorum-register/world.ts";
import { SWARM_PLAN } from "./swarm.ts";

// ---- Networks ---------------------------------------------------------------------------------

/** Clocks differ by up to 100 seconds, so they do not show which of two writes came first. */
const CLOCK_FAULTS = { clockStartMs: 100_000, clockDrift: 0.05 } as const;

const LOST_MESSAGE_FAULTS: FaultProfile = {
  ...PROFILES.lossy,
  ...CLOCK_FAULTS,
  loss: 0.1,
  duplication: 0.15,
};

/** Some messages arrive after the answers to later ones. */
const LATE_MESSAGE_FAULTS: FaultProfile = {
  ...LOST_MESSAGE_FAULTS,
  loss: 0.02,
  slow: 0.3,
  slowMs: [20, 300],
};

const PARTITION_FAULTS: FaultProfile = {
  ...PROFILES.split,
  ...CLOCK_FAULTS,
  partitionRate: 20,
  partitionMs: [100, 800],
  pauseRate: 10,
  pauseMs: [50, 500],
};

const FOUR_NODES = ["n1", "n2", "n3", "n4"];
const FIVE_NODES = [...FOUR_NODES, "n5"];

interface Workload {
  readonly nodes: readonly NodeId[];
  readonly faults: FaultProfile;
  /** Number of commands. */
  readonly commandCount: number;
  readonly commandsUntilMs: number;
  /** Draws a value to write. Default: a new value for each write. */
  readonly draw?: (random: Random, number: number) => string;
}

function createScenario(
  { nodes, faults, commandCount, commandsUntilMs, draw }: Workload,
): Scenario {
  return {
    nodes,
    faults,
    spawn,
    stepsMax: 800,
    settleMs: ANSWERED_WITHIN_MS,
    commands: (random) =>
      drawCommands(random, nodes, { count: commandCount, untilMs: commandsUntilMs, draw }),
  };
}

// ---- Scripts ----------------------------------------------------------------------------------

function createScriptedPlan(name: string, nodes: readonly NodeId[], lines: string): Plan {
  return scriptedPlan(
    name,
    { nodes, spawn, stepsMax: 800 },
    `${lines}\nsettle ${ANSWERED_WITHIN_MS}ms`,
  );
}

const THREE_NODES = ["n1", "n2", "n3"];

const SCRIPTED_PLANS: readonly Plan[] = [
  createScriptedPlan("the first read", THREE_NODES, `command n2 {"op":"read"}`),
  createScriptedPlan(
    "one write and one read",
    THREE_NODES,
    `
    command n1 {"op":"write","value":"Ana"}
    run 300ms
    expect n1 reply
    command n3 {"op":"read"}
    `,
  ),
  createScriptedPlan(
    "a node misses a write",
    THREE_NODES,
    `
    partition n1 n2 | n3
    command n1 {"op":"write","value":"Ana"}
    run 600ms
    expect n1 reply
    heal
    command n3 {"op":"read"}
    `,
  ),
  // n3 knows nothing of the first write when it begins its own.
  createScriptedPlan(
    "a node misses a write, and then writes itself",
    THREE_NODES,
    `
    partition n1 n2 | n3
    command n1 {"op":"write","value":"Ana"}
    run 600ms
    expect n1 reply
    command n2 {"op":"write","value":"Ben"}
    run 600ms
    expect n2 reply
    heal
    command n3 {"op":"write","value":"Cem"}
    run 600ms
    expect n3 reply
    command n1 {"op":"read"}
    `,
  ),
  // With four nodes, two are not a majority.
  createScriptedPlan(
    "four nodes in two halves",
    FOUR_NODES,
    `
    partition n1 n2 | n3 n4
    command n1 {"op":"write","value":"Ana"}
    run 600ms
    partition n1 n2 | n3 n4
    command n3 {"op":"read"}
    run 600ms
    `,
  ),
  createScriptedPlan(
    "two writes at one node at the same time",
    THREE_NODES,
    `
    command n1 {"op":"write","value":"Ana"}
    command n1 {"op":"write","value":"Ben"}
    run 300ms
    expect n1 reply
    command n2 {"op":"read"}
    run 300ms
    command n3 {"op":"read"}
    `,
  ),
  // n1's answer to the first read is too old for the second one.
  createScriptedPlan(
    "a second read begins while an old answer is on its way",
    THREE_NODES,
    `
    command n2 {"op":"read"}
    await n2 > n1?
    deliver n2>n1?
    await n1 > n2?
    command n1 {"op":"write","value":"Ana"}
    ${"await n1 > n3?\nexchange n1 n3?\n".repeat(2)}
    expect n1 reply
    command n2 {"op":"read"}
    deliver n1>n2?
    # @expect n2 deliver {"message": {"copy": {"value": null}}}
    drop n1>n2 all?
    `,
  ),
  // n1 may repeat its second round. If it starts over, Ana gets a new version and replaces Ben.
  createScriptedPlan(
    "a write is replaced while its node is cut off",
    THREE_NODES,
    `
    command n1 {"op":"write","value":"Ana"}
    await n1
    exchange n1
    deliver n1>n2 all?
    await n2 > n1
    deliver n2>n1 all?
    exchange n1
    deliver n1>n2 all?
    partition n1 | n2 n3
    command n2 {"op":"read"}
    run 600ms
    expect n2 reply {"result": "Ana"}
    command n2 {"op":"write","value":"Ben"}
    run 5000ms
    expect n2 reply {"result": "Ben"}
    settle ${ANSWERED_WITHIN_MS}ms
    command n3 {"op":"read"}
    `,
  ),
  // A script cannot wait for answers, so all its commands must fit into the backlog.
  createScriptedPlan(
    "a question gets lost, and reads keep coming",
    ["n1", "n2"],
    `command n1 {"op":"read"}\nawait n1 > n2?\ndrop n1>n2?\n` +
      `settle 240ms\ncommand n1 {"op":"read"}\n`.repeat(WORLD.commands.backlogMax - 1),
  ),
  // Values that a program might treat as missing.
  ...["", "null", "undefined", "0", " "].map((value) =>
    createScriptedPlan(
      `the value ${JSON.stringify(value)}`,
      THREE_NODES,
      `
      command n1 {"op":"write","value":"Ana"}
      run 300ms
      expect n1 reply
      command n1 {"op":"write","value":${JSON.stringify(value)}}
      run 300ms
      command n2 {"op":"read"}
      `,
    )
  ),
];

const LOST_ANSWERS_PLAN = createScriptedPlan(
  "questions arrive for minutes, but their answers are lost",
  ["n1", "n2"],
  `cut n2 > n1\ncommand n1 {"op":"write","value":"Ana"}\nlinger ${OUTAGE_MS_MAX}ms`,
);

/** Some nodes never answer, but more than half of them work. */
const SILENT_NODE_PLANS: readonly Plan[] = [
  { nodes: THREE_NODES, silent: ["n3"] },
  { nodes: THREE_NODES, silent: ["n1"] },
  { nodes: FOUR_NODES, silent: ["n2"] },
  { nodes: FIVE_NODES, silent: ["n1", "n2"] },
  { nodes: FIVE_NODES, silent: ["n3", "n5"] },
].map(({ nodes, silent }) => {
  const cluster = withStandIns({ nodes, silentNodes: silent, spawn, stepsMax: 800 }, silent);
  const [first, second] = nodes.filter((node) => !silent.includes(node));
  return scriptedPlan(
    `${nodes.length} nodes, and never an answer from ${silent.join(" and ")}`,
    cluster,
    `
    command ${first} {"op":"write","value":"Ana"}
    run 300ms
    command ${second} {"op":"read"}
    settle ${ANSWERED_WITHIN_MS}ms
    `,
  );
});

// ---- Random runs ------------------------------------------------------------------------------

/**
 * Writes of n1 reach n2 long before the other nodes. So a client may read a value from n2 that n5
 * does not have yet.
 */
const SLOW_WRITES_SCENARIO: Scenario = {
  nodes: FIVE_NODES,
  spawn,
  stepsMax: 800,
  settleMs: ANSWERED_WITHIN_MS,
  faults: { ...NO_FAULTS, links: slowLinks("n1>n3", "n1>n4", "n1>n5", "n2>n5", "n5>n2") },
  commands: (random) => [
    ...Array.from({ length: 5 }, (_, index) => ({
      atMs: 120 * index,
      node: "n1",
      command: createCommand(index + 1, { op: "write", value: `v${index + 1}` }),
    })),
    ...Array.from({ length: 20 }, (_, index) => ({
      atMs: 200 + 30 * index,
      node: random.pick(["n2", "n5"]),
      command: createCommand(index + 6, { op: "read" }),
    })),
  ],
};

/**
 * Two writes may choose the same version number. All reads must agree on which of them is newer.
 */
const CONCURRENT_WRITES_SCENARIO: Scenario = {
  nodes: THREE_NODES,
  spawn,
  stepsMax: 800,
  settleMs: ANSWERED_WITHIN_MS,
  faults: { ...NO_FAULTS, delayMs: [1, 30], slow: 0.15, slowMs: [100, 500] },
  commands: (random) => [
    { atMs: 0, node: "n3", command: createCommand(9, { op: "read" }) },
    { atMs: 0, node: "n1", command: createCommand(1, { op: "write", value: "Ana" }) },
    {
      atMs: 0,
      node: random.pick(["n1", "n2"]),
      command: createCommand(2, { op: "write", value: "Ben" }),
    },
    ...Array.from({ length: 6 }, (_, index) => ({
      atMs: 150 * (index + 1),
      node: random.pick(THREE_NODES),
      command: createCommand(index + 3, { op: "read" }),
    })),
  ],
};

/** n1 gets the newer value of n5 while it writes itself, long before the others get either. */
const OVERTAKEN_WRITE_SCENARIO: Scenario = {
  nodes: FIVE_NODES,
  spawn,
  stepsMax: 800,
  settleMs: ANSWERED_WITHIN_MS,
  faults: {
    ...NO_FAULTS,
    links: {
      ...slowLinks("n5>n2", "n5>n3", "n5>n4"),
      ...Object.fromEntries(["n1>n2", "n1>n3", "n1>n4"].map((link) => [link, {
        delayMs: [30, 60],
      }])),
    },
  },
  commands: (random) => [
    { atMs: 0, node: "n5", command: createCommand(1, { op: "write", value: "Ana" }) },
    {
      atMs: random.between(100, 400),
      node: "n1",
      command: createCommand(2, { op: "write", value: "Ben" }),
    },
    ...Array.from({ length: 12 }, (_, index) => ({
      atMs: 150 + 30 * index,
      node: "n3",
      command: createCommand(index + 3, { op: "read" }),
    })),
  ],
};

/** Their links stay slow after the faults have ended, so they prove nothing about progress. */
const SLOW_SCENARIOS = [SLOW_WRITES_SCENARIO, OVERTAKEN_WRITE_SCENARIO];

/** More than nine versions, one after another: as text, "10" is less than "9". */
const MANY_VERSIONS_SCENARIO: Scenario = {
  nodes: THREE_NODES,
  spawn,
  stepsMax: 800,
  settleMs: ANSWERED_WITHIN_MS,
  faults: NO_FAULTS,
  commands: () =>
    Array.from({ length: 24 }, (_, index) => ({
      atMs: 100 * index,
      node: THREE_NODES[index % 3],
      command: createCommand(
        index + 1,
        index % 2 === 0 ? { op: "write", value: `v${index + 1}` } : { op: "read" },
      ),
    })),
};

/** A version that wraps around or outgrows its digits loses to the one before it. */
const MOST_VERSIONS_SCENARIO: Scenario = {
  ...MANY_VERSIONS_SCENARIO,
  stepsMax: 12_000,
  commands: () =>
    Array.from({ length: WORLD.commands.countMax }, (_, index) => ({
      atMs: 300 * index,
      node: THREE_NODES[index % 3],
      command: createCommand(
        index + 1,
        index % 8 < 7 ? { op: "write", value: `v${index + 1}` } : { op: "read" },
      ),
    })),
};

/** From this number on, Python's `is` can be false for equal numbers. */
const LARGE_VERSION = 257;

/** After many writes, both nodes pick the same version three times, and each reads the result. */
const LARGE_TIES_SCENARIO: Scenario = {
  ...MANY_VERSIONS_SCENARIO,
  nodes: ["n1", "n2"],
  stepsMax: 4_000,
  commands() {
    const tie = ["write n1 n2", "read n1", "read n2"];
    const turns = [...new Array<string>(LARGE_VERSION).fill("write n1"), ...tie, ...tie, ...tie];
    let number = 0;
    return turns.flatMap((turn, index) => {
      const [op, ...nodes] = turn.split(" ");
      return nodes.map((node) => {
        number++;
        const request: Request = op === "read" ? { op } : { op: "write", value: `v${number}` };
        return { atMs: 300 * index, node, command: createCommand(number, request) };
      });
    });
  },
};

/** Plans with short runs come first, since these give the simplest counterexamples. */
const PLANS: readonly Plan[] = [
  ...SCRIPTED_PLANS,
  planWalks("two writes at once, and many reads", CONCURRENT_WRITES_SCENARIO, 40),
  planWalks(
    "three nodes, messages lost",
    createScenario({
      nodes: THREE_NODES,
      faults: LOST_MESSAGE_FAULTS,
      commandCount: 10,
      commandsUntilMs: 800,
    }),
    10,
  ),
  planWalks(
    "three nodes, messages late",
    createScenario({
      nodes: THREE_NODES,
      faults: LATE_MESSAGE_FAULTS,
      commandCount: 10,
      commandsUntilMs: 1_500,
    }),
    20,
  ),
  planWalks("reads during slow writes", SLOW_WRITES_SCENARIO, 15),
  planWalks("a write that another one overtakes", OVERTAKEN_WRITE_SCENARIO, 40),
  planWalks(
    "four nodes that are cut off",
    createScenario({
      nodes: FOUR_NODES,
      faults: PARTITION_FAULTS,
      commandCount: 12,
      commandsUntilMs: 3_000,
    }),
    15,
  ),
  planWalks(
    "many writes at once",
    createScenario({
      nodes: ["n1", "n2", "n10"],
      faults: LATE_MESSAGE_FAULTS,
      commandCount: 14,
      commandsUntilMs: 150,
    }),
    10,
  ),
  planWalks("twelve writes, each after the other", MANY_VERSIONS_SCENARIO, 1),
  planWalks(
    "the same values again and again",
    createScenario({
      nodes: THREE_NODES,
      faults: LATE_MESSAGE_FAULTS,
      commandCount: 12,
      commandsUntilMs: 1_200,
      draw: (random) => random.pick(["on", "off"]),
    }),
    5,
  ),
  planWalks("as many writes as there can be", MOST_VERSIONS_SCENARIO, 1),
  planWalks("two writes at once after many others", LARGE_TIES_SCENARIO, 1),
  ...planChosenQuorums(),
  LOST_ANSWERS_PLAN,
  SWARM_PLAN,
];

// ---- Checks -----------------------------------------------------------------------------------

const createCheck = (
  name: string,
  promise: string,
  monitor: Check["monitor"],
): Check => ({ name, promise, monitor, plans: PLANS });

/** Checks the answers in only one kind of run, so that the failed check points to the cause. */
function watchAnswers({ withSilentNodes }: { withSilentNodes: boolean }): Check["monitor"] {
  return (runContext, scenario) => {
    const { silentNodes = [] } = scenario as Partial<Cluster>;
    const isJudged = silentNodes.length > 0 === withSilentNodes &&
      !SLOW_SCENARIOS.includes(scenario);
    if (isJudged) return everyCommandAnswered(runContext, scenario);
    return { observe: () => undefined, hasJudged: () => false };
  };
}

export const suite: Suite = {
  slug: "quorum-register",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "answers": "one write and one read",
      "latest-write": "a node misses a write",
    },
    safetyRules: ["only-written", "latest-write", "reads-agree", "one-copy"],
  },
  // The results appear in this order, so the checks that help learners most come first.
  checks: [
    createCheck(
      "answers",
      "Every command gets an answer.",
      watchAnswers({ withSilentNodes: false }),
    ),
    createCheck(
      "once",
      "No command is answered twice.",
      answeredOnce,
    ),
    {
      name: "any-majority",
      promise: "The nodes keep working as long as more than half of them are up.",
      monitor: watchAnswers({ withSilentNodes: true }),
      plans: [
        ...SILENT_NODE_PLANS,
        planChangingMinority(),
        planFallingSilent(THREE_NODES, ["n2"], 120),
        planFallingSilent(FIVE_NODES, ["n1", "n4"], 40),
        SWARM_PLAN,
      ],
    },
    createCheck(
      "only-written",
      "A read returns only values that were written.",
      onlyWrittenValues,
    ),
    createCheck(
      "latest-write",
      "A read never returns a value older than the last confirmed one.",
      noStaleReads,
    ),
    createCheck(
      "reads-agree",
      "Once a read has returned a new value, no later read returns an older one.",
      noNewOldInversion,
    ),
    createCheck(
      "one-copy",
      "The answers look as if a single copy had handled the commands one by one.",
      linearizableRegister,
    ),
  ],
};
