import { planWalks, PROFILES, type Scenario, scriptedPlan, type Suite } from "@/engine/mod.ts";
import { ADDED_WITHIN_MS, everyLineAdded, noLinesLost, oldTokensRefused } from "./file_checks.ts";
import { largerTokens, LEASE_MS, oneHolder } from "./lease_checks.ts";
import { createLineCommand, expectAnswer, spawn } from "./workers.ts";
import { WORLD } from "./world.ts";

export const EXPORTS = { LockService: "class", Storage: "class" } as const;

/** Outlasts a generous lease, or the time that a lock service may wait whenever it starts. */
const OUTLAST_LEASE = `run ${3 * LEASE_MS + 100}ms`;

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
  {
    ...manyLinesScenario,
    faults: { ...PROFILES.crashes, powerFailure: 0, crashRate: 40, downMs: [20, 300] },
  },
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
  ${OUTLAST_LEASE}
  command n3 "tea"
  deliver n3>n1?
  deliver n1>n3?
  deliver n3>n2?
  pause n3
  ${OUTLAST_LEASE}
  command n4 "milk"
  run 200ms
  expect n4 reply within 500ms
  `,
);

const N3_GETS_LOCK = `${OUTLAST_LEASE}\ncommand n3 "tea"\ndeliver n3>n1?\ndeliver n1>n3?\n${
  expectAnswer("granted", "n3")
}`;
const N3_ADDS_LINE = `${N3_GETS_LOCK}\nexchange n2 n3\nexpect n3 reply within 500ms`;

const N3_RELEASES = `${N3_ADDS_LINE}\ndeliver n3>n1?`;
const N4_ASKS = `command n4 "milk"\ndeliver n4>n1?`;

/** n3 has just been sent a token, and n4 asks in the last millisecond of that lease. */
const N4_ASKS_TOO_SOON = `pause n3\nrun ${LEASE_MS - 1}ms\n${N4_ASKS}`;

/** n3's write is on its way when its lease ends, and n4 gets the lock. */
const N4_TAKES_OVER = `
  ${N3_GETS_LOCK}
  deliver n3>n2?
  pause n3
  ${OUTLAST_LEASE}
  resume n3
  deliver n2>n3?
  ${N4_ASKS}
  deliver n1>n4?`;
const N4_READS_FIRST = `${N4_TAKES_OVER}\ndeliver n4>n2?\n${expectAnswer("content", "n4")}`;

const holderPlans = [
  concurrentWorkersPlan,
  createScriptedPlan(
    "a grant is lost",
    `command n3 "tea"\ndeliver n3>n1?\ndrop n1>n3?\n${N4_ASKS}`,
  ),
  createScriptedPlan(
    "a release arrives twice",
    `${N3_ADDS_LINE}\nduplicate n3>n1?\ndeliver n3>n1?\n${N4_ASKS}
    command n3 "jam"\ndeliver n3>n1 all?`,
  ),
  createScriptedPlan(
    "the holder's old release arrives again",
    `${N3_ADDS_LINE}\nduplicate n3>n1?\ndeliver n3>n1?\ncommand n3 "jam"\ndeliver n3>n1#4?
    ${expectAnswer("granted", "n3")}\ndeliver n3>n1?\n${N4_ASKS}`,
  ),
];

const handoverPlan = createScriptedPlan("one worker after another", `${N3_RELEASES}\n${N4_ASKS}`);

/** Too many lines for a service that waits for released leases to expire. */
const backlogPlan = createScriptedPlan(
  "many lines at once",
  Array.from(
    { length: WORLD.commands.backlogMax },
    (_, index) => `command n${3 + index % 2} "line ${index + 1}"`,
  ).join("\n"),
);

const expiryPlans = [
  createScriptedPlan(
    "a release is lost",
    `${N3_ADDS_LINE}\ndrop n3>n1?\nrun 800ms\ncommand n4 "milk"`,
  ),
  createScriptedPlan(
    "the clock jumps back",
    `${N3_ADDS_LINE}\ndrop n3>n1?\nskew n1 -60000ms\n${N4_ASKS}`,
  ),
];

/** These end before the paused holder can write, which only fencing would make safe. */
const fullLeasePlans = [
  createUnsettledPlan("a lease is almost over", `${N3_GETS_LOCK}\n${N4_ASKS_TOO_SOON}`),
  createUnsettledPlan(
    "a second lease is almost over",
    `${N3_RELEASES}\nrun 500ms\ncommand n3 "jam"\ndeliver n3>n1?\n${N4_ASKS_TOO_SOON}`,
  ),
  createUnsettledPlan(
    "the clock jumps ahead",
    `${N3_GETS_LOCK}\nskew n1 +60000ms\n${N4_ASKS_TOO_SOON}`,
  ),
  createUnsettledPlan(
    "a request after a restart",
    `${N3_GETS_LOCK}\ncrash n1\nrestart n1\n${N4_ASKS}`,
  ),
  createUnsettledPlan(
    "a lease is almost over after a restart",
    `${N3_GETS_LOCK}\ncrash n1\nrestart n1\n${N4_ASKS_TOO_SOON}`,
  ),
  ...[1, 2].map((count) =>
    createUnsettledPlan(
      `a grant is repeated after a crash at call ${count}`,
      `${OUTLAST_LEASE}\ncommand n3 "tea"\ndeliver n3>n1, crash after ${count}\nrestart n1
      urge n3 > n1?\ndeliver n3>n1?\n${N4_ASKS_TOO_SOON}`,
    )
  ),
];

const lockCrashPlans = [
  createScriptedPlan(
    "the lock service restarts during a lease",
    `${N3_GETS_LOCK}\ncrash n1\nrestart n1\n${N4_ASKS}\nexchange n2 n3\ndrop n3>n1?`,
  ),
  createScriptedPlan(
    "the lock service restarts after a release",
    `${N3_RELEASES}\ncrash n1\nrestart n1\n${N4_ASKS}`,
  ),
  // The first restart is for programs that read the clock only when they start.
  ...["", ", crash after 2"].map((crash) =>
    createScriptedPlan(
      `a restart with the clock an hour back, ${crash === "" ? "after" : "during"} a grant`,
      `skew n1 +3600000ms\ncrash n1\nrestart n1\n${OUTLAST_LEASE}
      command n3 "tea"\ndeliver n3>n1${crash}\nrestart n1?\npause n3\nrun 100ms
      skew n1 -3600000ms\ncrash n1\nrestart n1\n${N4_ASKS}\n${OUTLAST_LEASE}`,
    )
  ),
  ...[1, 2].map((count) =>
    createScriptedPlan(
      `a crash after call ${count} of a grant`,
      `${N3_RELEASES}\ncommand n4 "milk"\ndeliver n4>n1, crash after ${count}\nrestart n1
      command n3 "jam"\ndeliver n3>n1?`,
    )
  ),
];

const storagePlans = [
  lateWorkerPlan,
  createScriptedPlan(
    "a late write between a read and its write",
    `${N4_READS_FIRST}\ndeliver n3>n2?\n${expectAnswer("refused", "n3")}`,
  ),
  createScriptedPlan(
    "a late write arrives twice",
    `${N4_READS_FIRST}\nduplicate n3>n2?\ndeliver n3>n2 all?`,
  ),
  createScriptedPlan(
    "a late read",
    `${N3_GETS_LOCK}\ndrop n3>n2?\npause n3\n${OUTLAST_LEASE}\n${N4_ASKS}\ndeliver n1>n4?\ndeliver n4>n2?
    resume n3\nurge n3 > n2?\nexchange n2 n3\n${expectAnswer("refused", "n3")}`,
  ),
  createScriptedPlan(
    "the storage restarts after a write",
    `${N3_ADDS_LINE}\ncrash n2\nrestart n2\ncommand n4 "milk"`,
  ),
  createScriptedPlan(
    "the storage restarts after a read",
    `${N4_READS_FIRST}\ncrash n2\nrestart n2\ndeliver n3>n2?\n${expectAnswer("refused", "n3")}`,
  ),
  ...[1, 2].flatMap((count) => [
    createScriptedPlan(
      `a crash after call ${count} of a write`,
      `${N3_GETS_LOCK}\ndeliver n3>n2?\ndeliver n2>n3?\ndeliver n3>n2, crash after ${count}?
      restart n2?\ncommand n4 "milk"`,
    ),
    createScriptedPlan(
      `a crash after call ${count} of a read`,
      `${N4_TAKES_OVER}\ndeliver n4>n2, crash after ${count}?\nrestart n2?\ndeliver n3>n2?`,
    ),
  ]),
];

const settledPlans = [
  ...holderPlans,
  ...expiryPlans,
  ...lockCrashPlans,
  ...storagePlans,
  lostMessagesPlan,
];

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
      plans: [noFaultsPlan, handoverPlan, ...settledPlans, backlogPlan],
    },
    {
      name: "one-holder",
      promise: "While a worker's lease lasts, no other worker gets the lock.",
      monitor: oneHolder,
      plans: [...fullLeasePlans, ...settledPlans],
    },
    {
      name: "larger-tokens",
      promise: "Each lease has a positive token, larger than those of all leases before it.",
      monitor: largerTokens,
      plans: [...holderPlans, ...expiryPlans, lostMessagesPlan],
    },
    // Before `fenced`, so that learners see the lost line first, and work out the cause.
    {
      name: "nothing-lost",
      promise: "The file contains only written lines, and no confirmed line disappears.",
      monitor: noLinesLost,
      plans: settledPlans,
    },
    {
      name: "fenced",
      promise: "A late worker cannot write once the storage has served its successor.",
      monitor: oldTokensRefused,
      plans: settledPlans,
    },
    {
      name: "survives-crashes",
      promise: "Tokens are positive and get larger, even if the lock service crashes.",
      monitor: largerTokens,
      plans: [...lockCrashPlans, crashesPlan],
    },
  ],
  demos: [
    {
      about: "n3 gets the lock, reads the file and writes it back. n4 gets it as soon as n3 has " +
        "released it.",
      plan: createUnsettledPlan("Two workers", `command n3 "tea"\ncommand n4 "milk"\nrun 400ms`),
    },
    {
      about:
        "n3 pauses after its read, and its lease ends. n4 gets the lock with a larger token. " +
        "When n3 wakes up and writes, the storage refuses that.",
      plan: createUnsettledPlan(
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

function createScriptedPlan(name: string, lines: string) {
  return createUnsettledPlan(name, `${lines}\nsettle ${ADDED_WITHIN_MS}ms`);
}

function createUnsettledPlan(name: string, lines: string) {
  return scriptedPlan(name, twoWorkersScenario, lines);
}
