// hidden: truthlab-hidden-7f3a
import {
  type NodeId,
  OUTAGE_MS_MAX,
  type Plan,
  planCrashPoints,
  type PlannedCommand,
  planSearch,
  planSwarm,
  type Suite,
} from "@/engine/mod.ts";
import type { Message } from "@/exercises/paxos/api.ts";
import { createCheck } from "@/exercises/paxos/checks.ts";
import {
  ANSWER_MS,
  createCluster,
  EXPORTS,
  planDuel,
  planScript,
  propose,
  spawnNode,
} from "@/exercises/paxos/cluster.ts";
import { readMessage } from "@/exercises/paxos/messages.ts";
import { DELAY_MS_MAX, WORLD } from "@/exercises/paxos/world.ts";
import { planChosenQuorums } from "./chosen_quorums.ts";
import { planInterruptions } from "./interruptions.ts";
import { MANY_BALLOTS_PLANS } from "./many_ballots.ts";
import { createNestedCluster, listNestedIds } from "./nested_ids.ts";
import { RARE_SCHEDULES } from "./rare_schedules.ts";

const THREE_NODES = createCluster(3);
const SIZES = Array.from({ length: WORLD.nodes.max }, (_, index) => index + 1);
const LONG_WAIT = `linger ${OUTAGE_MS_MAX - 1_000}ms`;

const restart = (node: NodeId) => `crash ${node}\nrestart ${node}`;

/** Returns a comment that says which message a node has sent last: see "Scripts" in docs/suites.md. */
function expectSent(node: NodeId, message: Partial<Message>): string {
  return `# @expect ${node} send ${JSON.stringify({ message })}`;
}

function expectAnswer(node: NodeId, result: string): string {
  return `expect ${node} reply ${JSON.stringify({ result })}`;
}

// ---- Runs in which all nodes come back ----------------------------------------------------------

const ONE_CLIENT = planScript("one client", THREE_NODES, [propose("n1", "v1")]);

const SECOND_CLIENT = planScript("a second client asks another node", THREE_NODES, [
  propose("n1", "v1"),
  "run 500ms",
  expectAnswer("n1", "v1"),
  propose("n3", "v2"),
]);

/** Everything that is known about a chosen value must come from the disks. */
const RESTART_PLANS = [3, 2, 1].flatMap((size) =>
  ["v1", ...WORLD.values.value.unusual].map((value) => {
    const cluster = createCluster(size);
    return planScript(
      `a cluster of ${size} restarts after it chooses ${value || "the empty string"}`,
      cluster,
      [
        propose("n1", value),
        "run 500ms",
        propose("n1", "v2"),
        "run 500ms",
        expectAnswer("n1", value),
        ...cluster.nodes.map(restart),
        propose(cluster.nodes.at(-1)!, "v3"),
      ],
    );
  })
);

/** Two majorities share only one node, which is the first proposer or just an acceptor. */
const OVERLAP_PLANS = ["n1", "n2"].flatMap((proposer) =>
  ["n2", "n3"].flatMap((next) =>
    ["stays up", "restarts", "restarts twice"].map((words, restarts) =>
      planScript(
        `${proposer} proposes, n2 ${words}, and ${next} proposes`,
        THREE_NODES,
        [
          "partition n1 n2 | n3",
          propose(proposer, "v1"),
          "run 300ms",
          expectAnswer(proposer, "v1"),
          ...Array.from({ length: restarts }, () => restart("n2")),
          "heal",
          "partition n1 | n2 n3",
          propose(next, "v2"),
          "run 1000ms",
          expectAnswer(next, "v1"),
        ],
      )
    )
  )
);

const HALVES_PLANS = [2, 4, 6].map((size) => {
  const cluster = createCluster(size);
  const halves = [cluster.nodes.slice(0, size / 2), cluster.nodes.slice(size / 2)];
  return planScript(`${size} nodes split in half`, cluster, [
    `partition ${halves.map((half) => half.join(" ")).join(" | ")}`,
    ...halves.map(([node], index) => propose(node, `v${index + 1}`)),
    "run 500ms",
  ]);
});

/** Ids that give equal ballots to a program that reads the number, or a digit of it. */
const SPARSE_ID_PLANS = [["n1", "n2", "n11"], ["n1", "n2", "n11", "n10", "n21", "n12", "n100"]]
  .map((nodes) =>
    planScript(`${nodes.length} nodes with gaps in their ids propose alone`, {
      ...THREE_NODES,
      nodes,
    }, [
      `partition ${nodes.join(" | ")}`,
      ...nodes.map((node) => propose(node, node.replace("n", "v"))),
      "run 5000ms",
    ])
  );

