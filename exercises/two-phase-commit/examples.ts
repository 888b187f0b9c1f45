import {
  planCrashPoints,
  planWalks,
  PROFILES,
  type Scenario,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import {
  ALL_CAN,
  FAULT_SCRIPTS,
  LATE_NO,
  LONGEST_OUTAGES,
  LOSSLESS_SCRIPTS,
  N3_CANNOT,
  STEADY_TRANSACTIONS,
  TWO_OPEN,
} from "./scripts.ts";
import {
  agreement,
  createTransaction,
  DECIDED_WITHIN_MS,
  EVERYONE_CAN_PROMISE,
  everyoneCanCommit,
  everyOutcomeKnown,
  nothingAborted,
  spawnWithRefusals,
  spawnWithReversals,
} from "./transactions.ts";
import { WORLD } from "./world.ts";

export const EXPORTS = { Coordinator: "class", Participant: "class" } as const;

/** Two of four transactions cannot be carried out by everyone. */
const fourTransactionsScenario: Scenario = {
  ...ALL_CAN,
  spawn: spawnWithRefusals({ t2: ["n3"], t4: ["n2"] }),
  settleMs: DECIDED_WITHIN_MS,
  faults: { ...PROFILES.lossy, loss: 0.15 },
  commands: (random) =>
    ["t1", "t2", "t3", "t4"].map((id) => ({
      atMs: random.between(0, 400),
      node: "n1",
      command: createTransaction(id),
    })),
};

const lostMessagesPlan = planWalks("messages get lost", fourTransactionsScenario, 20);
const crashesPlan = planWalks(
  "nodes crash",
  {
    ...fourTransactionsScenario,
    faults: { ...PROFILES.crashes, powerFailure: 0, crashRate: 50, downMax: 2 },
  },
  40,
);

const crashPointPlans = Object.entries({ "a commit": [], "an abort": ["n3"] }).map((
  [outcome, refuse],
) =>
  planCrashPoints(`a crash at any point of ${outcome}`, {
    ...ALL_CAN,
    spawn: spawnWithReversals(refuse),
    settleMs: DECIDED_WITHIN_MS,
    commands: () => [{ atMs: 0, node: "n1", command: createTransaction("c1") }],
  })
);

const commonPlans = [...LOSSLESS_SCRIPTS, ...FAULT_SCRIPTS, lostMessagesPlan];

/** The public checks: scripts and some random runs. */
export const suite: Suite = {
  slug: "two-phase-commit",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    {
      name: "everybody-can",
      promise: EVERYONE_CAN_PROMISE,
      monitor: everyoneCanCommit,
      plans: commonPlans,
    },
    {
      name: "commits-if-possible",
      promise: "If everyone can commit and nothing goes wrong, the transaction commits.",
      monitor: nothingAborted,
      plans: [...LOSSLESS_SCRIPTS, TWO_OPEN],
    },
    {
      name: "agree",
      promise: "All nodes reach the same outcome.",
      monitor: agreement,
      plans: [...commonPlans, LATE_NO],
    },
    {
      name: "finishes",
      promise: "Every node eventually learns the outcome.",
      monitor: everyOutcomeKnown,
      plans: [
        ...commonPlans,
        TWO_OPEN,
        STEADY_TRANSACTIONS,
        ...LONGEST_OUTAGES,
        ...crashPointPlans,
        crashesPlan,
      ],
    },
    {
      name: "survives-crashes",
      promise: "Nodes that crash reach the same outcome as the others.",
      monitor: agreement,
      plans: [...crashPointPlans, crashesPlan],
    },
  ],
  demos: [
    {
      about: "n2 and n3 say that they can carry out the transaction, so n1 decides to commit.",
      plan: createDemo("Everyone can", ALL_CAN, ""),
    },
    {
      about: "n3 cannot carry out the transaction. One no is enough: everyone aborts.",
      plan: createDemo("One cannot", N3_CANNOT, ""),
    },
    {
      about:
        "n1 crashes right after its question. n2 and n3 have said yes, and have to wait until " +
        "it is back.",
      plan: createDemo(
        "Coordinator crashes",
        ALL_CAN,
        "deliver n1>n2?\ndeliver n1>n3?\ncrash n1\nrun 300ms\nrestart n1",
      ),
    },
  ],
};

function createDemo(name: string, scenario: Scenario, lines: string) {
  return scriptedPlan(name, scenario, `command n1 null\n${lines}\nrun 400ms`);
}
