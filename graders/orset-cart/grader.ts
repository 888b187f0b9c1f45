// hidden: truthlab-hidden-7f3a
import { planWalks, type Random, scriptedPlan, type Suite, withPublicPlans } from "@/engine/mod.ts";
import {
  causeMonitor,
  crdtSuite,
  createAmountDrawer,
  createThreeReplicaScenario,
  GOSSIP_FAULTS,
  INVALID_AMOUNTS,
  otherCausesMonitor,
  planBlockEdges,
  planManyReplicas,
  randomReplicaCommands,
  type UpdateSource,
} from "@/engine/replicated/mod.ts";
import { suite as examples } from "@/exercises/orset-cart/examples.ts";
import {
  addsLostToRemoves,
  cart,
  type Change,
  exactContents,
  EXPORTS,
  removedAddsThatStay,
  type Sku,
  withoutRemovedAdds,
} from "@/exercises/orset-cart/replica.ts";
import { WORLD } from "@/exercises/orset-cart/world.ts";
import { PROBES } from "./probes.ts";

// ---- Scripts ----------------------------------------------------------------------------------

const STEPS_MAX = 100;
const threeReplicaScenario = createThreeReplicaScenario(cart, STEPS_MAX);

const oneCartPlan = scriptedPlan(
  "one cart alone",
  threeReplicaScenario,
  `
  command n1 {"update":{"remove":"milk"}}
  command n1 {"update":{"add":"milk","quantity":2}}
  command n1 {"update":{"add":"eggs","quantity":6}}
  command n1 {"update":{"add":"milk","quantity":1}}
  command n1 {"update":{"remove":"milk"}}
  command n1 {"update":{"remove":"milk"}}
  command n1 {"update":{"add":"milk","quantity":4}}
  command n1 {"update":{"remove":"tea"}}
  command n1 {"update":{"remove":"eggs"}}
  command n1 {"update":{"add":"eggs","quantity":3000000000}}
  command n1 {"update":{"add":"eggs","quantity":3000000000}}
  `,
);

/** Milk is added and removed, eggs are only added. All replicas must show just the eggs. */
const onlyEggsRemainPlan = scriptedPlan(
  "eggs are left",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":1},"to":["n2","n3"]}
  deliver n1>n2
  command n2 {"update":{"add":"eggs","quantity":1},"to":["n3"]}
  command n2 {"update":{"remove":"milk"},"to":["n1","n3"]}
  deliver n2>n1
  deliver n1>n3
  deliver n2>n3
  deliver n2>n3
  command n3 {"to":["n1"]}
  deliver n3>n1
  `,
);

/** A remove has seen only one of two adds of milk, so the milk stays. */
const unseenAddPlan = scriptedPlan(
  "the second tag stays",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":2},"to":["n2","n3"]}
  deliver n1>n3
  command n2 {"update":{"add":"milk","quantity":3},"to":["n3"]}
  command n3 {"update":{"remove":"milk"},"to":["n1","n2"]}
  deliver n2>n3
  deliver n3>n2
  # @expect n2 deliver {"message":{"knows":["c1","c4"]}}
  deliver n3>n1
  deliver n1>n2
  command n2 {"to":["n1"]}
  deliver n2>n1
  `,
);

/** Both carts contain milk. One removes it while the other adds more. */
const addWinsPlan = scriptedPlan(
  "one removes, the other adds",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":1},"to":["n2"]}
  deliver n1>n2
  command n1 {"update":{"remove":"milk"},"to":["n2","n3"]}
  command n2 {"update":{"add":"milk","quantity":2},"to":["n1","n3"]}
  deliver n1>n2
  deliver n2>n1
  deliver n2>n3
  deliver n1>n3
  `,
);

const concurrentAddsPlan = scriptedPlan(
  "the same article at three replicas",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":1},"to":["n2","n3"]}
  command n2 {"update":{"add":"milk","quantity":1},"to":["n1","n3"]}
  deliver n1>n2
  deliver n2>n1
  command n3 {"update":{"add":"milk","quantity":3},"to":["n1"]}
  deliver n1>n3
  deliver n2>n3
  deliver n3>n1
  command n1 {"update":{"add":"milk","quantity":1},"to":["n2"]}
  command n2 {"update":{"add":"milk","quantity":1},"to":["n1"]}
  deliver n1>n2
  deliver n2>n1
  `,
);

