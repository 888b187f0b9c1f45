import { planWalks, PROFILES, type Scenario, scriptedPlan, type Suite } from "@/engine/mod.ts";
import {
  causeMonitor,
  GOSSIP_FAULTS,
  lawChecks,
  otherCausesMonitor,
  randomReplicaCommands,
  rejectedOperations,
  replicaDemos,
  specMonitor,
  strongConvergence,
} from "@/engine/replicated/mod.ts";
import {
  addsLostToRemoves,
  cart,
  exactContents,
  EXPORTS,
  removedAddsThatStay,
  spawn,
  withoutRemovedAdds,
} from "./replica.ts";
import { WORLD } from "./world.ts";

const nodes = ["n1", "n2", "n3"];
const threeReplicaScenario: Scenario = { nodes, spawn, stepsMax: 60 };

const oneCartPlan = scriptedPlan(
  "one cart alone",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":2}}
  command n1 {"update":{"add":"milk","quantity":1}}
  command n1 {"update":{"add":"eggs","quantity":6}}
  command n1 {"update":{"remove":"milk"}}
  command n1 {"update":{"add":"milk","quantity":1}}
  `,
);

const similarNamesPlan = scriptedPlan(
  "similar names",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":1,"quantity":1}}
  command n1 {"update":{"add":"1","quantity":2}}
  command n1 {"update":{"add":"__proto__","quantity":3}}
  command n1 {"update":{"add":" Tea: green","quantity":4}}
  command n1 {"update":{"add":"","quantity":5}}
  command n1 {"update":{"add":0,"quantity":6},"to":["n2"]}
  deliver n1>n2
  command n1 {"update":{"remove":1}}
  `,
);

/** Without a separator, the eleventh tag of n1 is the first one of n11. */
const similarIdsPlan = scriptedPlan(
  "adds at n1 and n11",
  { ...threeReplicaScenario, nodes: ["n1", "n11"] },
  `
  command n1 {"update":{"add":"tea","quantity":1,"times":12}}
  command n11 {"update":{"add":"milk","quantity":2},"to":["n1"]}
  deliver n11>n1
  `,
);

const roundTripPlan = scriptedPlan(
  "an add comes back",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":1},"to":["n2"]}
  deliver n1>n2
  command n2 {"update":{"add":"milk","quantity":2},"to":["n1","n3"]}
  command n1 {"update":{"add":"milk","quantity":4}}
  deliver n2>n1
  deliver n2>n3
  command n1 {"update":{"add":"milk","quantity":8}}
  command n1 {"update":{"remove":"milk"}}
  `,
);

/** n2 hears of the first add twice, the second time in an outdated state. */
const oldNewsPlan = scriptedPlan(
  "old news",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":1},"to":["n3"]}
  command n1 {"update":{"add":"milk","quantity":2},"to":["n2"]}
  deliver n1>n2
  deliver n1>n3
  command n3 {"to":["n2"]}
  deliver n3>n2
  `,
);

/** Both carts contain milk. One replica removes it while the other adds more. */
const addWinsPlan = scriptedPlan(
  "one removes, the other adds",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":1},"to":["n2"]}
  deliver n1>n2
  command n1 {"update":{"remove":"milk"},"to":["n2"]}
  command n2 {"update":{"add":"milk","quantity":2},"to":["n1"]}
  deliver n1>n2
  deliver n2>n1
  `,
);

const concurrentAddsPlan = scriptedPlan(
  "one and one are two",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":1},"to":["n2"]}
  command n2 {"update":{"add":"milk","quantity":1},"to":["n1"]}
  deliver n1>n2
  deliver n2>n1
  `,
);

/** Milk and eggs are added, and the milk is removed: only the eggs are left. */
const onlyEggsRemainPlan = scriptedPlan(
  "eggs are left",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":1},"to":["n2","n3"]}
  deliver n1>n2
  command n2 {"update":{"add":"eggs","quantity":6}}
  command n2 {"update":{"remove":"milk"},"to":["n1","n3"]}
  deliver n2>n1
  deliver n2>n3
  deliver n1>n3
  `,
);

const twoRemovesPlan = scriptedPlan(
  "two removes",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":1}}
  command n1 {"update":{"add":"eggs","quantity":6},"to":["n2"]}
  deliver n1>n2
  command n2 {"update":{"remove":"milk"}}
  command n2 {"update":{"remove":"eggs"}}
  command n2 {"update":{"remove":"milk"},"to":["n1"]}
  deliver n2>n1
  `,
);

