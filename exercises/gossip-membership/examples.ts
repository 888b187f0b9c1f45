import { type Plan, planWalks, PROFILES, scriptedPlan, type Suite } from "@/engine/mod.ts";
import { createCheck, EXPORTS } from "./checks.ts";
import { AckingPeer, createCluster } from "./cluster.ts";
import { FewPings } from "./message_rules.ts";
import { STATUSES } from "./news.ts";
import {
  planCluster,
  planScriptedPeers,
  scriptMessage,
  scriptNews,
  scriptRequest,
  SETTLE,
} from "./scripts.ts";
import { watchMembers } from "./watch_members.ts";
import { WORLD } from "./world.ts";

const EIGHT_PEERS = ["n2", "n3", "n4", "n5", "n6", "n7", "n8", "n9"];

/** Has no news that n2 is alive, which a node before stage 3 would believe. */
const BARE_REQUEST =
  `command n2 {"to":"n1","message":{"type":"ping-req","seq":7,"target":"n3","news":[]}}
  deliver n2>n1`;

const firstProbesPlan = planCluster("the first probes", 3, "run 500ms");
const calmPlan = planCluster("nothing goes wrong", 3, "settle 1500ms");
const largePlan = planCluster("a crash in a large cluster", 9, "crash n1\nrun 1000ms");
const badLinkPlan = planCluster("a bad link", 4, "cut n1 > n2\nrun 2000ms");
const crashPlan = planCluster(
  "a node crashes and comes back",
  3,
  `crash n3\nrun 8500ms\n${SETTLE}`,
);

const manyRoundsPlan = planAckingPeers("many rounds of probes", ["run 20000ms"], EIGHT_PEERS);

const probingPlans = [
  calmPlan,
  manyRoundsPlan,
  ...(["suspect", "dead"] as const).map((status) =>
    planAckingPeers(`probes of a ${status} peer`, [scriptNews("n3", status, 0), "run 1500ms"])
  ),
];

const helpingPlans = [
  planScriptedPeers("a ping request", [BARE_REQUEST]),
  scriptedPlan(
    "a helper passes on an ack",
    createCluster(["n1", "n2"], ["n3"]),
    `${scriptRequest("n3", 7)}\nrun 50ms`,
  ),
  planAckingPeers(
    "several requests at once",
    [
      scriptRequest("n3", 7),
      scriptRequest("n4", 7),
      scriptRequest("n3", 8),
      scriptRequest("n2", 7, "n4"),
      "deliver all",
    ],
    ["n2", "n3", "n4"],
  ),
  ...(["suspect", "dead"] as const).map((status) =>
    planAckingPeers(
      `a request among ${status} peers`,
      [
        scriptNews("n3", status, 0),
        scriptMessage("n4", {
          type: "ping",
          seq: 0,
          news: [{ node: "n2", status, incarnation: 0 }],
        }),
        `${BARE_REQUEST}\nexchange n1 n3`,
      ],
      ["n2", "n3", "n4"],
    )
  ),
  planAckingPeers(
    "an ack from before a restart",
    [
      `${scriptRequest("n3", 7)}\ndeliver n1>n2 all\ncrash n1\nrestart n1`,
      `${scriptRequest("n3", 8, "n4")}\ndeliver n2>n1 all\nexchange n1 n4`,
    ],
    ["n2", "n3", "n4"],
  ),
];

const newsPlans = [
  planScriptedPeers("only the incarnation changes", [scriptNews("n3", "alive", 1)]),
  planScriptedPeers("news at higher incarnations", [
    scriptNews("n3", "dead", 2),
    scriptNews("n3", "alive", 3),
    scriptNews("n3", "dead", 4),
    scriptNews("n3", "dead", 5),
    scriptNews("n3", "suspect", 9),
    scriptNews("n3", "suspect", 10),
  ]),
  planScriptedPeers("news at a lower incarnation", [
    scriptNews("n3", "alive", 2),
    ...STATUSES.map((status) => scriptNews("n3", status, 1)),
  ]),
  planScriptedPeers("news at the same incarnation", [
    ...(["suspect", "alive", "dead", "suspect", "alive"] as const)
      .map((status) => scriptNews("n3", status, 0)),
    scriptNews("n3", "alive", 1),
    scriptNews("n3", "dead", 1),
  ]),
  planScriptedPeers("new and old news", [
    scriptNews("n3", "suspect", 1),
    scriptNews("n3", "alive", 1),
    scriptNews("n3", "dead", 0),
    scriptNews("n3", "alive", 2),
  ]),
  planAckingPeers("an ack from a suspect", [scriptNews("n3", "suspect", 0), "run 700ms"]),
];

