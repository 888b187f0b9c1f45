// hidden: truthlab-hidden-7f3a
import {
  type Moment,
  type Monitor,
  type Observation,
  scriptedPlan,
  type Violation,
} from "@/engine/mod.ts";
import {
  CausalHistory,
  crdtSuite,
  createAmountDrawer,
  createThreeReplicaScenario,
  drawAmount,
  INVALID_AMOUNTS,
  type ObservedRead,
  planAmbiguousIds,
  planBlockEdges,
  planManyReplicas,
  planManyUpdates,
  violationAbout,
} from "@/engine/replicated/mod.ts";
import { exactSum, EXPORTS, gcounter, type Increment } from "@/exercises/gcounter/replica.ts";
import { WORLD } from "@/exercises/gcounter/world.ts";
import { PROBES } from "./probes.ts";

// ---- Scripts ----------------------------------------------------------------------------------

const threeReplicaScenario = createThreeReplicaScenario(gcounter);

const oneReplicaPlan = scriptedPlan(
  "one replica alone",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":1}}
  command n1 {"update":{"add":1}}
  command n1 {"update":{"add":0}}
  command n1 {"update":{"add":9}}
  command n1 {"update":{"add":1000000}}
  command n1 {"update":{"add":3000000001}}
  command n1 {"update":{"add":3000000000}}
  command n1 {"update":{"add":4503599627370496}}
  `,
);

/** The largest valid amount. */
const largestAmountPlan = scriptedPlan(
  "the largest amount",
  threeReplicaScenario,
  `
  command n2 {"update":{"add":${Number.MAX_SAFE_INTEGER}},"to":["n1"]}
  deliver n2>n1
  `,
);

/** The sum reaches its limit, at one replica or at two. After that, 0 is still a valid amount. */
const largestSumPlans = [
  [1, Number.MAX_SAFE_INTEGER - 1, 0],
  [Number.MAX_SAFE_INTEGER - 2, 1, 1, 0],
].flatMap((amounts) =>
  [["n1"], ["n1", "n2"]].map((nodes) =>
    scriptedPlan(
      `the largest sum, starting with ${amounts[0]}, at ${nodes.join(" and ")}`,
      threeReplicaScenario,
      amounts.map((amount, index) => {
        const node = nodes[index % nodes.length];
        const peer = node === "n1" ? "n2" : "n1";
        return `command ${node} {"update":{"add":${amount}},"to":["${peer}"]}
          deliver ${node}>${peer}`;
      }).join("\n") + "\ncrash n1\nrestart n1",
    )
  )
);

/** Numbers above 2^32, in a single count and in the sum. */
const largeCountsPlan = scriptedPlan(
  "large counts travel",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":3000000001}}
  command n1 {"update":{"add":3000000000},"to":["n2"]}
  deliver n1>n2
  command n2 {"update":{"add":5000000000},"to":["n3","n1"]}
  deliver n2>n3
  deliver n2>n1
  `,
);

/** [5,0,0], [0,3,0] and [0,0,2] must merge to [5,3,2]. */
const mergedSumPlan = scriptedPlan(
  "five, three and two",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":5},"to":["n2"]}
  command n2 {"update":{"add":3},"to":["n3"]}
  command n3 {"update":{"add":2},"to":["n1","n2"]}
  deliver n1>n2
  deliver n2>n3
  deliver n3>n1
  command n2 {"to":["n1","n3"]}
  deliver n2>n1
  command n1 {"to":["n2","n3"]}
  deliver n1>n2
  deliver n1>n3
  deliver n3>n2
  `,
);

const oneMergePlan = scriptedPlan(
  "five and three",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":5},"to":["n2"]}
  command n2 {"update":{"add":3},"to":[]}
  deliver n1>n2
  `,
);

const crashPlan = scriptedPlan(
  "a crash between two increments",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":3},"to":["n2"]}
  deliver n1>n2
  crash n1
  restart n1
  command n1 {"update":{"add":2},"to":["n2","n3"]}
  deliver n1>n2
  deliver n1>n3
  command n2 {"to":["n1"]}
  deliver n2>n1
  `,
);

const lateOldStatePlan = scriptedPlan(
  "an old state arrives last",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":4},"to":["n2"]}
  command n1 {"update":{"add":6},"to":["n3"]}
  deliver n1>n3
  command n3 {"update":{"add":1},"to":["n2"]}
  deliver n3>n2
  # @expect n2 note {"data":11}
  deliver n1>n2
  # @expect n2 deliver {"message":{"knows":["c1"]}}
  command n2 {"to":["n1","n3"]}
  deliver n2>n1
  deliver n2>n3
  `,
);

/** As text, the name and count of n1 occur inside those of n11. */
const containedStatePlan = scriptedPlan(
  "one click at n1, and ten at n11",
  { ...threeReplicaScenario, nodes: ["n1", "n11"] },
  `
  command n11 {"update":{"add":10}}
  command n1 {"update":{"add":1},"to":["n11"]}
  deliver n1>n11
  `,
);

