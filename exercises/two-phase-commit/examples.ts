import { planWalks, PROFILES, type Scenario, scriptedPlan, type Suite } from "@/engine/mod.ts";
import {
  agreement,
  createTransaction,
  DECIDED_WITHIN_MS,
  EVERYONE_CAN_PROMISE,
  everyoneCanCommit,
  everyOutcomeKnown,
  nothingAborted,
  spawnWithRefusals,
} from "./transactions.ts";
import { WORLD } from "./world.ts";

export const EXPORTS = { Coordinator: "class", Participant: "class" } as const;

const NODES = ["n1", "n2", "n3"];

/** Two of four transactions cannot be carried out by everyone. */
const fourTransactionsScenario: Scenario = {
  nodes: NODES,
  spawn: spawnWithRefusals({ t2: ["n3"], t4: ["n2"] }),
  stepsMax: 200,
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
  { ...fourTransactionsScenario, faults: { ...PROFILES.crashes, crashRate: 50, downMax: 2 } },
  40,
);

const allCanCommitPlan = createScriptedPlan("everyone can", spawnWithRefusals());
const oneCannotCommitPlan = createScriptedPlan("n3 cannot", spawnWithRefusals({ c1: ["n3"] }));

const VOTES_ARRIVE = "deliver n1>n2?\ndeliver n1>n3?\ndeliver n2>n1?\ndeliver n3>n1?";

/** Scripts that each test the rule of one stage. */
const faultPlans = [
  createScriptedPlan(
    "a question arrives twice",
    spawnWithRefusals(),
    "duplicate n1>n2?\ndeliver n1>n2 all?\ndeliver n2>n1 all?",
  ),
  createScriptedPlan("a question is lost", spawnWithRefusals(), "drop n1>n3?"),
  createScriptedPlan("an outcome is lost", spawnWithRefusals(), `${VOTES_ARRIVE}\ndrop n1>n3 all?`),
  createScriptedPlan(
    "a participant restarts after its yes",
    spawnWithRefusals({}, 50),
    `duplicate n1>n2?\n${VOTES_ARRIVE}\ncrash n2\nwait 60ms\nrestart n2\ndeliver n1>n2?`,
  ),
  createScriptedPlan(
    "the coordinator restarts before the votes arrive",
    spawnWithRefusals(),
    "drop n1>n2?\ndrop n1>n3?\ncrash n1\nrestart n1",
  ),
  createScriptedPlan(
    "the coordinator restarts after it decides",
    spawnWithRefusals(),
    `${VOTES_ARRIVE}\ndeliver n1>n2?\ndrop n1>n3 all?\ncrash n1\nrestart n1`,
  ),
];
const slowVotePlan = createScriptedPlan(
  "a vote is slow",
  spawnWithRefusals(),
  "pause n3\nrun 2000ms",
);

function createScriptedPlan(name: string, spawn: Scenario["spawn"], lines = "") {
  return scriptedPlan(
    name,
    { nodes: NODES, spawn, stepsMax: 200 },
    `command n1 null\n${lines}\nsettle ${DECIDED_WITHIN_MS}ms`,
  );
}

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
      plans: [allCanCommitPlan, oneCannotCommitPlan, ...faultPlans, lostMessagesPlan],
    },
    {
      name: "commits-if-possible",
      promise: "If everyone can commit and nothing goes wrong, the transaction commits.",
      monitor: nothingAborted,
      plans: [allCanCommitPlan, slowVotePlan],
    },
    {
      name: "agree",
      promise: "All nodes reach the same outcome.",
      monitor: agreement,
      plans: [oneCannotCommitPlan, ...faultPlans, lostMessagesPlan],
    },
    {
      name: "finishes",
      promise: "Every node eventually learns the outcome.",
      monitor: everyOutcomeKnown,
      plans: [allCanCommitPlan, oneCannotCommitPlan, ...faultPlans, lostMessagesPlan, crashesPlan],
    },
    {
      name: "survives-crashes",
      promise: "Nodes that crash reach the same outcome as the others.",
      monitor: agreement,
      plans: [crashesPlan],
    },
  ],
  demos: [
    {
      about: "n2 and n3 say that they can carry out the transaction, so n1 decides to commit.",
      plan: createDemo("Everyone can", spawnWithRefusals(), ""),
    },
    {
      about: "n3 cannot carry out the transaction. One no is enough: everyone aborts.",
      plan: createDemo("One cannot", spawnWithRefusals({ c1: ["n3"] }), ""),
    },
    {
      about:
        "n1 crashes right after its question. n2 and n3 have said yes, and have to wait until " +
        "it is back.",
      plan: createDemo(
        "Coordinator crashes",
        spawnWithRefusals(),
        "deliver n1>n2?\ndeliver n1>n3?\ncrash n1\nrun 300ms\nrestart n1",
      ),
    },
  ],
};

function createDemo(name: string, spawn: Scenario["spawn"], lines: string) {
  return scriptedPlan(
    name,
    { nodes: NODES, spawn, stepsMax: 200 },
    `command n1 null\n${lines}\nrun 400ms`,
  );
}