const suspicionPlans = [
  planAckingPeers("a suspect never objects", [scriptNews("n3", "suspect", 2), "run 3500ms"]),
  planAckingPeers("a suspect is cleared", [
    scriptNews("n3", "suspect", 0),
    scriptNews("n3", "alive", 1),
    "run 3500ms",
  ]),
  planAckingPeers("the same suspicion again", scriptSuspicions([1, 1, 1, 1])),
  planAckingPeers("one suspicion after another", scriptSuspicions([1, 2, 3, 4])),
  planAckingPeers("old news of a suspect", [
    scriptNews("n3", "suspect", 1),
    scriptNews("n3", "alive", 1),
    "run 3500ms",
  ]),
  planAckingPeers(
    "two suspects",
    [...scriptSuspicions([0]), scriptNews("n4", "suspect", 0), "run 3500ms"],
    ["n2", "n3", "n4"],
  ),
  planAckingPeers("the clock jumps", [
    scriptNews("n3", "suspect", 0),
    "skew n1 +60000ms\nrun 900ms",
  ]),
];

const failedProbePlans = [
  planCluster("nobody to ask", 2, "crash n2\nrun 1500ms"),
  planScriptedPeers("no peer answers", [scriptNews("n3", "alive", 3), "run 2000ms"]),
  planScriptedPeers("a suspect stays silent", [scriptNews("n3", "suspect", 0), "run 3500ms"]),
  // A node that picks its helpers at random may be lucky once.
  planScriptedPeers(
    "most peers are dead",
    [1, 2, 3].flatMap((incarnation) => [
      ...["n3", "n4", "n5", "n8", "n9"].map((peer) => scriptNews(peer, "dead", 0)),
      ...["n6", "n7"].map((peer) => scriptNews(peer, "alive", incarnation)),
      "run 2000ms",
    ]),
    createCluster(["n1"], EIGHT_PEERS),
  ),
  planScriptedPeers(
    "acks with another seq",
    Array(12).fill(`${scriptMessage("n2", { type: "ack", seq: 999, news: [] })}\nrun 150ms`),
  ),
];

const accusationPlans = [
  planScriptedPeers("a node hears that it is suspected", [
    scriptNews("n1", "suspect", 0),
    scriptNews("n1", "dead", 5),
  ]),
  planScriptedPeers("old and new accusations", [
    scriptNews("n1", "suspect", 5),
    scriptNews("n1", "suspect", 2),
    scriptNews("n1", "dead", 2),
    scriptNews("n1", "dead", 6),
  ]),
];

const lossPlan = planWalks("messages get lost", {
  ...createCluster(["n1", "n2", "n3", "n4"]),
  faults: { ...PROFILES.lossy, loss: 0.3 },
}, 5);

const faultPlans = [...failedProbePlans, badLinkPlan, crashPlan, lossPlan];
const allPlans = [calmPlan, ...faultPlans];

/** The public checks: short scripts and a few random runs. */
export const suite: Suite = {
  slug: "gossip-membership",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    createCheck("probes-everyone", [...probingPlans, ...faultPlans]),
    {
      name: "few-pings",
      promise: "A node sends at most 7 pings of its own in any 500 ms.",
      monitor: watchMembers(FewPings),
      plans: [manyRoundsPlan],
    },
    createCheck("answers", [firstProbesPlan, ...helpingPlans, ...probingPlans, ...faultPlans]),
    createCheck("fresh-seq", [...helpingPlans, ...allPlans]),
    createCheck("suspects-with-reason", allPlans),
    createCheck("time-to-refute", [...suspicionPlans, ...newsPlans, ...allPlans]),
    createCheck("detects", [...suspicionPlans, ...allPlans]),
    createCheck("newer-wins", [...newsPlans, ...suspicionPlans, ...allPlans]),
    createCheck("refutes", [...accusationPlans, ...allPlans]),
    createCheck("spreads-news", [...newsPlans, ...allPlans]),
    createCheck("few-messages", [calmPlan, largePlan, ...faultPlans]),
    createCheck("recovers", [crashPlan]),
  ],
  demos: [
    {
      about: "n1 and n2 can't reach each other. When a ping between them gets no ack, n3 pings " +
        "the target instead, so nobody is suspected.",
      plan: planCluster("Bad link", 3, "partition n1 | n2\nrun 600ms"),
    },
    {
      about: "n3 is cut off long enough to be suspected. When it hears of that, it raises its " +
        "incarnation, and the others consider it alive again.",
      plan: planCluster("False alarm", 3, "partition n1 n2 | n3\nrun 700ms\nheal\nrun 600ms"),
    },
    {
      about: "n2 crashes, and n1 suspects it and declares it dead. n1 keeps pinging it, so n2 " +
        "hears of its own death after the restart, and refutes it.",
      plan: planCluster("Back from the dead", 2, "crash n2\nrun 3600ms\nrestart n2\nrun 500ms"),
    },
  ],
};

/** Creates a plan in which no probe fails, for the stages before failed probes. */
function planAckingPeers(name: string, lines: readonly string[], peers = ["n2", "n3"]): Plan {
  return planScriptedPeers(name, lines, createCluster(["n1"], peers, AckingPeer));
}

/** Returns lines in which n1 hears of suspicions of n3, less than a second apart. */
function scriptSuspicions(incarnations: readonly number[]): string[] {
  return incarnations.map((each) => `${scriptNews("n3", "suspect", each)}\nrun 900ms\ndeliver all`);
}
