// hidden: truthlab-hidden-7f3a
import {
  type Check,
  type ClientContext,
  type Clients,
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
  type SwarmSetup,
} from "@/engine/mod.ts";
import { EXPORTS } from "@/exercises/fenced-lock/examples.ts";
import {
  ADDED_WITHIN_MS,
  everyLineAdded,
  noLinesLost,
  oldTokensRefused,
} from "@/exercises/fenced-lock/file_checks.ts";
import { largerTokens, oneHolder } from "@/exercises/fenced-lock/lease_checks.ts";
import { createLineCommand, expectAnswer, spawn } from "@/exercises/fenced-lock/workers.ts";
import { WORLD } from "@/exercises/fenced-lock/world.ts";

// ---- Networks ---------------------------------------------------------------------------------

const LOST_MESSAGE_FAULTS: FaultProfile = {
  ...PROFILES.lossy,
  loss: 0.15,
  duplication: 0.2,
  slow: 0.2,
  slowMs: [20, 1_500],
};

/** Workers often pause, and continue after their lease has ended. */
const PAUSE_FAULTS: FaultProfile = {
  ...LOST_MESSAGE_FAULTS,
  loss: 0.05,
  pauseRate: 60,
  pauseMs: [300, 2_500],
};

/** Nodes crash often, half of the time inside a handler. */
const CRASH_FAULTS: FaultProfile = {
  ...PROFILES.crashes,
  powerFailure: 0,
  duplication: 0.1,
  crashRate: 60,
  downMs: [20, 600],
  downMax: 2,
};

const CLOCK_JUMP_FAULTS: FaultProfile = {
  ...NO_FAULTS,
  pauseRate: 20,
  pauseMs: [300, 1_500],
  clockStartMs: 100_000,
  clockJumpRate: 60,
  clockJumpMs: [-5_000, 5_000],
};

/** Releases get lost, so nodes often restart during a lease, and with another time. */
const RESTART_WITH_WRONG_CLOCK_FAULTS: FaultProfile = {
  ...NO_FAULTS,
  links: { "n3>n1": { loss: 0.5 }, "n4>n1": { loss: 0.5 } },
  crashRate: 100,
  downMs: [1, 100],
  clockJumpRate: 150,
  clockJumpMs: [-3_600_000, 3_600_000],
};

interface Workload {
  readonly workers: readonly NodeId[];
  readonly faults: FaultProfile;
  /** Number of lines that clients send. */
  readonly lineCount: number;
  readonly commandsUntilMs: number;
}

function createScenario(
  { workers, faults, lineCount, commandsUntilMs: endMs }: Workload,
): Scenario {
  return {
    nodes: ["n1", "n2", ...workers],
    spawn,
    faults,
    stepsMax: 400,
    settleMs: ADDED_WITHIN_MS,
    commands: (random) =>
      Array.from({ length: lineCount }, (_, index) => ({
        atMs: random.between(0, endMs),
        node: random.pick(workers),
        command: createLineCommand(index + 1),
      })),
  };
}

// ---- Scripts ----------------------------------------------------------------------------------

const TWO_WORKERS = ["n3", "n4"];
const FIVE_WORKERS = [...TWO_WORKERS, "n5", "n6", "n7"];

/**
 * Creates a plan from a script. A line that ends in "?" is skipped if it is impossible, since
 * programs may send other messages than expected.
 */
function createScriptedPlan(name: string, lines: string, workers = TWO_WORKERS): Plan {
  return scriptedPlan(
    name,
    { nodes: ["n1", "n2", ...workers], spawn, stepsMax: 400 },
    `${lines}\nsettle ${ADDED_WITHIN_MS}ms`,
  );
}

/** n3 gets the lock, and its first request to the storage is under way. */
const LOCK_SCRIPT = `command n3 "tea"\ndeliver n3>n1?\ndeliver n1>n3?\n${
  expectAnswer("granted", "n3")
}`;
/** n3 also gets the file, and its write is under way. */
const LOCK_AND_READ_SCRIPT = `${LOCK_SCRIPT}\ndeliver n3>n2?\ndeliver n2>n3?\n${
  expectAnswer("content", "n3")
}`;

