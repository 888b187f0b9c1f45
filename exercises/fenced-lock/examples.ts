import { planWalks, PROFILES, type Scenario, scriptedPlan, type Suite } from "@/engine/mod.ts";
import { ADDED_WITHIN_MS, everyLineAdded, noLinesLost, oldTokensRefused } from "./file_checks.ts";
import { largerTokens, oneHolder } from "./lease_checks.ts";
import { createLineCommand, expectAnswer, spawn } from "./workers.ts";
import { WORLD } from "./world.ts";

export const EXPORTS = { LockService: "class", Storage: "class" } as const;

const twoWorkersScenario: Scenario = { nodes: ["n1", "n2", "n3", "n4"], spawn, stepsMax: 300 };

/**
 * Two workers add five lines to a shared file. They often pause, and the network loses messages.
 */
const manyLinesScenario: Scenario = {
  ...twoWorkersScenario,
  settleMs: ADDED_WITHIN_MS,
  faults: { ...PROFILES.lossy, loss: 0.1, pauseRate: 30, pauseMs: [300, 2_000] },
  commands: (random) =>
    Array.from({ length: 5 }, (_, index) => ({
      atMs: random.between(0, 2_000),
      node: random.pick(["n3", "n4"]),
      command: createLineCommand(index + 1),
    })),
};

const lostMessagesPlan = planWalks("messages get lost, and nodes pause", manyLinesScenario, 20);

const crashesPlan = planWalks(
  "nodes crash",
  { ...manyLinesScenario, faults: { ...PROFILES.crashes, crashRate: 40, downMs: [20, 300] } },
  40,
);

const noFaultsPlan = createScriptedPlan("one worker", `command n3 "tea"`);
const concurrentWorkersPlan = createScriptedPlan(
  "two workers at once",
  `command n3 "tea"\ncommand n4 "milk"`,
);

/** n3 has read the file when it pauses. Its lease ends, and n4 gets the lock. */
const lateWorkerPlan = createScriptedPlan(
  "a worker that wakes up late",
  `
  command n3 "tea"
  deliver n3>n1?
  deliver n1>n3?
  deliver n3>n2?
  pause n3
  command n4 "milk"
  run 1300ms
  # @expect n4 reply
  `,
);

const N3_GETS_LOCK = `command n3 "tea"\ndeliver n3>n1?\ndeliver n1>n3?\n${
  expectAnswer("granted", "n3")
}`;
const N3_ADDS_LINE = `${N3_GETS_LOCK}\nexchange n2 n3\n# @expect n3 reply`;

/** n3's write is on its way when its lease ends, and n4 reads the file. */
const N4_READS_FIRST = `
  ${N3_GETS_LOCK}
  deliver n3>n2?
  pause n3
  run 1100ms
  resume n3
  deliver n2>n3?
  command n4 "milk"
  deliver n4>n1?
  deliver n1>n4?
  deliver n4>n2?
  ${expectAnswer("content", "n4")}`;

const lockRestartPlan = createScriptedPlan(
  "the lock service restarts during a lease",
  `${N3_GETS_LOCK}\ncrash n1\nrestart n1\ncommand n4 "milk"\ndeliver n4>n1?\nexchange n2 n3
  drop n3>n1?`,
);

/** Scripts that each test the rule of one stage. */
const faultPlans = [
  createScriptedPlan(
    "a release arrives twice",
    `${N3_ADDS_LINE}
    duplicate n3>n1?
    deliver n3>n1?
    command n4 "milk"
    deliver n4>n1?
    command n3 "jam"
    deliver n3>n1 all?`,
  ),
  createScriptedPlan(
    "a release is lost",
    `${N3_ADDS_LINE}\ndrop n3>n1?\nrun 800ms\ncommand n4 "milk"`,
  ),
  createScriptedPlan(
    "a late write between a read and its write",
    `${N4_READS_FIRST}\ndeliver n3>n2?\n${expectAnswer("refused", "n3")}`,
  ),
  lockRestartPlan,
  createScriptedPlan(
    "the storage restarts after a write",
    `${N3_ADDS_LINE}\ncrash n2\nrestart n2\ncommand n4 "milk"`,
  ),
  createScriptedPlan(
    "the storage restarts after a read",
    `${N4_READS_FIRST}\ncrash n2\nrestart n2\ndeliver n3>n2?\n${expectAnswer("refused", "n3")}`,
  ),
];

function createScriptedPlan(name: string, lines: string) {
  return scriptedPlan(name, twoWorkersScenario, `${lines}\nsettle ${ADDED_WITHIN_MS}ms`);
}

/** The public checks: scripts and some random runs. */
export const suite: Suite = {
  slug: "fenced-lock",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    {
      name: "added",
      promise: "Every worker eventually adds its lines.",
      monitor: everyLineAdded,
      plans: [noFaultsPlan, concurrentWorkersPlan, ...faultPlans, lostMessagesPlan],
    },
    {
      name: "one-holder",
      promise: "While a worker's lease lasts, no other worker gets the lock.",
      monitor: oneHolder,
      plans: [concurrentWorkersPlan, ...faultPlans, lostMessagesPlan],
    },
    {
      name: "larger-tokens",
      promise: "Each lease has a positive token, larger than those of all leases before it.",
      monitor: largerTokens,
      plans: [concurrentWorkersPlan, lostMessagesPlan],
    },
    {
      name: "fenced",
      promise: "The storage carries out no write after it has answered a larger token.",
      monitor: oldTokensRefused,
      plans: [lateWorkerPlan, ...faultPlans, lostMessagesPlan],
    },
    {
      name: "nothing-lost",
      promise: "The file contains only written lines, and no confirmed line disappears.",
      monitor: noLinesLost,
      plans: [concurrentWorkersPlan, lateWorkerPlan, ...faultPlans, lostMessagesPlan],
    },
    {
      name: "survives-crashes",
      promise: "Tokens are positive and get larger, even if the lock service crashes.",
      monitor: largerTokens,
      plans: [lockRestartPlan, crashesPlan],
    },
  ],
  demos: [
    {
      about: "n3 gets the lock, reads the file and writes it back. n4 gets it as soon as n3 has " +
        "released it.",
      plan: createDemo("Two workers", `command n3 "tea"\ncommand n4 "milk"\nrun 400ms`),
    },
    {
      about:
        "n3 pauses after its read, and its lease ends. n4 gets the lock with a larger token. " +
        "When n3 wakes up and writes, the storage refuses that.",
      plan: createDemo(
        "Late worker",
        `
        command n3 "tea"
        deliver n3>n1?
        deliver n1>n3?
        deliver n3>n2?
        pause n3
        run 1000ms
        command n4 "milk"
        run 60ms
        resume n3
        run 400ms
        `,
      ),
    },
  ],
};

function createDemo(name: string, lines: string) {
  return scriptedPlan(name, twoWorkersScenario, lines);
}
