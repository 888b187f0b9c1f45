import { planWalks, PROFILES, type Scenario, scriptedPlan, type Suite } from "@/engine/mod.ts";
import {
  randomReplicaCommands,
  rejectedOperations,
  replicaDemos,
  specMonitor,
  strongConvergence,
} from "@/engine/replicated/mod.ts";
import { exactSum, EXPORTS, gcounter, spawn } from "./replica.ts";
import { WORLD } from "./world.ts";

const nodes = ["n1", "n2", "n3"];
const threeReplicaScenario: Scenario = { nodes, spawn, stepsMax: 60 };

const oneReplicaPlan = scriptedPlan(
  "one replica alone",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":2}}
  command n1 {"update":{"add":3}}
  `,
);

const firstMessagePlan = scriptedPlan(
  "two replicas that hear of each other",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":5},"to":["n2"]}
  command n2 {"update":{"add":2},"to":["n1"]}
  deliver n1>n2
  deliver n2>n1
  `,
);

const duplicatedStatePlan = scriptedPlan(
  "the same state arrives twice",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":5},"to":["n2"]}
  duplicate n1>n2
  deliver n1>n2
  command n2 {"update":{"add":1}}
  deliver n1>n2
  `,
);

const invalidAmountsPlan = scriptedPlan(
  "strange amounts",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":5}}
  command n1 {"update":{"add":-3}}
  command n1 {"update":{"add":0.5}}
  command n1 {"update":{"add":"NaN"}}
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
      draw: (random) => ({ add: random.between(1, 5) }),
    }),
};

const randomUpdatesPlan = planWalks("chance meetings", randomUpdatesScenario, 10);

/** The public checks: four scripts and some random runs. */
export const suite: Suite = {
  slug: "gcounter",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    {
      name: "counts-alone",
      promise: "A single replica counts its own increments, starting at 0.",
      monitor: specMonitor(exactSum),
      plans: [oneReplicaPlan],
    },
    {
      name: "counts-all",
      promise:
        "The value is the sum of all increments that have reached the replica, each counted once.",
      monitor: specMonitor(exactSum),
      plans: [firstMessagePlan, duplicatedStatePlan, randomUpdatesPlan],
    },
    {
      name: "converges",
      promise: "Replicas that have seen the same increments show the same value.",
      monitor: strongConvergence(gcounter),
      plans: [firstMessagePlan, randomUpdatesPlan],
    },
    {
      name: "refuses",
      promise:
        "An amount that is not a whole number from 0 to Number.MAX_SAFE_INTEGER is refused " +
        "with a RangeError and changes nothing.",
      monitor: rejectedOperations(gcounter),
      plans: [invalidAmountsPlan],
    },
  ],
  demos: replicaDemos(threeReplicaScenario, [{ add: 2 }, { add: 3 }, { add: 5 }]),
};
