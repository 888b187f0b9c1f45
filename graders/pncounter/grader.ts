// hidden: truthlab-hidden-7f3a
import { scriptedPlan, type Suite, withPublicPlans } from "@/engine/mod.ts";
import {
  causeMonitor,
  type CauseRemoval,
  crdtSuite,
  createAmountDrawer,
  createThreeReplicaScenario,
  drawAmount,
  INVALID_AMOUNTS,
  planAmbiguousIds,
  planBlockEdges,
  planManyReplicas,
  planManyUpdates,
} from "@/engine/replicated/mod.ts";
import { suite as examples } from "@/exercises/pncounter/examples.ts";
import {
  type CounterUpdate,
  exactDifference,
  EXPORTS,
  pncounter,
} from "@/exercises/pncounter/replica.ts";
import { WORLD } from "@/exercises/pncounter/world.ts";
import { PROBES } from "./probes.ts";

// ---- Scripts ----------------------------------------------------------------------------------

const threeReplicaScenario = createThreeReplicaScenario(pncounter);

const oneReplicaPlan = scriptedPlan(
  "one replica alone",
  threeReplicaScenario,
  `
  command n1 {"update":{"increment":1}}
  command n1 {"update":{"increment":9}}
  command n1 {"update":{"decrement":0}}
  command n1 {"update":{"decrement":3}}
  command n1 {"update":{"increment":0}}
  command n1 {"update":{"decrement":20}}
  command n1 {"update":{"increment":3000000000}}
  command n1 {"update":{"increment":3000000000}}
  command n1 {"update":{"decrement":9000000000}}
  `,
);

/** The largest valid amount, up and down. */
const largestAmountsPlan = scriptedPlan(
  "the largest amount",
  threeReplicaScenario,
  `
  command n2 {"update":{"increment":${Number.MAX_SAFE_INTEGER}},"to":["n1"]}
  deliver n2>n1
  command n3 {"update":{"decrement":${Number.MAX_SAFE_INTEGER}},"to":["n2"]}
  deliver n3>n2
  `,
);

/** Both sums reach their limit at one replica. Together they are far above the safe integers. */
const largestSumsPlans = [["increment", "decrement"], ["decrement", "increment"]].map((
  [first, second],
) =>
  scriptedPlan(
    `the largest sums, starting with ${first}s`,
    threeReplicaScenario,
    [Number.MAX_SAFE_INTEGER - 3, 1, 1, 1].flatMap((amount) =>
      [first, second].map((method) =>
        `command n1 {"update":{"${method}":${amount}},"to":["n2"]}\ndeliver n1>n2`
      )
    ).join("\n"),
  )
);

/** Numbers above 2^32, in both directions. */
const largeCountsPlan = scriptedPlan(
  "large counts travel",
  threeReplicaScenario,
  `
  command n1 {"update":{"increment":5000000001},"to":["n2"]}
  deliver n1>n2
  command n2 {"update":{"decrement":6000000000},"to":["n1","n3"]}
  deliver n2>n1
  deliver n2>n3
  `,
);

const upAndDownPlan = scriptedPlan(
  "five up and three down",
  threeReplicaScenario,
  `
  command n1 {"update":{"increment":5},"to":["n2"]}
  deliver n1>n2
  command n1 {"update":{"decrement":3},"to":[]}
  `,
);

/** An old state of n2 must not undo the decrement at n1. */
const lateOldStatePlan = scriptedPlan(
  "what was counted down stays down",
  threeReplicaScenario,
  `
  command n1 {"update":{"increment":5},"to":["n2"]}
  deliver n1>n2
  command n1 {"update":{"decrement":3},"to":["n2","n3"]}
  command n2 {"to":["n1","n3"]}
  deliver n2>n1
  # @expect n1 deliver {"message":{"knows":["c1"]}}
  deliver n1>n3
  deliver n2>n3
  deliver n1>n2
  `,
);

/**
 * -1, +1 and +1, merged in different groups. A program that never goes below zero gets different
 * sums.
 */
const belowZeroPlan = scriptedPlan(
  "minus one, plus one, plus one",
  threeReplicaScenario,
  `
  command n1 {"update":{"decrement":1},"to":["n2","n3"]}
  command n2 {"update":{"increment":1},"to":["n3","n1"]}
  command n3 {"update":{"increment":1},"to":["n1","n2"]}
  deliver n1>n2
  deliver n2>n3
  deliver n3>n1
  deliver n1>n3
  deliver n2>n1
  deliver n3>n2
  command n3 {"update":{"decrement":5},"to":["n1"]}
  deliver n3>n1
  # @expect n1 note {"data":-4}
  command n1 {"update":{"increment":2}}
  `,
);

const crashPlan = scriptedPlan(
  "a crash between two updates",
  threeReplicaScenario,
  `
  command n1 {"update":{"increment":3},"to":["n2"]}
  command n1 {"update":{"decrement":1},"to":["n2"]}
  deliver n1>n2 all
  crash n1
  restart n1
  command n1 {"update":{"decrement":2},"to":["n2","n3"]}
  deliver n1>n2
  deliver n1>n3
  command n2 {"to":["n1"]}
  deliver n2>n1
  command n1 {"update":{"increment":4},"to":["n3"]}
  deliver n1>n3
  `,
);