/** Removing an article that is not in the cart must not hide a later add. */
const removeAbsentArticlePlan = scriptedPlan(
  "removed before it was there",
  threeReplicaScenario,
  `
  command n2 {"update":{"remove":"milk"},"to":["n1"]}
  command n1 {"update":{"add":"milk","quantity":1},"to":["n2"]}
  deliver n1>n2
  deliver n2>n1
  command n2 {"to":["n3"]}
  deliver n2>n3
  `,
);

const addAfterRemovePlan = scriptedPlan(
  "put in again",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":1},"to":["n2"]}
  deliver n1>n2
  command n1 {"update":{"remove":"milk"},"to":["n2"]}
  command n1 {"update":{"add":"milk","quantity":1},"to":["n2"]}
  deliver n1>n2
  deliver n1>n2
  command n2 {"update":{"remove":"milk"},"to":["n1"]}
  deliver n2>n1
  command n1 {"update":{"add":"milk","quantity":5},"to":["n2"]}
  deliver n1>n2
  `,
);

/** n1 crashes after a remove. The tag of its next add must still be new. */
const crashAfterRemovePlan = scriptedPlan(
  "a crash between a remove and an add",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":1},"to":["n2"]}
  command n1 {"update":{"remove":"milk"},"to":["n2"]}
  deliver n1>n2 all
  crash n1
  restart n1
  command n1 {"update":{"add":"milk","quantity":2},"to":["n2"]}
  deliver n1>n2
  command n2 {"to":["n3"]}
  deliver n2>n3
  crash n2
  restart n2
  command n2 {"update":{"remove":"milk"},"to":["n1"]}
  deliver n2>n1
  crash n1
  restart n1
  command n1 {"update":{"add":"milk","quantity":3},"to":["n3"]}
  deliver n1>n3
  `,
);

/** A merge must not make n1 forget its removed add, or its next add gets the removed tag. */
const mergeAfterRemovePlan = scriptedPlan(
  "an empty state between a remove and an add",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":1}}
  command n1 {"update":{"remove":"milk"}}
  command n2 {"to":["n1"]}
  deliver n2>n1
  # @expect n1 deliver {"message":{"knows":[]}}
  command n1 {"update":{"add":"milk","quantity":2}}
  `,
);

/** Many articles are removed while an old message is still in flight. */
const lateMessagePlan = scriptedPlan(
  "an old state after many removes",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":1},"to":["n2","n3"]}
  command n1 {"update":{"remove":"milk"},"to":["n3"]}
  ${
    Array(12).fill(`
  command n1 {"update":{"add":"tea","quantity":1},"to":["n3"]}
  command n1 {"update":{"remove":"tea"},"to":["n3"]}`).join("")
  }
  command n1 {"to":["n3"]}
  deliver n1>n3 all
  deliver n1>n2
  command n2 {"to":["n3","n1"]}
  deliver n2>n3
  # @expect n3 deliver {"message":{"knows":["c1"]}}
  deliver n2>n1
  `,
);