const blockEdgesPlan = planBlockEdges(threeReplicaScenario, [{ add: 1 }, { add: 5 }]);

const invalidAmountsPlan = scriptedPlan(
  "strange amounts",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":-1}}
  command n1 {"update":{"add":5},"to":["n2"]}
  ${
    ["-3", "0.5", "2.5", '"NaN"', '"Infinity"', '"-Infinity"', "9007199254740992", "-0.5", "1e300"]
      .map((add) => `command n1 {"update":{"add":${add}}}`).join("\n  ")
  }
  deliver n1>n2
  command n2 {"update":{"add":-2}}
  crash n2
  restart n2
  command n2 {"update":{"add":-5}}
  `,
);

// ---- Checks -----------------------------------------------------------------------------------

/** Checks that a replica never shows a smaller value than before. */
class MonotonicValue implements Monitor {
  readonly causalHistory = new CausalHistory<Increment>();
  readonly latestReads = new Map<string, ObservedRead>();

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const read = this.causalHistory.follow(moment, observation);
    if (read === undefined) return;
    const previousRead = this.latestReads.get(read.node);
    this.latestReads.set(read.node, read);
    if (previousRead === undefined) return;
    // Other checks report values that are not numbers.
    if (!((read.value as number) < (previousRead.value as number))) return;
    // A crash inside a handler may lose an update that was shown but not saved.
    if (previousRead.knows.some((id) => !read.knows.includes(id))) return;
    const whenText = previousRead.step === 0 ? "at first" : `at step ${previousRead.step}`;
    const message = `${read.node} shows ${previousRead.value} ${whenText}, but only ` +
      `${gcounter.show(read.value)} at step ${read.step}.`;
    return violationAbout(message, [previousRead, read]);
  }

  hasJudged(): boolean {
    return this.latestReads.size > 0 && this.causalHistory.updates.size > 0;
  }
}

export const suite = crdtSuite(gcounter, {
  slug: "gcounter",
  exports: EXPORTS,
  world: WORLD,
  probes: PROBES,
  scoring: {
    basicWork: {
      "counts-all": "five, three and two",
    },
    otherBasicWork: { "counts-all": "five and three" },
    safetyRules: [
      "counts-alone",
      "counts-all",
      "converges",
      "monotone",
      "survives-restart",
      "merge-idempotent",
      "merge-commutative",
      "merge-associative",
      "merge-inflationary",
    ],
  },
  spec: exactSum,
  swarm: {
    work: 20_000,
    updates: (context) => {
      const draw = createAmountDrawer(context, WORLD.values.amount);
      return () => {
        const { amount, ...repetition } = draw();
        return { add: amount, ...repetition };
      };
    },
    invalidate: (_, random) => ({ add: random.pick(INVALID_AMOUNTS) }),
  },
  plans: {
    scripts: [
      mergedSumPlan,
      oneMergePlan,
      crashPlan,
      lateOldStatePlan,
      largeCountsPlan,
      containedStatePlan,
      ...planManyReplicas(threeReplicaScenario, (place) => ({ add: 3 + place })),
    ],
    longScripts: [
      largestAmountPlan,
      ...largestSumPlans,
      planManyUpdates("hundreds of increments", threeReplicaScenario, [{ add: 2 }, { add: 1 }]),
      planAmbiguousIds("eleven increments of n1, and one of n11", threeReplicaScenario, [
        { add: 1 },
        { add: 20 },
        { add: 300 },
      ]),
    ],
    draw: (random) => ({ add: drawAmount(random) }),
    everyOrder: {
      inWords: "three increments and gossip",
      updates: [{ add: 1 }, { add: 10 }, { add: 100 }],
    },
    everyCrash: {
      inWords: "three increments in a ring",
      updates: [{ add: 1 }, { add: 10 }, { add: 100 }],
    },
  },
  // The results appear in this order, so the checks that help learners most come first.
  checks: ({ plans, rejects, converges, survivesRestart }) => [
    {
      name: "counts-alone",
      promise: "A single replica counts its own increments, starting at 0.",
      plans: [oneReplicaPlan],
    },
    rejects(
      "An amount that is not a whole number from 0 to Number.MAX_SAFE_INTEGER is refused " +
        "with a RangeError and changes nothing.",
      [invalidAmountsPlan],
    ),
    {
      name: "counts-all",
      promise:
        "The value is the sum of all increments that have reached the replica, each counted once.",
      plans: plans.all,
    },
    converges("Replicas that have seen the same increments show the same value."),
    {
      name: "monotone",
      promise: "The value of a replica never goes down.",
      monitor: () => new MonotonicValue(),
      plans: [...plans.sampled, ...plans.swarms],
    },
    survivesRestart(
      "A replica that restarts from its saved state keeps every increment and counts on.",
      [crashPlan, blockEdgesPlan],
    ),
  ],
});
