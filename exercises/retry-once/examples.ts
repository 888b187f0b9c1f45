import {
  planCrashPoints,
  planWalks,
  PROFILES,
  type Scenario,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import {
  chargedOnce,
  CONFIRMED_WITHIN_MS,
  confirmedAfterCharge,
  correctBooks,
  createPayment,
  everyOrderCharged,
  everyOrderConfirmed,
  spawn,
} from "./payments.ts";
import { WORLD } from "./world.ts";

export const EXPORTS = { Shop: "class", Bank: "class" } as const;

const oneShopScenario: Scenario = { nodes: ["n1", "n2"], spawn, stepsMax: 200 };

/** Two shops with a few customers each. */
const manyOrdersScenario: Scenario = {
  nodes: ["n1", "n2", "n3"],
  spawn,
  stepsMax: 200,
  settleMs: CONFIRMED_WITHIN_MS,
  faults: { ...PROFILES.lossy, loss: 0.2, duplication: 0.1 },
  commands: (random) =>
    Array.from({ length: 5 }, (_, index) => ({
      atMs: random.between(0, 300),
      node: random.pick(["n2", "n3"]),
      command: createPayment(index + 1, 350),
    })),
};

const lostMessagesPlan = planWalks("messages get lost", manyOrdersScenario, 15);

const crashesPlan = planWalks(
  "messages get lost, and nodes crash",
  {
    ...manyOrdersScenario,
    faults: { ...PROFILES.crashes, powerFailure: 0, loss: 0.1, crashRate: 40 },
  },
  30,
);

const onePaymentPlan = createScriptedPlan("one payment", pay("A1"));

const lostRequestPlan = createScriptedPlan("the request gets lost", `${pay("A1")}\ndrop n2>n1?`);

const lostReplyPlan = createScriptedPlan(
  "the answer gets lost",
  `
  ${pay("A1")}
  deliver n2>n1?
  # @expect n1 apply
  drop n1>n2?
  `,
);

const longOutagePlan = createScriptedPlan(
  "requests get lost for minutes",
  `cut n2 > n1\n${pay("A1")}\nrun 12000ms\nwait 240000ms\nrun 200ms`,
);

/** Orders follow each other faster than the usual retries, until the first one's time is up. */
const steadyOrdersPlan = createScriptedPlan(
  "orders keep arriving after a loss",
  `${pay("A1")}\ndrop n2>n1?\n` +
    Array.from({ length: 38 }, (_, index) => `settle 80ms\n${pay(`A${index + 2}`)}`).join("\n"),
);

const similarNumbersPlan = createScriptedPlan(
  "orders have similar numbers",
  ["A1", "B1", "a1", "1", "01"].map(pay).join("\n"),
);

const crashPointsPlan = planCrashPoints("a crash at any point of a payment", {
  ...oneShopScenario,
  settleMs: CONFIRMED_WITHIN_MS,
  commands: () => [{ atMs: 0, node: "n2", command: createPayment(1, 350) }],
});

function pay(number: string): string {
  return `command n2 {"number":"${number}","cents":350}`;
}

function createScriptedPlan(name: string, lines: string) {
  return scriptedPlan(name, oneShopScenario, `${lines}\nsettle ${CONFIRMED_WITHIN_MS}ms`);
}

/** The public checks: scripts, crashes at every point, and some random runs. */
export const suite: Suite = {
  slug: "retry-once",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    {
      name: "charged",
      promise: "Every order is charged.",
      monitor: everyOrderCharged,
      plans: [onePaymentPlan, lostRequestPlan, lostMessagesPlan, longOutagePlan, steadyOrdersPlan],
    },
    {
      name: "charged-once",
      promise: "No order is charged twice.",
      monitor: chargedOnce,
      plans: [lostReplyPlan, lostMessagesPlan, crashPointsPlan],
    },
    {
      name: "paid-means-charged",
      promise: "A shop confirms a payment only after the bank has charged the order.",
      monitor: confirmedAfterCharge,
      plans: [onePaymentPlan, similarNumbersPlan, lostMessagesPlan, crashPointsPlan],
    },
    {
      name: "confirmed",
      promise: "Every customer gets a confirmation.",
      monitor: everyOrderConfirmed,
      plans: [onePaymentPlan, lostReplyPlan, lostMessagesPlan, crashPointsPlan],
    },
    {
      name: "survives-crashes",
      promise: "Every order is charged, even if nodes crash.",
      monitor: everyOrderCharged,
      plans: [crashPointsPlan, crashesPlan],
    },
    {
      name: "right-lines",
      promise:
        "The bank charges only orders that were placed, and never changes a line of its books.",
      monitor: correctBooks,
      plans: [onePaymentPlan, similarNumbersPlan, crashesPlan],
    },
  ],
  demos: [
    {
      about: "The request gets lost. The shop asks again, and the bank charges the order.",
      plan: createDemo("Lost request", "drop n2>n1?"),
    },
    {
      about: "The bank has charged the order, but its answer gets lost. The shop asks again, and " +
        "the bank recognizes the order.",
      plan: createDemo("Lost answer", "deliver n2>n1?\ndrop n1>n2?"),
    },
  ],
};

function createDemo(name: string, lines: string) {
  return scriptedPlan(name, oneShopScenario, `${pay("A1")}\n${lines}\nrun 500ms`);
}
