import {
  type FaultProfile,
  type NodeId,
  type Plan,
  planWalks,
  PROFILES,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import { createCheck } from "./checks.ts";
import { ANSWER_MS, createCluster, EXPORTS, planDuel, planScript, propose } from "./cluster.ts";
import { DELAY_MS_MAX, WORLD } from "./world.ts";

const THREE_NODES = createCluster(3);

const ONE_CLIENT = planScript("one client", THREE_NODES, [propose("n1", "Ana")]);

const LATE_CLIENT_LINES = [
  "partition n1 n2 | n3",
  propose("n1", "Ana"),
  "run 200ms",
  "heal",
  "partition n1 | n2 n3",
  propose("n3", "Ben"),
  "run 800ms",
];

/** Returns the lines in which a proposer and some acceptors exchange one request and its answers. */
function roundTrip(proposer: NodeId, acceptors: readonly NodeId[]): string[] {
  return [
    ...acceptors.map((node) => `deliver ${proposer}>${node} all?`),
    ...acceptors.map((node) => `deliver ${node}>${proposer} all?`),
  ];
}

/** The client asks twice, because ballot 1 needs no promises. */
const SLOW_HALF = planScript("half of the nodes are slow", createCluster(4), [
  propose("n1", "Ana"),
  ...roundTrip("n1", ["n1", "n2", "n3"]),
  "duplicate n1>n2 all?",
  "exchange n1 n2",
  "deliver all",
  propose("n1", "Ana"),
  "duplicate n1>n2 all?",
  "exchange n1 n2",
]);

const LATE_ACCEPT_LINES = [
  propose("n1", "Ana"),
  ...roundTrip("n1", ["n1", "n2"]),
  propose("n3", "Ben"),
  "deliver n3>n2 all?",
  "deliver n1>n2 all?",
  "deliver n2>n1 all?",
];

/** Creates a plan that ends before a refused proposer can retry, so it cannot demand answers. */
function planOverlap(name: string, lines: readonly string[]): Plan {
  return scriptedPlan(name, THREE_NODES, lines.join("\n"));
}

const OVERLAPS = [
  // All clients want the same value, so that only the ballots matter.
  planOverlap(
    "three nodes propose in turn",
    THREE_NODES.nodes.flatMap((node) => [propose(node, "Ana"), "deliver all"]),
  ),
  planOverlap("an Accept arrives after a higher promise", LATE_ACCEPT_LINES),
  planOverlap("a Prepare arrives after a higher Accept", [
    propose("n1", "Ana"),
    propose("n3", "Ben"),
    "drop n3>n2 all?",
    "exchange n1 n3",
    "deliver n3>n2 all?",
    "deliver n1>n2 all?",
  ]),
  planOverlap("two promises report different values", [
    propose("n1", "Ana"),
    ...roundTrip("n1", ["n1", "n2"]),
    "exchange n1",
    "drop n1>n2 all?",
    propose("n2", "Ben"),
    ...roundTrip("n2", ["n2", "n3"]),
    "exchange n2",
    "drop n2>n1 all?",
    propose("n1", "Cem"),
    "exchange n1 n2",
    // A node that already has a client may wait for its timer, and its next ballot may be too low.
    ...Array(2).fill("urge n1 > n2?\nexchange n1 n2"),
  ]),
  planOverlap(
    "an acceptor restarts after its promise",
    LATE_ACCEPT_LINES.toSpliced(-2, 0, "crash n2", "restart n2"),
  ),
];

/** Creates a plan in which n3 retries for a while, is heard only by n2, and never comes back. */
function planHeadStart(name: string, headStartMs: number): Plan {
  return planScript(name, createCluster(3, ["n3"]), [
    "partition n1 | n2 n3",
    "cut n2 > n3",
    propose("n3", "Ben"),
    `linger ${headStartMs}ms`,
    "crash n3",
    "heal",
    propose("n1", "Ana"),
  ]);
}

/** Creates random runs in which three clients propose at about the same time. */
function planRaces(name: string, faults: FaultProfile, runs: number): Plan {
  return planWalks(name, {
    ...THREE_NODES,
    faults: { ...faults, delayMs: [1, DELAY_MS_MAX] },
    settleMs: ANSWER_MS,
    commands: (random) =>
      ["Ana", "Ben", "Cem"].map((value, index) => ({
        atMs: random.between(0, 80),
        node: random.pick(THREE_NODES.nodes),
        command: { id: `c${index + 1}`, client: value, body: { value } as never },
      })),
  }, runs);
}

const SCRIPTS: readonly Plan[] = [
  ONE_CLIENT,
  planScript("a second client asks a node that missed everything", THREE_NODES, LATE_CLIENT_LINES),
  planScript("an acceptor restarts between two ballots", THREE_NODES, [
    ...LATE_CLIENT_LINES.toSpliced(3, 0, "crash n2", "restart n2"),
  ]),
  planScript("a proposer restarts after its Accept is lost", THREE_NODES, [
    propose("n1", "Ana"),
    "drop n1>n1 all?",
    "deliver n1>n2 all?",
    "deliver n1>n3 all?",
    "deliver n2>n1 all?",
    "deliver n3>n1 all?",
    "drop n1>n1 all?",
    "drop n1>n2 all?",
    "drop n1>n3 all?",
    "crash n1",
    "restart n1",
    propose("n1", "Ben"),
  ]),
  SLOW_HALF,
  planScript("the first messages are lost", THREE_NODES, [
    propose("n1", "Ana"),
    "drop n1>n2 all?",
    "drop n1>n3 all?",
  ]),
];

const RACES = [
  planRaces("messages get lost", { ...PROFILES.lossy, loss: 0.2, duplication: 0.2 }, 25),
  planRaces("nodes crash", { ...PROFILES.crashes, crashRate: 80, downMs: [1, 40] }, 40),
];

const SAFETY_PLANS = [...SCRIPTS, ...OVERLAPS, ...RACES];

/** The public checks, in the order in which one writes the program. */
export const suite: Suite = {
  slug: "paxos",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    createCheck("message-shape", SAFETY_PLANS),
    createCheck("unique-ballots", SAFETY_PLANS),
    createCheck("reports-accepted", SAFETY_PLANS),
    createCheck("majority-promised", SAFETY_PLANS),
    createCheck("adopts-value", SAFETY_PLANS),
    createCheck("keeps-promises", SAFETY_PLANS),
    createCheck("majority-accepted", SAFETY_PLANS),
    createCheck("agreement", SAFETY_PLANS),
    createCheck("answers", [
      ...SCRIPTS,
      ...RACES,
      planHeadStart("a proposer gets ahead and dies", 800),
      planHeadStart("a proposer gets far ahead and dies", 20_000),
    ]),
    createCheck("duels-end", [planDuel(3, 30), planDuel(5, 30)]),
  ],
  demos: [
    {
      about: "n1 collects promises, asks the acceptors to accept Ana, and answers its client.",
      plan: scriptedPlan("One proposer", THREE_NODES, `${propose("n1", "Ana")}\nrun 200ms`),
    },
    {
      about: "Two clients propose at the same moment. Both get the same answer.",
      plan: scriptedPlan(
        "Two proposers",
        THREE_NODES,
        [propose("n1", "Ana"), propose("n3", "Ben"), "run 800ms"].join("\n"),
      ),
    },
    {
      about: "n1 and n2 choose Ana while n3 is cut off. Then a client proposes Ben at n3, which " +
        "can only reach n2. That is enough to find out about Ana.",
      plan: scriptedPlan("A late proposer", THREE_NODES, LATE_CLIENT_LINES.join("\n")),
    },
  ],
};
