// hidden: truthlab-hidden-7f3a
import {
  ADVERSARIAL_NODE_IDS,
  type Plan,
  type Random,
  scriptedPlan,
  type Suite,
  withPublicPlans,
} from "@/engine/mod.ts";
import {
  causeMonitor,
  type CauseRemoval,
  crdtSuite,
  createThreeReplicaScenario,
  drawRepetition,
  planBlockEdges,
  type UpdateSource,
} from "@/engine/replicated/mod.ts";
import { suite as examples } from "@/exercises/lww-register/examples.ts";
import {
  correctWinner,
  EXPORTS,
  laterTimestampWins,
  register,
  type Write,
} from "@/exercises/lww-register/replica.ts";
import { WORLD } from "@/exercises/lww-register/world.ts";
import { newestWinsAmongKeptTexts, textsKept } from "./changed_texts.ts";
import { PROBES } from "./probes.ts";

// ---- Scripts ----------------------------------------------------------------------------------

const threeReplicaScenario = createThreeReplicaScenario(register);

const stuckClockPlan = scriptedPlan(
  "a clock that stands still and goes back",
  threeReplicaScenario,
  `
  command n1 {"update":{"set":"one","now":100}}
  command n1 {"update":{"set":"two","now":100}}
  command n1 {"update":{"set":null,"now":100}}
  command n1 {"update":{"set":"three","now":90}}
  command n1 {"update":{"set":"","now":90}}
  command n1 {"update":{"set":"four","now":1763900000000}}
  command n1 {"update":{"set":null,"now":1}}
  command n1 {"update":{"set":"four","now":1}}
  `,
);

/**
 * n2 reads a value with a timestamp from the future, and replaces it. n3 receives both writes
 * later.
 */
const fastClockPlan = scriptedPlan(
  "a clock that is an hour fast",
  threeReplicaScenario,
  `
  command n1 {"update":{"set":"Plan","now":3600100},"to":["n2","n3"]}
  deliver n1>n2
  # @expect n2 note {"data":"Plan"}
  command n2 {"update":{"set":"Plan B","now":100},"to":["n1","n3"]}
  deliver n2>n1
  command n1 {"update":{"set":"Plan C","now":101},"to":["n2","n3"]}
  deliver n1>n2
  deliver n2>n3
  deliver n1>n3
  deliver n1>n3
  `,
);

/** Within the same millisecond, n1 replaces a write of n2, and n3 replaces that of n1. */
const sameMillisecondPlan = scriptedPlan(
  "read and overwritten within one tick",
  threeReplicaScenario,
  `
  command n2 {"update":{"set":"first","now":100},"to":["n1","n3"]}
  deliver n2>n1
  command n1 {"update":{"set":"second","now":100},"to":["n2","n3"]}
  deliver n1>n2
  deliver n1>n3
  # @expect n3 note {"data":"second"}
  command n3 {"update":{"set":"third","now":100},"to":["n2"]}
  deliver n2>n3
  command n3 {"to":["n1","n2"]}
  deliver n3>n1
  deliver n3>n2 all
  `,
);

/** Enough writes within one millisecond to overflow a counter of two digits or one byte. */
const manyWritesPerMillisecondPlan = scriptedPlan(
  "hundreds of writes within one tick",
  threeReplicaScenario,
  `
  command n1 {"update":{"set":"one","now":100,"times":99},"to":["n2"]}
  deliver n1>n2
  command n1 {"update":{"set":"two","now":100,"times":2},"to":["n2"]}
  deliver n1>n2
  command n1 {"update":{"set":"three","now":100,"times":154},"to":["n2"]}
  deliver n1>n2
  command n1 {"update":{"set":"four","now":100,"times":2},"to":["n2"]}
  deliver n1>n2
  `,
);

/**
 * Several writes at the same current time. A number of that size has few decimal places left, in
 * which a program could count the writes.
 */