const WAITING_PLANS = [
  planScript("many clients wait at one node", THREE_NODES, [
    "partition n1 | n2 n3",
    ...Array.from(
      { length: WORLD.commands.countMax },
      (_, index) => propose("n1", `v${index % 3}`),
    ),
    "run 100ms",
  ]),
  planScript("a proposer is cut off for minutes", THREE_NODES, [
    "partition n1 | n2 n3",
    propose("n1", "v1"),
    LONG_WAIT,
  ]),
  planScript("a proposer is cut off for minutes after its promises", THREE_NODES, [
    propose("n1", "v1"),
    ...promiseWith("n1", "n2"),
    expectSent("n1", { type: "Accept" }),
    "partition n1 | n2 n3",
    LONG_WAIT,
  ]),
];

/** A proposer begins its next attempt while the one before it is about to succeed. */
const OVERTAKEN_PLANS = [
  planScript("a second client's attempt begins before the first one's answers", THREE_NODES, [
    propose("n1", "v1"),
    propose("n1", "v2"),
    "timeout n1?",
    ...deliverEach("n1>n2 n2>n1"),
    "timeout n1?",
    ...deliverEach("n1>n2 n1>n3#2 n2>n1 n3>n1"),
  ]),
  planScript("a retry overtakes a proposer's messages to itself", THREE_NODES, [
    propose("n1", "v1"),
    ...deliverEach("n1>n3 n3>n1 n1>n2 n2>n1"),
    "timeout n1?",
    ...deliverEach("n1>n1#3 n1>n2 n1>n1#2 n2>n1 n1>n1#5 n1>n3#3"),
  ]),
];

function deliverEach(messages: string): string[] {
  return messages.split(" ").map((message) => `deliver ${message}?`);
}

/** Returns lines in which a proposer and one other node promise, and nothing else arrives. */
function promiseWith(proposer: NodeId, other: NodeId): string[] {
  return [
    `await ${proposer}`,
    `deliver ${proposer}>${proposer}?`,
    `deliver ${proposer}>${proposer}?`,
    `deliver ${proposer}>${other}?`,
    `await ${other}`,
    `deliver ${other}>${proposer}?`,
    `await ${proposer}`,
  ];
}

function createProposal(node: NodeId, number: number, atMs = 0): PlannedCommand {
  const body = { value: `v${number}` } as never;
  return { atMs, node, command: { id: `c${number}`, client: "client", body } };
}

const CRASH_POINTS = planCrashPoints("a crash at any point of two proposals", {
  ...THREE_NODES,
  settleMs: ANSWER_MS,
  forMs: 200,
  commands: () => [createProposal("n2", 1), createProposal("n3", 2, 12)],
});

const SWARM = planSwarm(WORLD, {
  work: 70_000,
  setUp: (nodes, random) => ({
    nodes,
    spawn: spawnNode,
    faults: { delayMs: [1, random.pick([10, DELAY_MS_MAX])] as const },
  }),
  createClients: ({ values }) => ({
    next: () => ({ body: { value: values.text(WORLD.values.value) } }),
  }),
  // Each proposal may interrupt a ballot, so they leave time for several retries in between.
  recovery: { steadyCommandsMax: 4 },
});

const RECOVERING_PLANS: readonly Plan[] = [
  ONE_CLIENT,
  SECOND_CLIENT,
  ...SIZES.map((size) =>
    planScript(`a cluster of ${size} with the slowest messages`, {
      ...createCluster(size),
      faults: { delayMs: [DELAY_MS_MAX, DELAY_MS_MAX] },
    }, [propose(`n${size}`, "v1")])
  ),
  ...OVERLAP_PLANS,
  ...RESTART_PLANS,
  ...HALVES_PLANS,
  ...WAITING_PLANS,
  ...OVERTAKEN_PLANS,
  CRASH_POINTS,
  ...planInterruptions(1, [], 8),
  ...planInterruptions(2, [], 24),
  ...planInterruptions(3, [], 140),
  ...planInterruptions(6, [], 8),
  SWARM,
];

/**
 * A `Prepare` ruins the ballot before it if it follows within two message delays. For common fixed
 * timeouts, one of these rings of proposers keeps that up forever.
 */
const DUEL_PLANS = SIZES.slice(1).flatMap((size) =>
  [0, 10, 25, 29, 33, 37].map((gapMs) => planDuel(size, gapMs))
);

// ---- Runs in which a minority stays down --------------------------------------------------------

const BARE_MAJORITY_PLANS = SIZES.slice(2).flatMap((size) => {
  const { nodes } = createCluster(size);
  return [nodes, nodes.toReversed()].map((order) => {
    const lost = order.slice(0, (size - 1) >> 1);
    return planScript(`${size} nodes without ${lost.join(", ")}`, createCluster(size, lost), [
      ...lost.map((node) => `crash ${node}`),
      ...order.slice(-2).map((node, index) => propose(node, `v${index + 1}`)),
    ]);
  });
});

/** The only proposer needs every other survivor, whichever ids they have. */
const LONE_PROPOSER_PLANS = SIZES.slice(1).flatMap((size) =>
  listNestedIds(size).flatMap((proposer, index, nodes) => {
    const others = [...nodes.slice(index + 1), ...nodes.slice(0, index)];
    return (size === 2 ? [others] : [others, others.toReversed()]).map((order) => {
      const lost = order.slice(0, (size - 1) >> 1);
      return planScript(
        `${proposer} proposes to ${order.slice(lost.length).join(", ")}, in a cluster of ${size}`,
        createNestedCluster(size, lost),
        [...lost.map((node) => `crash ${node}`), propose(proposer, "v1")],
      );
    });
  })
);