/** n3 and then n4 read the file. n3's write comes after that. */
const TWO_READS_SCRIPT = `${scriptReadAndPause("n3", "tea")}${expectAnswer("content", "n3")}
  ${scriptReadAndPause("n4", "milk")}${expectAnswer("content", "n4")}\n`;

/** n3 continues, and its old write reaches the storage. */
const LATE_WRITE_SCRIPT = `resume n3
  deliver n2>n3?
  deliver n3>n2?
  ${expectAnswer("refused", "n3")}
  run 300ms`;

/**
 * Returns lines in which a worker gets the lock, and pauses just before the file reaches it. They
 * also work if the lock service is slow to grant a lease, or the storage to answer.
 */
function scriptReadAndPause(worker: NodeId, line: string, afterPause = ""): string {
  return `
    cut ${worker} > n2
    command ${worker} "${line}"
    run 2500ms
    heal
    urge ${worker} > n2?
    pause ${worker}
    ${afterPause}
    run 200ms
    `;
}

const SCRIPTED_PLANS: readonly Plan[] = [
  createScriptedPlan("one worker", `command n3 "tea"`),
  createScriptedPlan("two workers at once", `command n3 "tea"\ncommand n4 "milk"`),
  createScriptedPlan(
    "one worker, three lines",
    `command n3 "tea"\ncommand n3 "milk"\ncommand n3 "rice"`,
  ),
  createScriptedPlan(
    "a worker crashes while it has the lock",
    `${LOCK_SCRIPT}\ncrash n3\ncommand n4 "milk"`,
  ),
  createScriptedPlan(
    "the message with the token gets lost",
    `command n3 "tea"\ndeliver n3>n1?\ndrop n1>n3?`,
  ),
  // n3 continues with the file that it got before its pause.
  createScriptedPlan(
    "a worker pauses between its read and its write",
    `
    ${LOCK_SCRIPT}
    deliver n3>n2?
    pause n3
    run 1000ms
    command n4 "milk"
    deliver n4>n1?
    deliver n1>n4?
    deliver n4>n2?
    ${expectAnswer("content", "n4")}
    resume n3
    deliver n2>n3?
    deliver n3>n2?
    ${expectAnswer("refused", "n3")}
    `,
  ),
  ...[
    "the storage keeps running",
    "the storage restarts",
    "the storage restarts twice",
  ].map((what, restartCount) =>
    createScriptedPlan(
      `${what} between the next worker's read and a late write`,
      TWO_READS_SCRIPT + "crash n2\nrestart n2\n".repeat(restartCount) + LATE_WRITE_SCRIPT,
    )
  ),
  ...[1, 2, 3].map((effectCount) =>
    createScriptedPlan(
      `the storage crashes after call ${effectCount} for the next worker's read`,
      scriptReadAndPause("n3", "tea") +
        scriptReadAndPause("n4", "milk", `deliver n4>n2, crash after ${effectCount}?`) +
        `# @expect n2 crash\nrestart n2?\n${LATE_WRITE_SCRIPT}`,
    )
  ),
  createScriptedPlan(
    "a write arrives minutes after the next worker is done",
    `${scriptReadAndPause("n3", "tea")}command n4 "milk"
    linger ${OUTAGE_MS_MAX - 200}ms
    expect n4 reply within 500ms
    ${LATE_WRITE_SCRIPT}`,
  ),
  createScriptedPlan(
    "a write arrives after the next worker is done",
    `${scriptReadAndPause("n3", "tea")}command n4 "milk"
    run 2500ms
    expect n4 reply within 500ms
    ${LATE_WRITE_SCRIPT}`,
  ),
  createScriptedPlan(
    "the lock service crashes while n3 has the lock",
    `${LOCK_SCRIPT}\ncrash n1\nrestart n1\ncommand n4 "milk"\nrun 300ms`,
  ),
  createScriptedPlan(
    "the lock service crashes between two leases",
    `command n3 "tea"\nrun 300ms
    expect n3 reply within 500ms
    crash n1\nrestart n1\ncommand n4 "milk"`,
  ),
  createScriptedPlan(
    "a late write arrives twice",
    `
    ${LOCK_AND_READ_SCRIPT}
    duplicate n3>n2?
    timeout n1?
    command n4 "milk"
    deliver n4>n1?
    deliver n1>n4?
    deliver n4>n2?
    deliver n2>n4?
    deliver n4>n2?
    deliver n2>n4?
    expect n4 reply within 500ms
    deliver n3>n2 all?
    ${expectAnswer("refused", "n3")}
    command n4 "rice"
    `,
  ),
  // n3 crashes before it uses its token, so the storage never sees that number.
  createScriptedPlan(
    "a worker crashes before its first request to the storage",
    `${LOCK_SCRIPT}\ncrash n3\nrun 1100ms\ncommand n4 "milk"\nrun 200ms\ncommand n4 "rice"`,
  ),
  // n3's release message arrives a second time while n4 holds the lock.
  createScriptedPlan(
    "a release arrives twice",
    `
    command n3 "tea"
    deliver n3>n1?
    deliver n1>n3?
    deliver n3>n2?
    deliver n2>n3?
    deliver n3>n2?
    deliver n2>n3?
    duplicate n3>n1?
    deliver n3>n1?
    command n4 "milk"
    deliver n4>n1?
    ${expectAnswer("granted", "n4")}
    deliver n3>n1?
    # @expect n1 deliver {"message": {"type": "release"}}
    command n5 "rice"
    deliver n5>n1?
    `,
    ["n3", "n4", "n5"],
  ),
  createScriptedPlan(
    "the storage restarts with unusual lines in its file",
    [
      ...WORLD.values.line.unusual.map((line) => `command n3 ${JSON.stringify(line)}`),
      `run 3000ms\nexpect n3 reply {"id": "c${WORLD.values.line.unusual.length}"}\ncrash n2\nrestart n2\ncommand n4 "milk"`,
    ].join("\n"),
  ),
  // A home-made file format may fail only for a line that comes first, last or alone.
  ...WORLD.values.line.unusual.map((line, index) =>
    createScriptedPlan(
      `the storage restarts with only unusual line ${index + 1} in its file`,
      `command n3 ${JSON.stringify(line)}
      run 2500ms
      expect n3 reply within 500ms
      crash n2
      restart n2
      command n4 "milk"`,
    )
  ),
  // The repeated requests must not pile up, nor make the service wait longer and longer.
  scriptedPlan(
    "requests arrive for minutes, but the grants are lost",
    { nodes: ["n1", "n2", "n3", "n4", "n5"], spawn, stepsMax: 400, faults: { delayMs: [20, 30] } },
    `cut n1 > n3 n4\ncommand n3 "tea"\ncommand n4 "jam"\nlinger ${OUTAGE_MS_MAX}ms
    heal\ncommand n5 "milk"\nsettle ${ADDED_WITHIN_MS}ms`,
  ),
  // Workers release the lock early. Waiting for the end of every lease would take too long.
  createScriptedPlan(
    "five workers, fifteen lines",
    Array.from(
      { length: WORLD.commands.backlogMax },
      (_, index) => `command ${FIVE_WORKERS[index % 5]} "line ${index + 1}"`,
    )
      .join("\n"),
    FIVE_WORKERS,
  ),
];

