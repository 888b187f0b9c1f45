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

const PLANS: readonly Plan[] = [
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
  planRaces("messages get lost", { ...PROFILES.lossy, loss: 0.2, duplication: 0.2 }, 25),
  planRaces("nodes crash", { ...PROFILES.crashes, crashRate: 80, downMs: [1, 40] }, 40),
];

/** The public checks, in the order in which one writes the program. */
export const suite: Suite = {
  slug: "paxos",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    createCheck("message-shape", PLANS),
    createCheck("unique-ballots", PLANS),
    createCheck("reports-accepted", PLANS),
    createCheck("majority-promised", PLANS),
    createCheck("adopts-value", PLANS),
    createCheck("keeps-promises", PLANS),
    createCheck("majority-accepted", PLANS),
    createCheck("agreement", PLANS),
    createCheck("answers", PLANS),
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