/** Each remove has seen the first add, and one that the other has not. Neither has seen the last. */
const concurrentRemovesPlan = scriptedPlan(
  "both remove",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":1},"to":["n2"]}
  deliver n1>n2
  command n1 {"update":{"add":"milk","quantity":2}}
  command n2 {"update":{"add":"milk","quantity":4}}
  command n1 {"update":{"remove":"milk"}}
  command n2 {"update":{"remove":"milk"},"to":["n1"]}
  command n1 {"update":{"add":"milk","quantity":8}}
  deliver n2>n1
  `,
);

const invalidQuantitiesPlan = scriptedPlan(
  "strange quantities",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":1}}
  command n1 {"update":{"add":"milk","quantity":0}}
  command n1 {"update":{"add":"milk","quantity":-1}}
  command n1 {"update":{"add":"milk","quantity":0.5}}
  command n1 {"update":{"add":"milk","quantity":${Number.MAX_SAFE_INTEGER + 1}}}
  `,
);

/** A counter that starts over gives the second add the tag of the removed one. */
const restartPlan = scriptedPlan(
  "an add after a restart",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":1}}
  command n1 {"update":{"remove":"milk"}}
  crash n1
  restart n1
  command n1 {"update":{"add":"milk","quantity":2},"to":["n2"]}
  deliver n1>n2
  `,
);

/** The saved state has tags with two digits, and ends with one of another replica. */
const lateRestartPlan = scriptedPlan(
  "a restart after many adds",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"tea","quantity":1,"times":12}}
  command n2 {"update":{"add":"eggs","quantity":6},"to":["n1"]}
  deliver n2>n1
  crash n1
  restart n1
  command n1 {"update":{"add":"milk","quantity":2,"times":2}}
  `,
);

/** Three replicas and random updates, on a network that loses and duplicates messages. */
const randomChangesScenario: Scenario = {
  ...threeReplicaScenario,
  faults: PROFILES.lossy,
  commands: (random) =>
    randomReplicaCommands(random, {
      nodes,
      count: 7,
      forMs: 60,
      draw: (random) => {
        const sku = random.pick(["milk", "eggs"]);
        return random.chance(0.4) ? { remove: sku } : { add: sku, quantity: random.between(1, 3) };
      },
    }),
};

const randomChangesPlan = planWalks("chance meetings", randomChangesScenario, 15);
const crashesPlan = planWalks(
  "chance meetings and crashes",
  { ...randomChangesScenario, faults: GOSSIP_FAULTS.crashes },
  15,
);

/** The public checks: scripts and some random runs. */
export const suite: Suite = {
  slug: "orset-cart",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    {
      name: "holds-alone",
      promise:
        "A single cart holds what was added and not removed. Removed articles can be added again.",
      monitor: specMonitor(exactContents),
      plans: [oneCartPlan],
    },
    {
      name: "keeps-adds",
      promise: "A remove never takes away an add that it had not seen.",
      monitor: addsLostToRemoves,
      plans: [addWinsPlan, concurrentRemovesPlan, randomChangesPlan],
    },
    {
      name: "quantities-add-up",
      promise: "Quantities that were added at different replicas add up.",
      monitor: otherCausesMonitor(cart, exactContents, withoutRemovedAdds),
      plans: [concurrentAddsPlan, roundTripPlan, oldNewsPlan, similarIdsPlan, randomChangesPlan],
    },
    {
      name: "names-apart",
      promise: "Articles with different names are different articles, whatever the names are.",
      monitor: specMonitor(exactContents),
      plans: [similarNamesPlan],
    },
    {
      name: "removes-what-was-seen",
      promise: "An add that a remove had seen is gone for good.",
      monitor: removedAddsThatStay,
      plans: [
        roundTripPlan,
        onlyEggsRemainPlan,
        twoRemovesPlan,
        concurrentRemovesPlan,
        randomChangesPlan,
      ],
    },
    {
      name: "converges",
      promise: "Replicas that have seen the same updates show the same contents.",
      monitor: strongConvergence(cart),
      plans: [addWinsPlan, onlyEggsRemainPlan, randomChangesPlan],
    },
    {
      name: "survives-restart",
      promise:
        "A replica that restarts from its saved state has lost nothing, and its next add counts.",
      monitor: causeMonitor(cart, exactContents, {
        evidence: "Without crashes, the value would be right.",
      }),
      plans: [restartPlan, lateRestartPlan, crashesPlan],
    },
    {
      name: "refuses",
      promise:
        "A quantity that is not a whole number from 1 to Number.MAX_SAFE_INTEGER is refused " +
        "with a RangeError and changes nothing.",
      monitor: rejectedOperations(cart),
      plans: [invalidQuantitiesPlan],
    },
    // The laws of merging stay hidden: `converges` shows their mistakes in a simpler way.
    ...lawChecks(cart, [roundTripPlan, onlyEggsRemainPlan]).filter(({ name }) =>
      !name.startsWith("merge-")
    ),
  ],
  demos: replicaDemos(threeReplicaScenario, [
    { add: "milk", quantity: 1 },
    { add: "eggs", quantity: 6 },
    { remove: "eggs" },
  ]),
};