const LONG_SCENARIO: Scenario = {
  nodes: ["n1", "n2", ...TWO_WORKERS],
  spawn,
  stepsMax: 400,
  settleMs: ADDED_WITHIN_MS,
};

const LEASE_COUNT = 1_010;

/** Returns lines in which a copy of n3's first request gets a lease, and n3 releases it. */
function scriptLease(index: number): string {
  return `
    ${index === 0 ? `command n3 "tea"` : ""}
    duplicate n3>n1#1?
    deliver n3>n1#${2 * index + 2}?
    deliver n1>n3?
    exchange n2 n3?
    deliver n3>n1#${2 * index + 3}?`;
}

/**
 * Each copy of an old request gets a lease, which the idle worker releases at once. So tokens get far
 * larger than the number of lines.
 */
const MANY_LEASES_PLAN = planLongHistory(
  "the lock service crashes after a thousand leases",
  LONG_SCENARIO,
  {
    commands: Array.from({ length: LEASE_COUNT }, (_, index) => scriptLease(index)),
    waitMsMax: ADDED_WITHIN_MS,
    ending:
      `command n3 "rice"\nrun 1500ms\ncrash n1\ncrash n2\ncommand n4 "milk"\ncommand n3 "salt"`,
  },
);

const LONG_HISTORY_PLAN = planLongHistory(
  "the lock service and the storage crash after many lines",
  LONG_SCENARIO,
  {
    commands: Array.from(
      { length: WORLD.commands.countMax - 1 },
      (_, index) => `command n3 "${index + 1}"`,
    ),
    waitMsMax: ADDED_WITHIN_MS,
    ending: `crash n1\ncrash n2\ncommand n4 "milk"`,
  },
);

