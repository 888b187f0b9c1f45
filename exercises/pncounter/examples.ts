import { planWalks, PROFILES, type Scenario, scriptedPlan, type Suite } from "@/engine/mod.ts";
import {
  randomReplicaCommands,
  rejectedOperations,
  replicaDemos,
  specMonitor,
  strongConvergence,
} from "@/engine/replicated/mod.ts";
import { exactDifference, EXPORTS, pncounter, spawn } from "./replica.ts";
import { WORLD } from "./world.ts";

const nodes = ["n1", "n2", "n3"];
const threeReplicaScenario: Scenario = { nodes, spawn, stepsMax: 60 };

const oneReplicaPlan = scriptedPlan(
  "one replica alone",
  threeReplicaScenario,
  `
  command n1 {"update":{"increment":5}}
  command n1 {"update":{"decrement":2}}
  command n1 {"update":{"decrement":4}}
  `,
);

const lateOldStatePlan = scriptedPlan(
  "what was counted down stays down",
  threeReplicaScenario,
  `
  command n1 {"update":{"increment":5},"to":["n2"]}
  deliver n1>n2
  command n1 {"update":{"decrement":3},"to":["n2"]}
  command n2 {"to":["n1"]}
  deliver n2>n1
  deliver n1>n2
  `,
);

const belowZeroPlan = scriptedPlan(
  "more leave than came",
  threeReplicaScenario,
  `
  command n1 {"update":{"decrement":1},"to":["n2"]}
  command n2 {"update":{"increment":1},"to":["n1"]}
  deliver n1>n2
  deliver n2>n1
  command n2 {"update":{"decrement":2},"to":["n1"]}
  deliver n2>n1
  `,
);

const invalidAmountsPlan = scriptedPlan(
  "strange amounts",
  threeReplicaScenario,
  `
  command n1 {"update":{"increment":5}}
  command n1 {"update":{"decrement":-3}}
  command n1 {"update":{"decrement":0.5}}
  command n1 {"update":{"increment":-3}}
  `,
);

/** Three replicas and random updates, on a network that loses and duplicates messages. */
const randomUpdatesScenario: Scenario = {
  ...threeReplicaScenario,
  faults: PROFILES.lossy,
  commands: (random) =>
    randomReplicaCommands(random, {
      nodes,
      count: 6,
      forMs: 60,
      draw: (random) =>
        random.chance(0.5)
          ? { increment: random.between(1, 5) }
          : { decrement: random.between(1, 5) },
    }),
};

const randomUpdatesPlan = planWalks("chance meetings", randomUpdatesScenario, 10);

/** The public checks: four scripts and some random runs. */
export const suite: Suite = {
  slug: "pncounter",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    {
      name: "counts-alone",
      promise: "A single replica counts up and down, starting at 0.",
      monitor: specMonitor(exactDifference),
      plans: [oneReplicaPlan],
    },
    {
      name: "counts-all",
      promise: "The value is the sum of all increments that have reached the replica, minus all " +
        "decrements, each counted once.",
      monitor: specMonitor(exactDifference),
      plans: [lateOldStatePlan, randomUpdatesPlan],
    },
    {
      name: "below-zero",
      promise: "The value can go below zero and come back.",
      monitor: specMonitor(exactDifference),
      plans: [belowZeroPlan],
    },
    {
      name: "converges",
      promise: "Replicas that have seen the same updates show the same value.",
      monitor: strongConvergence(pncounter),
      plans: [lateOldStatePlan, belowZeroPlan, randomUpdatesPlan],
    },
    {
      name: "refuses",
      promise:
        "An amount that is not a whole number from 0 to Number.MAX_SAFE_INTEGER is refused " +
        "with a RangeError and changes nothing.",
      monitor: rejectedOperations(pncounter),
      plans: [invalidAmountsPlan],
    },
  ],
  demos: replicaDemos(threeReplicaScenario, [{ increment: 5 }, { decrement: 2 }, { increment: 1 }]),
};