const currentTimestampsPlan = scriptedPlan(
  "within one tick of November 2025",
  threeReplicaScenario,
  `
  command n2 {"update":{"set":"first","now":1763900000000},"to":["n1"]}
  deliver n2>n1
  command n1 {"update":{"set":"second","now":1763900000000},"to":["n2"]}
  deliver n1>n2
  command n1 {"update":{"set":null,"now":1763900000000},"to":["n2"]}
  deliver n1>n2
  command n2 {"update":{"set":"third","now":1763899999000},"to":["n1"]}
  deliver n2>n1
  `,
);

const planEqualTimestamps = (name: string, now: number) =>
  scriptedPlan(
    name,
    threeReplicaScenario,
    `
  command n1 {"update":{"set":"tea","now":${now}},"to":["n2","n3"]}
  command n2 {"update":{"set":"coffee","now":${now}},"to":["n1","n3"]}
  command n3 {"update":{"set":null,"now":${now}},"to":["n1","n2"]}
  deliver n1>n2
  deliver n3>n2
  deliver n3>n1
  deliver n2>n1
  deliver n2>n3
  deliver n1>n3
  `,
  );

/**
 * The later write comes once from the larger node id and once from the smaller one, so that a
 * program that compares ids cannot pass by chance.
 */
const laterWriteWinsPlan = scriptedPlan(
  "nine and ten, and ten and nine",
  threeReplicaScenario,
  `
  command n1 {"update":{"set":"tea","now":9},"to":["n2"]}
  command n2 {"update":{"set":"coffee","now":10},"to":["n3"]}
  command n3 {"update":{"set":"milk","now":8},"to":["n1"]}
  deliver n1>n2
  deliver n2>n3
  deliver n3>n1
  `,
);

/**
 * Pairs of times with a different number of digits, and pairs around multiples of 2^31 and 2^32.
 */
const CLOSE_TIMESTAMPS = [
  ["99", "100"],
  ["1000", "1001"],
  ["1763084075000", "1763084075010"],
  ["1765231558650", "1765231558660"],
  // One pair for each number of digits, up to that of current timestamps.
  ...Array.from(
    { length: 9 },
    (_, index) => [String(10 ** (index + 4) - 1), String(10 ** (index + 4))],
  ),
];

/**
 * n2 reads a value and writes the same value again. n3, which has read nothing, writes in between.
 */
const rewrittenValuePlan = scriptedPlan(
  "the same value again",
  threeReplicaScenario,
  `
  command n1 {"update":{"set":"tea","now":100},"to":["n2"]}
  deliver n1>n2
  # @expect n2 note {"data":"tea"}
  command n2 {"update":{"set":"tea","now":300},"to":["n3"]}
  command n3 {"update":{"set":"coffee","now":200},"to":["n2"]}
  deliver n2>n3
  deliver n3>n2
  `,
);

const closeTimestampPlans = CLOSE_TIMESTAMPS
  .flatMap(([early, late]) =>
    [["n1", "n2"], ["n2", "n1"]].map(([one, other]) =>
      scriptedPlan(
        `${one} at ${early} ms, ${other} at ${late} ms`,
        threeReplicaScenario,
        `
        command ${one} {"update":{"set":"early","now":${early}},"to":["n3"]}
        command ${other} {"update":{"set":"late","now":${late}},"to":["n3"]}
        deliver ${one}>n3
        deliver ${other}>n3
        `,
      )
    )
  );

/** A write may be 20 ms ahead of the one that it replaces, but not 21. */
const pastAllowancePlans = [["n1", "n2"], ["n2", "n1"]].map(([one, other]) =>
  scriptedPlan(
    `${one} replaces a write that is 21 ms before that of ${other}`,
    threeReplicaScenario,
    `
    command ${one} {"update":{"set":"tea","now":479}}
    command ${one} {"update":{"set":"milk","now":100}}
    command ${other} {"update":{"set":"coffee","now":500},"to":["${one}"]}
    deliver ${other}>${one}
    `,
  )
);