/** Enough lines for a batch of 128. Longer files take long to copy. */
const BATCH_LINES = Array.from({ length: 132 }, (_, index) => `command n3 "${index + 1}"`);

const BATCH_PLANS: readonly Plan[] = [
  planEdges("a crash at the edge of a batch", BATCH_LINES),
  planEdges(
    "a crash at the edge of a block of tokens",
    Array.from({ length: 260 }, (_, index) => scriptLease(index)),
  ),
  planLongHistory("the lock service and the storage restart after each line", LONG_SCENARIO, {
    commands: BATCH_LINES.map((line) => `crash n1\nrestart n1\ncrash n2\nrestart n2\n${line}`),
    waitMsMax: ADDED_WITHIN_MS,
    ending: `command n4 "milk"`,
  }),
];

/** After the crash, n4 goes first: to n3, a token that it has had before is only a repeated grant. */
function planEdges(name: string, commands: readonly string[]): Plan {
  const ending = `pause n3\ndrop n3>n1 all?\ncommand n4 "milk"\nrun 2500ms`;
  return planBatchEdges(name, LONG_SCENARIO, { commands, waitMsMax: ADDED_WITHIN_MS, ending });
}

function createClients(context: ClientContext<SwarmSetup>): Clients {
  const { scenario, values, pickNode, commandCount } = context;
  const next = () => ({
    node: pickNode(scenario.nodes.slice(2)),
    body: values.text(WORLD.values.line),
  });
  const openIds = new Set<string>();
  let hasRecovered = false;
  return {
    next,
    // A lock need not be fair, so a worker may wait for all lines that come after the faults. These
    // stay in the backlog, which keeps them to the number that the deadline allows for.
    observe(_, observation) {
      if (observation.kind === "settle") hasRecovered = true;
      else if (observation.kind === "command") openIds.add(observation.command.id);
      else if (observation.kind === "reply" && !hasRecovered) openIds.delete(observation.id);
    },
    countOpen: () => openIds.size,
    // The last worker reads the file, which shows what the faults have done to it.
    afterRecovery: () => commandCount < WORLD.commands.countMax ? [next()] : [],
  };
}