/** More tombstones than a program may keep. n2 then sends its state from before the remove. */
const manyTombstonesPlan = scriptedPlan(
  "an old state after many adds were removed at once",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"tea","quantity":1,"times":130},"to":["n2"]}
  deliver n1>n2
  command n1 {"update":{"remove":"tea"},"to":["n3"]}
  deliver n1>n3
  command n2 {"to":["n1","n3"]}
  deliver n2>n1
  # @expect n1 deliver {"message":{"knows":["c1"]}}
  deliver n2>n3
  `,
);

/** n1 crashes after twelve adds. The tag of its next add must still be new. */
const crashAfterManyAddsPlan = scriptedPlan(
  "a crash after twelve adds",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"tea","quantity":1,"times":12},"to":["n2"]}
  deliver n1>n2
  crash n1
  restart n1
  command n1 {"update":{"add":"tea","quantity":1},"to":["n2"]}
  command n1 {"update":{"add":"milk","quantity":1},"to":["n2"]}
  deliver n1>n2 all
  `,
);

const blockEdgesPlan = planBlockEdges(threeReplicaScenario, [
  { add: "tea", quantity: 1 },
  { add: "milk", quantity: 2 },
]);

/** The largest valid quantity. */
const largestQuantityPlan = scriptedPlan(
  "the largest quantity",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"rice","quantity":${Number.MAX_SAFE_INTEGER}},"to":["n2"]}
  deliver n1>n2
  `,
);

/** The eleventh add of n1 must not share a tag with the first add of n11, nor its removal. */
const elevenAddsPlan = scriptedPlan(
  "eleven adds of n1, and one of n11",
  { ...threeReplicaScenario, nodes: ["n1", "n11", "n111", "n2"] },
  `
  ${Array(12).fill(`command n1 {"update":{"add":"tea","quantity":1}}`).join("\n  ")}
  command n11 {"update":{"add":"milk","quantity":1}}
  command n11 {"update":{"add":"eggs","quantity":2},"to":["n2"]}
  command n111 {"update":{"add":"rice","quantity":3},"to":["n2"]}
  command n1 {"to":["n2"]}
  deliver n11>n2
  deliver n111>n2
  deliver n1>n2
  command n2 {"to":["n1","n11"]}
  deliver n2>n1
  deliver n2>n11
  command n11 {"update":{"remove":"tea"},"to":["n1"]}
  command n1 {"update":{"remove":"milk"},"to":["n11"]}
  deliver n11>n1
  deliver n1>n11
  `,
);

/**
 * Every pair of concurrent changes to two articles. Before each pair, n1 and n2 have the same state,
 * so that the two changes are the only difference for a merge to find.
 */
const concurrentPairPlans = ["n1", "n2"].map((secondAuthor) => {
  const changeAt = (place: number, skus: readonly Sku[]): Change =>
    place < 2 ? { add: skus[place], quantity: 1 } : { remove: skus[place - 2] };
  const scriptPair = (pair: number): string => {
    const skus = [`milk${pair}`, `eggs${pair}`];
    return `
      ${scriptCommand("n1", changeAt(0, skus), "n2")}
      ${scriptCommand(secondAuthor, changeAt(1, skus), secondAuthor === "n1" ? "n2" : "n1")}
      deliver all
      ${scriptCommand("n1", changeAt(pair % 4, skus), "n2")}
      ${scriptCommand("n2", changeAt(Math.floor(pair / 4), skus), "n1")}
      deliver all
    `;
  };
  return scriptedPlan(
    `every pair of concurrent changes, to milk of n1 and eggs of ${secondAuthor}`,
    threeReplicaScenario,
    Array.from({ length: 16 }, (_, pair) => scriptPair(pair)).join(""),
  );
});

/** A program may combine the adds of a large cart, but a concurrent remove has seen only some. */
const largeCartPlan = scriptedPlan(
  "one removes, the other adds, after hundreds of adds",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"tea","quantity":1,"times":260},"to":["n2"]}
  deliver n1>n2
  command n2 {"update":{"remove":"tea"},"to":["n1"]}
  command n1 {"update":{"add":"tea","quantity":1}}
  deliver n2>n1
  `,
);