const deletePlan = scriptedPlan(
  "deleted, and an old value arrives",
  threeReplicaScenario,
  `
  command n1 {"update":{"set":"tea","now":100},"to":["n2","n3"]}
  deliver n1>n2
  command n2 {"update":{"set":null,"now":90},"to":["n3","n1"]}
  deliver n2>n3
  deliver n1>n3
  # @expect n3 deliver {"message":{"state":{"value":"tea"}}}
  deliver n2>n1
  command n1 {"update":{"set":"coffee","now":95},"to":["n2","n3"]}
  deliver n1>n2
  deliver n1>n3
  `,
);

const lateDeletePlan = scriptedPlan(
  "an older delete arrives after a newer value",
  threeReplicaScenario,
  `
  command n1 {"update":{"set":null,"now":100},"to":["n2"]}
  command n2 {"update":{"set":"tea","now":200},"to":["n1"]}
  deliver n1>n2
  deliver n2>n1
  command n3 {"update":{"set":null,"now":300},"to":["n1","n2"]}
  deliver n3>n1
  deliver n3>n2
  `,
);

const crashPlan = scriptedPlan(
  "a crash between two writes",
  threeReplicaScenario,
  `
  command n1 {"update":{"set":"ahead","now":5000},"to":["n2"]}
  deliver n1>n2
  crash n2
  restart n2
  # @expect n2 note {"data":"ahead"}
  command n2 {"update":{"set":"after","now":100},"to":["n1"]}
  deliver n2>n1
  crash n1
  restart n1
  command n1 {"update":{"set":null,"now":50},"to":["n2"]}
  deliver n1>n2
  crash n1
  restart n1
  `,
);

const blockEdgesPlan = planBlockEdges(threeReplicaScenario, [
  { set: "tea", now: 100 },
  { set: "coffee", now: 100 },
]);

/** Names that differ in one digit or in length. The same write must win on every replica. */
const SIMILAR_NODE_IDS = ["n1", "n2", "n10", "n11", "n12", "n21", "n100", "n101"];

const manyWritersPlans = [SIMILAR_NODE_IDS, ...ADVERSARIAL_NODE_IDS].map((names, index) =>
  scriptedPlan(
    `many writers at the same time, ${index + 1}`,
    { ...threeReplicaScenario, nodes: names },
    [
      ...names.map((node, place) => {
        const nextNode = names[(place + 1) % names.length];
        const update = { set: `by ${node}`, now: 100 };
        return `command ${node} ${JSON.stringify({ update, to: [nextNode] })}`;
      }),
      ...names.map((node, place) => `deliver ${node}>${names[(place + 1) % names.length]}`),
      ...names.map((node, place) => {
        const previousNode = names.at(place - 1);
        return `command ${node} {"to":["${previousNode}"]}\ndeliver ${node}>${previousNode}`;
      }),
    ].join("\n"),
  )
);

/** A later write wins, even if its replica has the smallest name. */
const smallestIdWinsPlans = ADVERSARIAL_NODE_IDS.map(([first, ...others], index) =>
  scriptedPlan(
    `the first name a moment later, ${index + 1}`,
    { ...threeReplicaScenario, nodes: [first, ...others] },
    [
      `command ${first} {"update":{"set":"late","now":101}}`,
      ...others.map((node) =>
        `command ${node} {"update":{"set":"early","now":100},"to":["${first}"]}\n` +
        `deliver ${node}>${first}`
      ),
    ].join("\n"),
  )
);