const blockEdgesPlan = planBlockEdges(threeReplicaScenario, [{ increment: 1 }, { increment: 5 }]);

const invalidAmountsPlan = scriptedPlan(
  "strange amounts",
  threeReplicaScenario,
  `
  command n1 {"update":{"decrement":-1}}
  command n1 {"update":{"increment":-1}}
  command n1 {"update":{"increment":5},"to":["n2"]}
  ${
    ["-3", "0.5", "2.5", '"NaN"', '"Infinity"', '"-Infinity"', "9007199254740992", "-0.5"]
      .flatMap((amount) => [`{"increment":${amount}}`, `{"decrement":${amount}}`])
      .map((update) => `command n1 {"update":${update}}`).join("\n  ")
  }
  deliver n1>n2
  command n2 {"update":{"decrement":-2}}
  crash n2
  restart n2
  command n2 {"update":{"decrement":-5}}
  `,
);

// ---- Checks -----------------------------------------------------------------------------------

/**
 * Replaces decrements with increments. If that makes a wrong value right, the value was wrong
 * because it went below zero.
 */
const withoutDecrements: CauseRemoval<CounterUpdate> = () => (update) =>
  "decrement" in update ? { increment: update.decrement, times: update.times } : update;

const HIDDEN_SUITE = crdtSuite(pncounter, {
  slug: "pncounter",
  exports: EXPORTS,
  world: WORLD,
  probes: PROBES,
  scoring: {
    basicWork: {
      "counts-all": "what was counted down stays down",
    },
    otherBasicWork: { "counts-all": "five up and three down" },
    safetyRules: [
      "counts-alone",
      "counts-all",
      "below-zero",
      "converges",
      "survives-restart",
      "merge-idempotent",
      "merge-commutative",
      "merge-associative",
      "merge-inflationary",
    ],
  },
  spec: exactDifference,
  swarm: {
    work: 20_000,
    updates: (context) => {
      const { random } = context;
      const drawIncrement = createAmountDrawer(context, WORLD.values.amount);
      const drawDecrement = createAmountDrawer(context, WORLD.values.amount);
      const incrementShare = random.pick([0.2, 0.5, 0.5, 0.8]);
      return () => {
        const isIncrement = random.chance(incrementShare);
        const { amount, ...repetition } = isIncrement ? drawIncrement() : drawDecrement();
        const update = isIncrement ? { increment: amount } : { decrement: amount };
        return { ...update, ...repetition };
      };
    },
    invalidate: (update, random) => {
      const amount = random.pick(INVALID_AMOUNTS);
      return "increment" in update ? { increment: amount } : { decrement: amount };
    },
  },
  plans: {
    scripts: [
      lateOldStatePlan,
      upAndDownPlan,
      belowZeroPlan,
      crashPlan,
      largeCountsPlan,
      ...planManyReplicas(
        threeReplicaScenario,
        (place) => place % 3 === 1 ? { decrement: 3 + place } : { increment: 9 + place },
      ),
    ],
    longScripts: [
      largestAmountsPlan,
      ...largestSumsPlans,
      planManyUpdates("hundreds of updates", threeReplicaScenario, [
        { increment: 2 },
        { decrement: 1 },
      ]),
      planAmbiguousIds("eleven updates of n1, and one of n11", threeReplicaScenario, [
        { increment: 1 },
        { decrement: 20 },
        { increment: 300 },
      ]),
    ],
    draw: (random) => {
      const amount = drawAmount(random);
      return random.chance(0.5) ? { increment: amount } : { decrement: amount };
    },
    everyOrder: {
      inWords: "three updates and gossip",
      updates: [{ increment: 1 }, { decrement: 10 }, { decrement: 100 }],
    },
    everyCrash: {
      inWords: "three updates in a ring",
      updates: [{ increment: 1 }, { decrement: 10 }, { decrement: 100 }],
    },
  },
  // The results appear in this order, so the checks that help learners most come first.
  checks: ({ plans, rejects, converges, survivesRestart }) => [
    {
      name: "counts-alone",
      promise: "A single replica counts up and down, starting at 0.",
      plans: [oneReplicaPlan],
    },
    rejects(
      "An amount that is not a whole number from 0 to Number.MAX_SAFE_INTEGER is refused " +
        "with a RangeError and changes nothing.",
      [invalidAmountsPlan],
    ),
    {
      name: "counts-all",
      promise: "The value is the sum of all increments that have reached the replica, minus all " +
        "decrements, each counted once.",
      plans: plans.all,
    },
    {
      name: "below-zero",
      promise: "The value can go below zero and come back.",
      monitor: causeMonitor(pncounter, exactDifference, {
        evidence: "With increments in place of decrements, the value would be right.",
        remove: withoutDecrements,
      }),
      plans: [belowZeroPlan],
    },
    converges("Replicas that have seen the same updates show the same value."),
    survivesRestart(
      "A replica that restarts from its saved state keeps every update and counts on.",
      [crashPlan, blockEdgesPlan],
    ),
  ],
});

export const suite: Suite = withPublicPlans(HIDDEN_SUITE, examples, ["below-zero"]);