const PLANS: readonly Plan[] = [
  ...SCRIPTED_PLANS,
  planCrashPoints(
    "a crash at any point of two leases",
    createScenario({ workers: TWO_WORKERS, faults: NO_FAULTS, lineCount: 2, commandsUntilMs: 0 }),
  ),
  planWalks(
    "two workers, messages lost",
    createScenario({
      workers: TWO_WORKERS,
      faults: LOST_MESSAGE_FAULTS,
      lineCount: 4,
      commandsUntilMs: 1_500,
    }),
    15,
  ),
  planWalks(
    "two workers that pause",
    createScenario({
      workers: TWO_WORKERS,
      faults: PAUSE_FAULTS,
      lineCount: 4,
      commandsUntilMs: 2_000,
    }),
    8,
  ),
  planWalks(
    "two workers, and nodes that crash",
    createScenario({
      workers: TWO_WORKERS,
      faults: CRASH_FAULTS,
      lineCount: 4,
      commandsUntilMs: 1_500,
    }),
    35,
  ),
  planWalks(
    "four workers, and clocks that jump",
    createScenario({
      workers: ["n3", "n4", "n5", "n10"],
      faults: CLOCK_JUMP_FAULTS,
      lineCount: 8,
      commandsUntilMs: 3_000,
    }),
    10,
  ),
  planWalks(
    "three workers, and everything goes wrong",
    createScenario({
      workers: ["n3", "n4", "n5"],
      faults: { ...CRASH_FAULTS, ...PAUSE_FAULTS, crashRate: 20 },
      lineCount: 6,
      commandsUntilMs: 3_000,
    }),
    8,
  ),
  planWalks(
    "clocks jump, and nodes crash",
    {
      ...createScenario({
        workers: TWO_WORKERS,
        faults: RESTART_WITH_WRONG_CLOCK_FAULTS,
        lineCount: 4,
        commandsUntilMs: 300,
      }),
      stepsMax: 60,
    },
    40,
  ),
  LONG_HISTORY_PLAN,
  MANY_LEASES_PLAN,
  ...BATCH_PLANS,
  planSwarm(WORLD, {
    work: 125_000,
    setUp: (nodes) => ({ nodes, spawn }),
    createClients,
    recovery: { steadyCommandsMax: 8 },
  }),
];

/**
 * n4 adds a line. Then n3 gets the lock and takes longer than its lease, while three workers wait. Its
 * link stays slow, so this plan proves nothing about progress.
 */
const SLOW_HOLDER_PLAN = planCrashPoints("a crash at any point, and a slow worker", {
  nodes: ["n1", "n2", "n3", "n4", "n5", "n6"],
  spawn,
  faults: { links: { "n3>n1": { delayMs: [0, 0] }, "n3>n2": { delayMs: [700, 700] } } },
  stepsMax: 30,
  settleMs: ADDED_WITHIN_MS,
  commands: () =>
    ([["n4", 0], ["n4", 150], ["n5", 150], ["n6", 150], ["n3", 150]] as const).map(
      ([node, atMs], index) => ({ node, atMs, command: createLineCommand(index + 1) }),
    ),
});

// ---- Checks -----------------------------------------------------------------------------------

const createCheck = (
  name: string,
  promise: string,
  monitor: Check["monitor"],
): Check => ({ name, promise, monitor, plans: [SLOW_HOLDER_PLAN, ...PLANS] });

export const suite: Suite = {
  slug: "fenced-lock",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "added": "one worker",
      "one-holder": "two workers at once",
    },
    safetyRules: ["one-holder", "larger-tokens", "fenced", "nothing-lost"],
  },
  // The results appear in this order, so the checks that help learners most come first.
  checks: [
    {
      name: "added",
      promise: "Every worker eventually adds its lines.",
      monitor: everyLineAdded,
      plans: PLANS,
    },
    createCheck(
      "one-holder",
      "While a worker's lease lasts, no other worker gets the lock.",
      oneHolder,
    ),
    createCheck(
      "larger-tokens",
      "Each lease has a positive token, larger than those of all leases before it.",
      largerTokens,
    ),
    createCheck(
      "fenced",
      "A late worker cannot write once the storage has served its successor.",
      oldTokensRefused,
    ),
    createCheck(
      "nothing-lost",
      "The file contains only written lines, and no confirmed line disappears.",
      noLinesLost,
    ),
  ],
};