/** Strings that a program might confuse with a separator, a pattern or its marker for deletes. */
const STRANGE_VALUES = [
  ...["a:b", "a|b", "a,b", "a;b", "a@b", "a#b", "a/b", "a-b", "a_b", "a.b", "a=b", "a&b", "a+b"],
  ...["a b", " a", "a ", "  ", "\t", "a\nb", "a\u0000b", "\u0000", "\u001f", "~", "\\", "a\\n"],
  ...["null", "undefined", "NaN", "true", "false", "0", "1", "-1", "1e3", "01", "none", "None"],
  ...["deleted", "DELETED", "__deleted__", "__DELETED__", "<deleted>", "[deleted]", "delete"],
  ...["tombstone", "TOMBSTONE", "__tombstone__", "__TOMBSTONE__", "nil", "empty", "nothing"],
  ...["__proto__", "constructor", '"', "'", '"a"', "{}", "[]", '{"value":1}', "<b>", "%20", "$&"],
  ...["ä", "a\u0308", "😀", "A", "n1", "n2:5", "x".repeat(300)],
];

const strangeValuesPlan = scriptedPlan(
  "strange values",
  { ...threeReplicaScenario, stepsMax: 3 * STRANGE_VALUES.length },
  STRANGE_VALUES.map((set, index) =>
    `command n1 ${JSON.stringify({ update: { set, now: 101 + index }, to: ["n2"] })}\n` +
    "deliver n1>n2"
  ).join("\n"),
);

/** Pairs that a program might confuse if it breaks ties by the value. null is a delete. */
const SIMILAR_VALUES = [
  ...["", "null", "undefined", "0", "\u0000", "\uffff"].map((text) => [null, text]),
  ...[["", "0"], ["1", "01"], ["a", "A"], ["a", "a "], ["ä", "a\u0308"], ["ab", "ba"]],
  ...[["Aa", "BB"], ["😀", "😁"], ["x".repeat(200) + "a", "x".repeat(200) + "b"]],
];

const similarValuesPlan = scriptedPlan(
  "similar values at the same time",
  threeReplicaScenario,
  SIMILAR_VALUES.map(([one, other], index) => {
    const now = 1_000 * (index + 1);
    return `command n1 ${JSON.stringify({ update: { set: one, now }, to: ["n2"] })}
      command n2 ${JSON.stringify({ update: { set: other, now }, to: ["n1"] })}
      deliver n1>n2
      deliver n2>n1`;
  }).join("\n"),
);

/** The clock of n1 restarts in 1970, as clocks with an empty battery do. */
const clockResetPlan = scriptedPlan(
  "a clock that is half a century slow",
  threeReplicaScenario,
  `
  command n1 {"update":{"set":"old","now":100},"to":["n2"]}
  command n3 {"update":{"set":"new","now":1763900000000},"to":["n1","n2"]}
  deliver n3>n1
  # @expect n1 note {"data":"new"}
  command n1 {"update":{"set":"newest","now":160},"to":["n3"]}
  deliver n1>n3
  deliver n1>n2
  deliver n3>n2
  `,
);

// ---- Checks -----------------------------------------------------------------------------------

/** The walks and searches write only plain texts, such as "v1". */
const mayHaveUnusualTexts = ({ kind }: Plan): boolean => kind === "script" || kind === "swarm";

const withoutDeletes: CauseRemoval<Write> = () => (write) => ({ ...write, set: write.set ?? "v0" });

/** Draws timestamps that are often equal and sometimes far apart. */
function drawWrite(random: Random, index: number): Write {
  const now = random.chance(0.6) ? random.between(97, 102) : random.between(100, 1_200);
  return { set: random.chance(0.2) ? null : `v${index}`, now };
}

/** Draws writes whose times are mostly near each other: within milliseconds, or within days. */
const swarmWrites: UpdateSource<Write> = (context) => {
  const { random, values } = context;
  const { text, now: times } = WORLD.values;
  const drawAnyMs = (): number =>
    random.chance(0.5) ? values.number(times) : random.between(times.min, times.max);
  const middleMs = drawAnyMs();
  const unitMs = random.pick([0, 1, 1, 30, 1_000, 86_400_000]);
  const outlierShare = random.pick([0, 0, 0.3]);
  const deleteShare = random.pick([0, 0.2, 0.5]);
  return () => {
    const nearMs = middleMs + unitMs * random.between(-3, 3);
    const isOutlier = random.chance(outlierShare) || nearMs < times.min || nearMs > times.max;
    const now = isOutlier ? drawAnyMs() : nearMs;
    if (random.chance(deleteShare)) return { set: null, now };
    return { set: values.text(text), now, ...drawRepetition(context) };
  };
};

