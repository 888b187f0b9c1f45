// hidden: truthlab-hidden-7f3a
import {
  type Check,
  type Fault,
  type FaultProfile,
  type Moment,
  NO_FAULTS,
  type NodeId,
  type Observation,
  OUTAGE_MS_MAX,
  type Plan,
  planBatchEdges,
  planCrashPoints,
  planLongHistory,
  planSwarm,
  planWalks,
  PROFILES,
  Random,
  type Scenario,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import type { Outcome } from "@/exercises/two-phase-commit/api.ts";
import { EXPORTS } from "@/exercises/two-phase-commit/examples.ts";
import {
  agreement,
  createTransaction,
  DECIDED_WITHIN_MS,
  EVERYONE_CAN_PROMISE,
  everyoneCanCommit,
  everyOutcomeKnown,
  extraMsFor,
  nothingAborted,
  OutcomeLog,
  spawnWithAnswers,
  spawnWithRefusals,
  spawnWithReversals,
} from "@/exercises/two-phase-commit/transactions.ts";
import { SMALL_BACKLOG, WORLD } from "@/exercises/two-phase-commit/world.ts";
import { noCommitForgotten } from "./forgotten_commits.ts";

// ---- Networks ---------------------------------------------------------------------------------

const LOST_MESSAGE_FAULTS: FaultProfile = {
  ...PROFILES.lossy,
  loss: 0.25,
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
  slow: 0.1,
  crashRate: 60,
  downMs: [20, 600],
  downMax: 2,
};

/**
 * Participants cannot reach the coordinator for a long time. They must keep waiting, and not decide
 * on their own.
 */
const UNREACHABLE_COORDINATOR_FAULTS: FaultProfile = {
  ...NO_FAULTS,
  partitionRate: 60,
  partitionMs: [500, 2_500],
  held: 0.3,
};

const THREE_NODES = ["n1", "n2", "n3"];
const FIVE_NODES = [...THREE_NODES, "n4", "n5"];

/** About half of the transactions cannot be carried out by everyone. */
const REFUSALS_BY_TRANSACTION = { t2: ["n3"], t4: ["n2"], t5: ["n2", "n3"], t7: ["n5", "n3"] };

interface Workload {
  /** Number of transactions. */
  readonly transactionCount: number;
  readonly commandsUntilMs: number;
  /** Time after which no participant can carry out a transaction any more. Default: never. */
  readonly canCommitUntilMs?: number;
}

function createScenario(
  nodes: readonly NodeId[],
  faults: FaultProfile,
  { transactionCount, commandsUntilMs: endMs, canCommitUntilMs: untilMs }: Workload,
): Scenario {
  return {
    nodes,
    spawn: spawnWithRefusals(REFUSALS_BY_TRANSACTION, untilMs),
    faults,
    stepsMax: 400,
    settleMs: DECIDED_WITHIN_MS,
    commands: (random) =>
      Array.from({ length: transactionCount }, (_, index) => ({
        atMs: random.between(0, endMs),
        node: "n1",
        command: createTransaction(`t${index + 1}`),
      })),
  };
}

// ---- Scripts ----------------------------------------------------------------------------------

interface ScriptOptions {
  readonly nodes?: readonly NodeId[];
  /** Participants that cannot carry out the first transaction, which has the id c1. */
  readonly refuse?: readonly NodeId[];
}

/**
 * Creates a plan from a script. A line that ends in "?" is skipped if it is impossible, since
 * programs may send other messages than expected.
 */
function createScriptedPlan(
  name: string,
  lines = "",
  { nodes = THREE_NODES, refuse = [] }: ScriptOptions = {},
): Plan {
  return scriptedPlan(
    name,
    { nodes, spawn: spawnWithRefusals({ c1: refuse }), stepsMax: 400 },
    `command n1 null\n${lines}\nsettle ${DECIDED_WITHIN_MS}ms`,
  );
}

const EXPECT_YES = `# @expect n2 send {"message":{"state":"yes"}}`;

/** Returns lines in which both participants vote, and the coordinator decides. */
function scriptDecision(outcome: Outcome): string {
  return `
    deliver n1>n3?
    deliver n1>n2?
    deliver n3>n1?
    deliver n2>n1?
    expect n1 reply {"result":"${outcome}"}
  `;
}

/** n2 commits, and the message that tells n3 to commit is lost. */
const ONLY_N2_COMMITS_SCRIPT = `
  ${scriptDecision("commit")}
  drop n1>n3 all?
  deliver n1>n2?
  expect n2 reply {"result":"commit"}
`;

const NO_FAULT_PLANS: readonly Plan[] = [
  createScriptedPlan("two participants who can"),
  createScriptedPlan("four participants who can", "", { nodes: FIVE_NODES }),
];

const SCRIPTED_PLANS: readonly Plan[] = [
  ...NO_FAULT_PLANS,
  createScriptedPlan("the first participant cannot", "", { refuse: ["n2"] }),
  createScriptedPlan("the last participant cannot", "", { refuse: ["n3"] }),
  createScriptedPlan("nobody can", "", { refuse: ["n2", "n3"] }),
  createScriptedPlan("the question gets lost", "drop n1>n2?"),
  createScriptedPlan("an answer gets lost", `deliver n1>n2?\n${EXPECT_YES}\ndrop n2>n1?`),
  createScriptedPlan(
    "an answer arrives twice",
    `deliver n1>n2?\n${EXPECT_YES}\nduplicate n2>n1?\ndeliver n2>n1 all?`,
  ),
  createScriptedPlan("a participant is away for two seconds", "partition n1 n2 | n3\nrun 2000ms"),
  createScriptedPlan(
    "the coordinator is away after all have answered",
    `deliver n1>n2?\ndeliver n1>n3?\n${EXPECT_YES}\npartition n1 | n2 n3\nrun 2500ms`,
  ),
  createScriptedPlan(
    "the coordinator crashes after its question",
    `deliver n1>n2?\n${EXPECT_YES}\ncrash n1\nrun 500ms`,
  ),
  createScriptedPlan(
    "one participant hears the outcome, and the coordinator crashes",
    `${ONLY_N2_COMMITS_SCRIPT}\ncrash n1\nrun 1500ms`,
  ),
];

/**
 * Plan in which n2 says yes and crashes. When asked again, n2 must repeat its yes, although it
 * could no longer carry out a new transaction.
 */
const ASKED_AGAIN_PLAN = scriptedPlan(
  "a participant is asked again after a crash",
  { nodes: THREE_NODES, spawn: spawnWithRefusals({}, 300), stepsMax: 400 },
  `
  command n1 null
  duplicate n1>n2?
  deliver n1>n2?
  ${EXPECT_YES}
  deliver n2>n1?
  crash n2
  restart n2
  pause n1
  pause n2
  run 500ms
  resume n2
  deliver n1>n2?
  ${EXPECT_YES}
  drop n2>n1?
  settle ${DECIDED_WITHIN_MS}ms
  `,
);

/** The same, but n2 crashes inside its handler, perhaps between its yes and saving it. */
const ASKED_AGAIN_TORN_PLANS: readonly Plan[] = [2, 3].map((effectCount) =>
  scriptedPlan(
    `a participant crashes after call ${effectCount} for its vote, and is asked again`,
    { nodes: THREE_NODES, spawn: spawnWithRefusals({}, 300), stepsMax: 400 },
    `
    command n1 null
    duplicate n1>n2?
    deliver n1>n2, crash after ${effectCount}?
    # @expect n2 crash {"isTorn":true}
    restart n2?
    deliver n2>n1?
    deliver n1>n3?
    deliver n2>n3?
    wait 500ms
    deliver n1>n2?
    ${EXPECT_YES}
    drop n2>n1 all?
    settle ${DECIDED_WITHIN_MS}ms
    `,
  )
);

const LONGEST_WAIT_SCRIPT = `linger ${OUTAGE_MS_MAX - 100}ms\nrun 100ms`;

const SLOW_VOTE_PLAN = createScriptedPlan(
  "a participant answers after minutes",
  `pause n3\n${LONGEST_WAIT_SCRIPT}`,
);

function scriptMissedOutcome(outcome: Outcome): string {
  return `${scriptDecision(outcome)}\npartition n1 n2 | n3\n${LONGEST_WAIT_SCRIPT}`;
}

const LONG_OUTAGE_PLANS: readonly Plan[] = [
  SLOW_VOTE_PLAN,
  createScriptedPlan("a participant waits minutes for a commit", scriptMissedOutcome("commit")),
  createScriptedPlan("a participant waits minutes for an abort", scriptMissedOutcome("abort"), {
    refuse: ["n2"],
  }),
  // n2 can neither confirm the first transaction's outcome, nor vote on the second.
  createScriptedPlan(
    "messages arrive for minutes, but the answers are lost",
    `deliver n1>n2?\ndeliver n2>n1?\ncut n2 > n1\ncommand n1 null\n${LONGEST_WAIT_SCRIPT}`,
    { nodes: ["n1", "n2"] },
  ),
];

/** Idle nodes restart between two transactions, and must not take the second for the first. */
const IDLE_RESTART_PLANS: readonly Plan[] = [["n1"], ["n2"], THREE_NODES].flatMap((nodes) =>
  ["t1", "t2"].map((refused) =>
    scriptedPlan(
      `a restart of ${nodes.join(", ")} between two transactions, and n2 cannot commit ${refused}`,
      { nodes: THREE_NODES, spawn: spawnWithRefusals({ [refused]: ["n2"] }), stepsMax: 400 },
      `
      command n1 id=t1 null
      run 1000ms
      expect n2 reply {"id":"t1"}
      ${nodes.map((node) => `crash ${node}\nrestart ${node}`).join("\n")}
      command n1 id=t2 null
      settle ${DECIDED_WITHIN_MS}ms
      `,
    )
  )
);

/** A node restarts twice, and saves another transaction in between, which must not replace the first. */
const HALF_COMMITTED_PLANS: readonly Plan[] = ["n1", "n3"].map((node) =>
  createScriptedPlan(
    `only n2 has committed, and ${node} restarts twice`,
    `
    ${ONLY_N2_COMMITS_SCRIPT}
    deliver n2>n1?
    crash ${node}
    restart ${node}
    command n1 null
    drop n1>n3 all?
    crash ${node}
    `,
  )
);

function createCrashPointPlan(name: string, refuse: readonly NodeId[]): Plan {
  return planCrashPoints(name, {
    ...createScenario(THREE_NODES, NO_FAULTS, { transactionCount: 1, commandsUntilMs: 0 }),
    spawn: spawnWithReversals(refuse),
  });
}

/** A crash between two saves must not join the second transaction with the first one's vote. */
const SECOND_TRANSACTION_PLAN = planCrashPoints("a crash at any point of a commit and an abort", {
  ...createScenario(["n1", "n2"], NO_FAULTS, { transactionCount: 2, commandsUntilMs: 200 }),
  spawn: spawnWithAnswers((id) => id === "t1"),
  commands: () =>
    ["t1", "t2"].map((id, index) => ({
      atMs: 200 * index,
      node: "n1",
      command: { id, client: "client", body: null as never },
    })),
});

const { backlogMax } = WORLD.commands;

/** The swarm's recoveries are too short for the largest backlog. */
const LARGEST_BACKLOG_PLAN = scriptedPlan(
  "many transactions wait for a participant",
  { nodes: ["n1", "n2"], spawn: spawnWithRefusals(), stepsMax: 400 },
  `pause n2\n${"command n1 null\n".repeat(backlogMax)}` +
    `settle ${DECIDED_WITHIN_MS + extraMsFor(backlogMax)}ms`,
);

/** Transactions follow each other faster than the usual retries, until the first one's time is up. */
const STEADY_TRANSACTIONS_PLAN = createScriptedPlan(
  "the question gets lost, and transactions keep coming",
  `await n1 > n2?\ndrop n1>n2?\n${"settle 80ms\ncommand n1 null\n".repeat(backlogMax - 1)}`,
  { nodes: ["n1", "n2"] },
);

/** Both nodes crash after the participant has voted on the last transaction. */
const LONG_HISTORY_PLAN = planLongHistory(
  "both nodes crash after many transactions",
  { nodes: ["n1", "n2"], spawn: spawnWithRefusals(), stepsMax: 400, settleMs: DECIDED_WITHIN_MS },
  {
    commands: Array.from({ length: WORLD.commands.countMax - 1 }, () => "command n1 null"),
    waitMsMax: DECIDED_WITHIN_MS,
    ending: "command n1 null\ndeliver n1>n2?\ncrash n1\ncrash n2",
    createLog: () => new OutcomeLog(["n1", "n2"]),
  },
);

/** Lets the next transaction begin while the last one is open. */
class OverlapLog {
  readonly #outcomes: OutcomeLog;

  constructor(nodes: readonly NodeId[]) {
    this.#outcomes = new OutcomeLog(nodes);
  }

  get open(): { readonly size: number } {
    return { size: Math.max(0, this.#outcomes.open.size - 1) };
  }

  observe(moment: Moment, observation: Observation): void {
    this.#outcomes.observe(moment, observation);
  }
}

/** Each node saves at least twice for a transaction, so this many fill a log of 256 records. */
const OVERLAPPING_COUNT = 135;

/**
 * The next question always arrives before the last outcome. So whenever a node compacts its log, it
 * has an open transaction to lose.
 */
const BATCH_EDGES_PLAN = planBatchEdges(
  "a crash at the edge of a batch",
  { nodes: ["n1", "n2"], spawn: spawnWithReversals(), stepsMax: 400, settleMs: DECIDED_WITHIN_MS },
  {
    commands: Array(OVERLAPPING_COUNT).fill(
      "command n1 null\ndeliver n2>n1 all?\ndeliver n1>n2 all?",
    ),
    waitMsMax: DECIDED_WITHIN_MS,
    ending: "drop n1>n2 all?",
    createLog: () => new OverlapLog(["n1", "n2"]),
  },
);

// ---- Swarms -----------------------------------------------------------------------------------

/** Draws how many transactions the participants refuse, and how often they change their answers. */
function drawParticipants(nodes: readonly NodeId[], random: Random): Scenario["spawn"] {
  const refusalShare = random.pick([0, 0.3, 0.7]) / (nodes.length - 1);
  const answerLastsMs = random.pick([Infinity, 5]);
  const salt = random.uint32();
  return spawnWithAnswers((id, participant) => {
    const period = Math.floor(participant.now() / answerLastsMs);
    return !new Random(salt + period, `${participant.id} ${id}`).chance(refusalShare);
  });
}

function createSwarm(name: string, faults: readonly Fault[], work: number): Plan {
  // With the largest backlog, one run of a program that repeats all its messages takes all the work.
  const commands = { ...WORLD.commands, backlogMax: SMALL_BACKLOG };
  return planSwarm(
    { ...WORLD, faults, commands },
    {
      name,
      work,
      setUp: (nodes, random) => ({ nodes, spawn: drawParticipants(nodes, random) }),
      createClients: ({ scenario, values }) => {
        const log = new OutcomeLog(scenario.nodes);
        return {
          next: () => ({ node: "n1", id: values.text(WORLD.values.id), body: null }),
          observe: (moment, observation) => log.observe(moment, observation),
          countOpen: () => log.open.size,
        };
      },
    },
  );
}

const LOSSLESS_SWARM = createSwarm(
  "swarm without losses and crashes",
  ["duplication", "delay", "partition", "pause"],
  12_000,
);

/** The longest runs without a crash. */
const CRASHLESS_PLANS: readonly Plan[] = [
  LARGEST_BACKLOG_PLAN,
  STEADY_TRANSACTIONS_PLAN,
  ...LONG_OUTAGE_PLANS,
  LOSSLESS_SWARM,
];

const PLANS: readonly Plan[] = [
  ...SCRIPTED_PLANS,
  ASKED_AGAIN_PLAN,
  ...ASKED_AGAIN_TORN_PLANS,
  LARGEST_BACKLOG_PLAN,
  STEADY_TRANSACTIONS_PLAN,
  ...LONG_OUTAGE_PLANS,
  createCrashPointPlan("a crash at any point of a commit", []),
  createCrashPointPlan("a crash at any point of an abort", ["n3"]),
  SECOND_TRANSACTION_PLAN,
  planWalks(
    "one participant's id begins with another's",
    createScenario(["n1", "n2", "n21"], LOST_MESSAGE_FAULTS, {
      transactionCount: 2,
      commandsUntilMs: 200,
    }),
    10,
  ),
  planWalks(
    "messages get lost",
    createScenario(THREE_NODES, LOST_MESSAGE_FAULTS, { transactionCount: 3, commandsUntilMs: 200 }),
    15,
  ),
  planWalks(
    "one transaction, and nodes that crash",
    createScenario(THREE_NODES, CRASH_FAULTS, {
      transactionCount: 1,
      commandsUntilMs: 50,
      canCommitUntilMs: 150,
    }),
    60,
  ),
  planWalks(
    "two transactions, and nodes that crash",
    createScenario(THREE_NODES, CRASH_FAULTS, { transactionCount: 2, commandsUntilMs: 300 }),
    40,
  ),
  planWalks(
    "nodes are cut off",
    createScenario(THREE_NODES, UNREACHABLE_COORDINATOR_FAULTS, {
      transactionCount: 4,
      commandsUntilMs: 2_000,
    }),
    8,
  ),
  planWalks(
    "five nodes, and everything goes wrong",
    createScenario(
      FIVE_NODES,
      { ...CRASH_FAULTS, ...LOST_MESSAGE_FAULTS, crashRate: 30 },
      { transactionCount: 7, commandsUntilMs: 800 },
    ),
    5,
  ),
  ...IDLE_RESTART_PLANS,
  ...HALF_COMMITTED_PLANS,
  LONG_HISTORY_PLAN,
  BATCH_EDGES_PLAN,
  LOSSLESS_SWARM,
  createSwarm("swarm", WORLD.faults, 84_000),
];

// ---- Checks -----------------------------------------------------------------------------------

const createCheck = (
  name: string,
  promise: string,
  monitor: Check["monitor"],
): Check => ({ name, promise, monitor, plans: PLANS });

export const suite: Suite = {
  slug: "two-phase-commit",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "commits-if-possible": "two participants who can",
      "finishes": "two participants who can",
      "agree": "the first participant cannot",
    },
    safetyRules: ["everybody-can", "agree", "keeps-commits"],
  },
  // The results appear in this order, so the checks that help learners most come first.
  checks: [
    {
      name: "commits-if-possible",
      promise: "If everyone can commit and nothing goes wrong, the transaction commits.",
      monitor: nothingAborted,
      plans: [...NO_FAULT_PLANS, SLOW_VOTE_PLAN, LARGEST_BACKLOG_PLAN, LOSSLESS_SWARM],
    },
    createCheck("everybody-can", EVERYONE_CAN_PROMISE, everyoneCanCommit),
    createCheck(
      "agree",
      "All nodes reach the same outcome, and none changes its mind.",
      agreement,
    ),
    {
      name: "keeps-commits",
      promise: "A crash never erases a transaction that only some nodes have committed.",
      monitor: noCommitForgotten,
      plans: PLANS.filter((plan) => !CRASHLESS_PLANS.includes(plan)),
    },
    createCheck("finishes", "Every node eventually learns the outcome.", everyOutcomeKnown),
  ],
};
