import {
  type FaultProfile,
  type Plan,
  planWalks,
  PROFILES,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import { createCheck } from "./checks.ts";
import { ANSWER_MS, createCluster, EXPORTS, planDuel, planScript, propose } from "./cluster.ts";
import {
  BALLOT_SCRIPTS,
  collectPromises,
  DISK_SCRIPTS,
  LATE_REJECT,
  lose,
  MAJORITY_SCRIPTS,
  PROMISE_SCRIPTS,
  restart,
  roundTrip,
  SECOND_BALLOT,
  SECOND_VALUE_SCRIPTS,
  VALUE_SCRIPTS,
} from "./scripts.ts";
import { DELAY_MS_MAX, WORLD } from "./world.ts";

const THREE_NODES = createCluster(3);

const ONE_CLIENT = planScript("one client", THREE_NODES, [propose("n2", "Ana")]);

const LATE_CLIENT_LINES = [
  "partition n1 n2 | n3",
  propose("n1", "Ana"),
  "run 200ms",
  "heal",
  "partition n1 | n2 n3",
  propose("n3", "Ben"),
  "run 800ms",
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

/** Scripts that end with time for the answers. */
const SCRIPTS: readonly Plan[] = [
  planScript("two clients wait at one node", THREE_NODES, SECOND_BALLOT),
  planScript("half of the nodes are slow", createCluster(4), [
    ...SECOND_BALLOT,
    "exchange n1 n2",
    ...roundTrip("n2", ["n3"]),
    "exchange n1 n2",
  ]),
  planScript("a second client asks the same node", THREE_NODES, [
    propose("n2", "Ana"),
    "deliver all",
    propose("n2", "Ana"),
  ]),
  planScript("a second client asks a node that missed everything", THREE_NODES, LATE_CLIENT_LINES),
  planScript("an acceptor restarts between two ballots", THREE_NODES, [
    ...LATE_CLIENT_LINES.toSpliced(3, 0, ...restart("n2")),
  ]),
  planScript("a proposer restarts after its Accept is lost", THREE_NODES, [
    ...collectPromises("n1", "Ana", ["n2", "n3"]),
    ...lose("n1", THREE_NODES.nodes),
    ...restart("n1"),
    propose("n1", "Ben"),
  ]),
  planScript("the first messages are lost", THREE_NODES, [
    propose("n1", "Ana"),
    ...lose("n1", ["n2", "n3"]),
  ]),
];

const BARE_MAJORITIES = [["n3"], ["n4"], ["n4", "n5"]].map((lost, index) => {
  const size = index + 3;
  return planScript(
    `only ${size - lost.length} of ${size} nodes are up`,
    createCluster(size, lost),
    [
      ...lost.map((node) => `crash ${node}`),
      propose("n2", "Ana"),
    ],
  );
});

const RETRIES = [
  planScript("every Accept is lost", THREE_NODES, [
    ...collectPromises("n1", "Ana", ["n1", "n2"]),
    ...lose("n1", THREE_NODES.nodes),
  ]),
  planScript("the first ballot is too low", THREE_NODES, [
    propose("n3", "Ben"),
    "exchange n2 n3",
    "drop n3>n1 all?",
    propose("n1", "Ana"),
  ]),
  ...[2, 40].map((seconds) =>
    planScript(`a proposer is cut off for ${seconds} seconds`, THREE_NODES, [
      "partition n1 | n2 n3",
      propose("n1", "Ana"),
      `linger ${1_000 * seconds}ms`,
    ])
  ),
];

const DUELS = [planDuel(3, 30), planDuel(5, 30), planDuel(7, 33), planDuel(7, 37)];

const RACES = [
  planRaces("messages get lost", { ...PROFILES.lossy, loss: 0.2, duplication: 0.2 }, 25),
  planRaces(
    "nodes crash",
    { ...PROFILES.crashes, crashRate: 70, powerFailure: 0, downMs: [1, 40] },
    40,
  ),
];

/** Later stages come first, so that a check tends to fail in a script that was written for it. */
const SAFETY_PLANS = [
  ONE_CLIENT,
  LATE_REJECT,
  ...DISK_SCRIPTS,
  ...VALUE_SCRIPTS,
  ...PROMISE_SCRIPTS,
  ...BALLOT_SCRIPTS,
  ...SCRIPTS,
  ...MAJORITY_SCRIPTS,
  ...RACES,
];

/** The public checks, in the order in which one writes the program. */
export const suite: Suite = {
  slug: "paxos",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    createCheck("message-shape", SAFETY_PLANS),
    createCheck("unique-ballots", [...SAFETY_PLANS, ...SECOND_VALUE_SCRIPTS]),
    createCheck("keeps-promises", SAFETY_PLANS),
    createCheck("reports-accepted", SAFETY_PLANS),
    createCheck("majority-promised", SAFETY_PLANS),
    createCheck("adopts-value", SAFETY_PLANS),
    createCheck("majority-accepted", SAFETY_PLANS),
    createCheck("validity", SAFETY_PLANS),
    createCheck("agreement", SAFETY_PLANS),
    createCheck("answers", [
      ONE_CLIENT,
      ...SCRIPTS,
      ...RETRIES,
      ...RACES,
      planHeadStart("a proposer gets ahead and dies", 800),
      planHeadStart("a proposer gets far ahead and dies", 20_000),
    ]),
    createCheck("duels-end", DUELS),
    createCheck("any-majority", BARE_MAJORITIES),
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