const HIDDEN_SUITE = crdtSuite(register, {
  slug: "lww-register",
  exports: EXPORTS,
  world: WORLD,
  probes: PROBES,
  scoring: {
    basicWork: {
      "values-kept": "a clock that is an hour fast",
      "overwrites-what-was-seen": "a clock that is an hour fast",
    },
    otherBasicWork: {
      "converges": "three writes at the same time",
      "later-wins": "an older delete arrives after a newer value",
    },
    safetyRules: [
      "writes-alone",
      "values-kept",
      "overwrites-what-was-seen",
      "later-wins",
      "converges",
      "deletes",
      "survives-restart",
      "merge-idempotent",
      "merge-commutative",
      "merge-associative",
      "merge-inflationary",
    ],
  },
  spec: correctWinner,
  swarm: { work: 22_000, updates: swarmWrites },
  plans: {
    scripts: [
      fastClockPlan,
      sameMillisecondPlan,
      currentTimestampsPlan,
      planEqualTimestamps("three writes at the same time", 100),
      laterWriteWinsPlan,
      deletePlan,
      lateDeletePlan,
      clockResetPlan,
      ...manyWritersPlans,
    ],
    longScripts: [
      crashPlan,
      manyWritesPerMillisecondPlan,
      similarValuesPlan,
      planEqualTimestamps("three writes at the latest time", WORLD.values.now.max),
    ],
    draw: drawWrite,
    many: { nodes: ["n1", "n2", "n3", "n4", "n10"], commands: 14 },
    everyOrder: {
      inWords: "three writes and gossip",
      updates: [{ set: "a", now: 100 }, { set: "b", now: 100 }, { set: null, now: 99 }],
    },
    everyCrash: {
      inWords: "three writes in a ring",
      updates: [{ set: "a", now: 100 }, { set: "b", now: 90 }, { set: null, now: 80 }],
    },
  },
  // The results appear in this order, so the checks that help learners most come first.
  checks: ({ plans, converges, survivesRestart }) => [
    {
      name: "writes-alone",
      promise:
        "A single replica shows its last write, even if its clock stands still or goes back.",
      plans: [stuckClockPlan],
    },
    {
      name: "values-kept",
      promise: "A value stays unchanged on every replica, whatever text it is.",
      monitor: textsKept,
      plans: [strangeValuesPlan, ...plans.all.filter(mayHaveUnusualTexts)],
    },
    {
      name: "overwrites-what-was-seen",
      promise: "A write wins over every write that its replica had seen, whatever the clocks show.",
      monitor: newestWinsAmongKeptTexts,
      plans: [...plans.all, strangeValuesPlan],
    },
    {
      name: "later-wins",
      promise: "Of two concurrent writes, the later one wins.",
      spec: laterTimestampWins,
      plans: [
        ...closeTimestampPlans,
        ...smallestIdWinsPlans,
        rewrittenValuePlan,
        ...pastAllowancePlans,
        ...plans.all,
      ],
    },
    converges("Replicas that have seen the same writes show the same value."),
    {
      name: "deletes",
      promise: "A delete is a write: it wins and loses like any other.",
      monitor: causeMonitor(register, correctWinner, {
        evidence: "With a value in place of each delete, it would be right.",
        remove: withoutDeletes,
      }),
      plans: [deletePlan, lateDeletePlan],
    },
    survivesRestart(
      "A replica that restarts from its saved state has lost no write, and its next write wins.",
      [crashPlan, blockEdgesPlan],
    ),
  ],
});

export const suite: Suite = withPublicPlans(HIDDEN_SUITE, examples, ["deletes"]);