/** With the fixed delay, each time ends the lost node's ballot after another phase. */
const LOST_PROPOSER_PLANS = [["n1", "n3"], ["n3", "n1"]].flatMap(([lost, other]) =>
  ([[10, "Prepare"], [30, "Promise"], [50, "Accept"], [70, "Accepted"]] as const).flatMap((
    [afterMs, type],
  ) => {
    const sender = type === "Prepare" || type === "Accept" ? lost : "n2";
    const faults = { delayMs: [DELAY_MS_MAX, DELAY_MS_MAX] } as const;
    const cluster = { ...createCluster(3, [lost]), faults };
    const lines = [propose(lost, "v1"), `run ${afterMs}ms`, `crash ${lost}`];
    const name = `${lost} proposes and is lost after ${afterMs} ms`;
    return [
      planScript(`${name}, before ${other} proposes`, cluster, [
        ...lines,
        expectSent(sender, { type }),
        "run 50ms",
        propose(other, "v2"),
      ]),
      planScript(`${name}, after ${other} has proposed`, cluster, [propose(other, "v2"), ...lines]),
    ];
  })
);

/** Only n2 hears the high ballot, as a `Prepare` alone or with its `Accept`. */
const HEAD_START_PLANS = [false, true].map((isAccepted) =>
  planScript(
    `n1 is lost after n2 has ${isAccepted ? "accepted" : "promised"} its high ballot`,
    createCluster(3, ["n1"]),
    [
      "partition n1 | n2 n3",
      propose("n1", "v1"),
      LONG_WAIT,
      "heal n1 > n2",
      ...isAccepted ? ["heal n2 > n1"] : [],
      "run 900ms",
      expectSent("n2", { type: isAccepted ? "Accepted" : "Promise" }),
      "crash n1",
      "run 50ms",
      propose("n3", "v2"),
    ],
  )
);

const MAJORITY_PLANS = [
  ...BARE_MAJORITY_PLANS,
  ...LONE_PROPOSER_PLANS,
  ...LOST_PROPOSER_PLANS,
  ...HEAD_START_PLANS,
  ...listNestedIds(3).flatMap((lost) => planInterruptions(3, [lost], 40)),
  ...planInterruptions(4, ["n11"], 16),
  ...planInterruptions(5, ["n1", "n100"], 16),
  ...planInterruptions(7, ["n2", "n4", "n21"], 8),
];

// ---- Checks -------------------------------------------------------------------------------------

const SAFETY_PLANS: readonly Plan[] = [
  ...RECOVERING_PLANS,
  ...SPARSE_ID_PLANS,
  ...DUEL_PLANS,
  ...MAJORITY_PLANS,
  ...RARE_SCHEDULES,
  ...MANY_BALLOTS_PLANS,
  planChosenQuorums(3, 180),
  planChosenQuorums(4, 40),
  planChosenQuorums(5, 80),
  planChosenQuorums(7, 10),
];

const SEARCH = planSearch("every race of two proposers", THREE_NODES, {
  from: `${propose("n1", "v1")}\nawait n1\n${propose("n3", "v2")}\nawait n3`,
  bounds: {
    timeouts: 0,
    crashes: 1,
    isTorn: true,
    isWithin: (message) => readMessage(message) !== undefined,
  },
  boundsInWords: "two proposers, no retries, one crash at any moment",
  statesMax: 15_000,
  statesMaxOnceFailed: 2_000,
  skipsDominated: true,
});

export const suite: Suite = {
  slug: "paxos",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "answers": ONE_CLIENT.name,
      "majority-accepted": ONE_CLIENT.name,
      "agreement": SECOND_CLIENT.name,
    },
    safetyRules: [
      "unique-ballots",
      "reports-accepted",
      "majority-promised",
      "adopts-value",
      "keeps-promises",
      "majority-accepted",
      "agreement",
      "validity",
    ],
  },
  // The results appear in this order, so causes come before their effects.
  checks: [
    createCheck("message-shape", SAFETY_PLANS),
    createCheck("unique-ballots", SAFETY_PLANS),
    createCheck("keeps-promises", SAFETY_PLANS),
    createCheck("reports-accepted", SAFETY_PLANS),
    createCheck("majority-promised", SAFETY_PLANS),
    createCheck("adopts-value", SAFETY_PLANS),
    createCheck("majority-accepted", SAFETY_PLANS),
    createCheck("validity", SAFETY_PLANS),
    createCheck("agreement", [...SAFETY_PLANS, SEARCH]),
    // A client can also be left waiting after a duel has ended.
    createCheck("answers", [...RECOVERING_PLANS, ...DUEL_PLANS]),
    createCheck("duels-end", DUEL_PLANS),
    createCheck("any-majority", MAJORITY_PLANS),
  ],
};