/** Quantities above 2^32. */
const largeQuantitiesPlan = scriptedPlan(
  "a large quantity travels",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"eggs","quantity":5000000000},"to":["n2"]}
  deliver n1>n2
  command n2 {"update":{"add":"eggs","quantity":1},"to":["n3"]}
  deliver n2>n3
  `,
);

const invalidQuantitiesPlan = scriptedPlan(
  "strange quantities",
  threeReplicaScenario,
  `
  command n1 {"update":{"add":"milk","quantity":0}}
  command n1 {"update":{"add":"milk","quantity":5},"to":["n2"]}
  ${
    ["-1", "0", "0.5", "1.5", '"NaN"', '"Infinity"', '"-Infinity"', "9007199254740992", "-2.5"]
      .map((quantity) => `command n1 {"update":{"add":"milk","quantity":${quantity}}}`).join("\n  ")
  }
  deliver n1>n2
  command n2 {"update":{"add":"milk","quantity":-5}}
  command n2 {"update":{"add":"eggs","quantity":0}}
  `,
);

// ---- Similar article names --------------------------------------------------------------------

/**
 * Names that a program might confuse with each other, with a separator, or with an object's key.
 */
const SIMILAR_SKUS: readonly Sku[] = [
  ...["__proto__", "constructor", "toString", "hasOwnProperty", "length", "size"],
  ...["", "1", 1, "01", 0, "0", "-1", -1, "1.0", "null", "undefined", "NaN", "true"],
  ...["a:b", "a", "b", "a/b", "a b", "a,b", "a|b", "a#1", "a@n1", "n1", "n1 1", "n1:1", "n2"],
  ...[
    "a-1",
    "a_1",
    "a.1",
    "*",
    '"a"',
    "'a'",
    "[1]",
    "{}",
    "\\",
    "\u0000",
    "ä",
    "a\u0308",
    "😀",
    "A",
    " a",
    "a ",
    "\t",
  ],
  // Prefixes that a program may use to distinguish numbers from strings.
  ...["#1", "$1", "@1", "~1", "1n", "i1", "i:1", "n:1", "s:1", "num:1", "int:1", "number:1"],
  ...["number1", "number-1", "number_1", "number/1", "number|1", "number#1", "number 1"],
  ...["1:number", "1|number", "1_number", "string:1", "text:1", "number", '"1"', "(1)"],
  // Large numbers, and long names that differ only at the end.
  ...[3_000_000_000, "3000000000", Number.MAX_SAFE_INTEGER, "2025", 2025, "1e3"],
  ...["x".repeat(200), "x".repeat(200) + "y"],
];

/** n1 adds an article of every name, n2 removes every other one, and n1 gets the result. */
const similarSkusPlan = scriptedPlan(
  "strange names",
  { ...threeReplicaScenario, stepsMax: 200 },
  [
    ...SIMILAR_SKUS.map((add, index) => scriptCommand("n1", { add, quantity: 1 + index % 3 })),
    `command n1 {"to":["n2"]}`,
    "deliver n1>n2",
    ...SIMILAR_SKUS.filter((_, index) => index % 2 === 0).map((remove) =>
      scriptCommand("n2", { remove })
    ),
    `command n2 {"to":["n1"]}`,
    "deliver n2>n1",
  ].join("\n"),
);

/**
 * Plans for keys that join an article with a replica's name or a tag's number, without a separator.
 * Article 11 of n1 then has the key of article 1 of n11, or of n1's eleventh add of article 1.
 */
const ambiguousKeyPlans = [[11, 1], ["11", "1"], ["1", ""], ["a1", "a"]].map(([long, short]) =>
  scriptedPlan(
    `articles ${JSON.stringify(long)} and ${JSON.stringify(short)} at n1 and n11`,
    { ...threeReplicaScenario, nodes: ["n1", "n11"] },
    `
    ${scriptCommand("n1", { add: long, quantity: 1 })}
    ${scriptCommand("n1", { add: short, quantity: 2, times: 12 })}
    ${scriptCommand("n11", { add: short, quantity: 100 })}
    ${scriptCommand("n11", { add: long, quantity: 1_000 })}
    ${scriptCommand("n11", { remove: long }, "n1")}
    deliver n11>n1
    ${scriptCommand("n1", { remove: short }, "n11")}
    deliver n1>n11
    `,
  )
);

function scriptCommand(node: string, update: Change, receiver?: string): string {
  return `command ${node} ${JSON.stringify({ update, to: receiver && [receiver] })}`;
}

/** Draws adds and removes of some articles. */
function createChangeDrawer(...skus: readonly Sku[]): (random: Random) => Change {
  return (random) => {
    const sku = random.pick(skus);
    return random.chance(0.4) ? { remove: sku } : { add: sku, quantity: random.between(1, 4) };
  };
}

const randomSimilarSkusPlan = planWalks("names that are alike", {
  ...threeReplicaScenario,
  faults: GOSSIP_FAULTS.lossy,
  commands: (random) =>
    randomReplicaCommands(random, {
      nodes: threeReplicaScenario.nodes,
      count: 10,
      forMs: 80,
      draw: createChangeDrawer("1", 1, "__proto__", "a:b", "a", "constructor"),
    }),
}, 10);

/** Over many updates, leads to hundreds of articles, of adds of one article, and of tombstones. */
function drawLargeChange(random: Random, index: number): Change {
  if (index % 7 === 0) return { add: "eggs", quantity: 1 };
  if (index % 7 === 1) return { add: `a${index}`, quantity: 2 };
  return random.chance(0.15) ? { remove: "milk" } : { add: "milk", quantity: 3 };
}

/** Draws changes of a few articles or of many. Numbers also occur as texts. */
const swarmChanges: UpdateSource<Change> = (context) => {
  const { random, values } = context;
  const drawQuantity = createAmountDrawer(context, WORLD.values.quantity);
  const numberShare = random.pick([0, 0, 0.5]);
  const removeShare = random.pick([0.2, 0.4, 0.5]);
  const drawSku = (): Sku => {
    if (!random.chance(numberShare)) return values.text(WORLD.values.name);
    const number = values.number(WORLD.values.number);
    return random.chance(0.3) ? String(number) : number;
  };
  const added: Sku[] = [];
  return () => {
    const isRemove = random.chance(removeShare);
    const isKnown = added.length > 0 && random.chance(isRemove ? 0.8 : 0.3);
    const sku = isKnown ? random.pick(added) : drawSku();
    if (isRemove) return { remove: sku };
    added.push(sku);
    const { amount, ...repetition } = drawQuantity();
    return { add: sku, quantity: amount, ...repetition };
  };
};

/** Replaces each article's name by two letters: aa, ab, ... */
function withPlainSkus(): (change: Change) => Change {
  const names = new Map<Sku, string>();
  const rename = (sku: Sku): string => {
    const letters = [Math.floor(names.size / 26), names.size % 26].map((each) => 97 + each);
    const name = names.get(sku) ?? String.fromCharCode(...letters);
    names.set(sku, name);
    return name;
  };
  return (change) =>
    "add" in change ? { ...change, add: rename(change.add) } : { remove: rename(change.remove) };
}

// ---- Checks -----------------------------------------------------------------------------------

const HIDDEN_SUITE = crdtSuite(cart, {
  slug: "orset-cart",
  exports: EXPORTS,
  world: WORLD,
  probes: PROBES,
  scoring: {
    basicWork: {
      "removes-what-was-seen": "eggs are left",
    },
    otherBasicWork: { "quantities-add-up": "the same article at three replicas" },
    safetyRules: [
      "holds-alone",
      "quantities-add-up",
      "keeps-adds",
      "removes-what-was-seen",
      "takes-it-again",
      "converges",
      "survives-restart",
      "names-apart",
      "merge-idempotent",
      "merge-commutative",
      "merge-associative",
      "merge-inflationary",
    ],
  },
  spec: exactContents,
  drawLarge: drawLargeChange,
  swarm: {
    work: 30_000,
    updates: swarmChanges,
    invalidate: (change, random) => ({
      add: "add" in change ? change.add : change.remove,
      quantity: random.pick([0, ...INVALID_AMOUNTS]),
    }),
  },
  plans: {
    scripts: [
      onlyEggsRemainPlan,
      unseenAddPlan,
      addWinsPlan,
      concurrentAddsPlan,
      removeAbsentArticlePlan,
      addAfterRemovePlan,
    ],
    longScripts: [
      lateMessagePlan,
      manyTombstonesPlan,
      crashAfterRemovePlan,
      crashAfterManyAddsPlan,
      largeQuantitiesPlan,
      largestQuantityPlan,
      elevenAddsPlan,
      ...concurrentPairPlans,
      largeCartPlan,
      mergeAfterRemovePlan,
      ...planManyReplicas(threeReplicaScenario, (place) => ({ add: "milk", quantity: 1 + place })),
    ],
    draw: createChangeDrawer("milk", "eggs"),
    stepsMax: STEPS_MAX,
    few: { commands: 9 },
    more: { "one article": { commands: 14, draw: createChangeDrawer("milk") } },
    many: { commands: 20, draw: createChangeDrawer("milk", "eggs", "tea") },
    crashes: { commands: 14 },
    byPriority: { commands: 7, draw: createChangeDrawer("milk") },
    everyOrder: {
      inWords: "two adds and a remove of one article, and gossip",
      updates: [{ add: "milk", quantity: 1 }, { add: "milk", quantity: 2 }, { remove: "milk" }],
    },
    everyCrash: {
      inWords: "an add, a remove and an add again",
      updates: [{ add: "milk", quantity: 1 }, { remove: "milk" }, { add: "milk", quantity: 2 }],
      isOneWay: true,
    },
  },
  // The results appear in this order, so the checks that help learners most come first.
  checks: ({ plans, rejects, converges, survivesRestart }) => [
    {
      name: "holds-alone",
      promise:
        "A single cart holds what was added and not removed. Removed articles can be added again.",
      plans: [oneCartPlan],
    },
    rejects(
      "A quantity that is not a whole number from 1 to Number.MAX_SAFE_INTEGER is refused " +
        "with a RangeError and changes nothing.",
      [invalidQuantitiesPlan],
    ),
    {
      name: "quantities-add-up",
      promise: "Quantities that were added at different replicas add up.",
      monitor: otherCausesMonitor(cart, exactContents, withoutRemovedAdds),
      plans: [concurrentAddsPlan, largeQuantitiesPlan, ...plans.all],
    },
    {
      name: "keeps-adds",
      promise: "A remove never takes away an add that it had not seen.",
      monitor: addsLostToRemoves,
      plans: plans.all,
    },
    {
      name: "removes-what-was-seen",
      promise: "An add that a remove had seen is gone for good.",
      monitor: removedAddsThatStay,
      plans: plans.all,
    },
    {
      name: "takes-it-again",
      promise: "A removed article can be added again.",
      monitor: addsLostToRemoves,
      plans: [addAfterRemovePlan],
    },
    converges("Replicas that have seen the same updates show the same contents."),
    survivesRestart(
      "A replica that restarts from its saved state has lost nothing, and its next add counts.",
      [crashAfterRemovePlan, crashAfterManyAddsPlan, blockEdgesPlan],
    ),
    {
      name: "names-apart",
      promise: "Articles with different names are different articles, whatever the names are.",
      monitor: causeMonitor(cart, exactContents, {
        evidence: 'With plain names such as "aa", the contents would be right.',
        remove: withPlainSkus,
      }),
      plans: [similarSkusPlan, ...ambiguousKeyPlans, randomSimilarSkusPlan, ...plans.swarms],
    },
  ],
});

export const suite: Suite = withPublicPlans(HIDDEN_SUITE, examples, ["names-apart"]);
