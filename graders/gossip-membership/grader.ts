// hidden: truthlab-hidden-7f3a
import {
  OUTAGE_MS_MAX,
  type Plan,
  planSwarm,
  planWalks,
  PROFILES,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import type { News, NodeId } from "@/exercises/gossip-membership/api.ts";
import { CHECK_NAMES, createCheck, EXPORTS } from "@/exercises/gossip-membership/checks.ts";
import { createCluster } from "@/exercises/gossip-membership/cluster.ts";
import {
  planCluster,
  planScriptedPeers,
  scriptMessage,
  scriptNews,
  scriptRequest,
  SETTLE,
  SETTLE_MS,
} from "@/exercises/gossip-membership/scripts.ts";
import { WORLD } from "@/exercises/gossip-membership/world.ts";
import { planRandomGossip } from "./plan_random_gossip.ts";

/** Times by which a suspicion must be over, and a silent peer dead, with a margin. */
const SUSPICION_MS = WORLD.deadlines.suspicionMax.ms + 500;
const DETECTION_MS = WORLD.deadlines.detection.ms + 500;

/** Returns a comment that says what n1 has reported last: see "Scripts" in docs/suites.md. */
function expectOpinion(data: Partial<News>): string {
  return `# @expect n1 note ${JSON.stringify({ data })}`;
}

// ---- Scripted peers ---------------------------------------------------------------------------

const EIGHT_PEERS = ["n2", "n10", "n11", "n12", "n21", "n100", "n101", "n111"];

/** n1 is the helper, n2 the target, and the scripted n3 and n4 ask. */
const HELPER_CLUSTER = createCluster(["n1", "n2"], ["n3", "n4"]);

/** Returns lines in which n1 gets the same message again and again. Default: for a whole suspicion. */
function scriptRepeatedNews(line: string, gapMs = 100, forMs = SUSPICION_MS): string[] {
  return Array.from({ length: forMs / gapMs }, () => `${line}\nrun ${gapMs}ms`);
}

const SCRIPTED_PEER_PLANS: readonly Plan[] = [
  planScriptedPeers("news in order", [
    scriptNews("n3", "alive", 1),
    scriptNews("n3", "suspect", 1),
    scriptNews("n3", "alive", 2),
    scriptNews("n3", "dead", 2),
  ]),
  planScriptedPeers(
    "incarnations of all sizes",
    [9, 10, 99, 100, 255, 256, 65_536, 2 ** 32, 2 ** 41].flatMap((incarnation) => [
      scriptNews("n3", "dead", incarnation),
      scriptNews("n3", "alive", incarnation - 1),
      scriptNews("n1", "suspect", incarnation),
      scriptNews("n1", "dead", incarnation - 2),
    ]),
  ),
  planScriptedPeers(
    "news at the same large incarnation",
    [5_000, 2 ** 41].flatMap((incarnation) => [
      ...(["alive", "suspect", "alive", "dead", "suspect"] as const)
        .map((status) => scriptNews("n3", status, incarnation)),
      scriptNews("n1", "suspect", incarnation),
      scriptNews("n1", "suspect", incarnation + 1),
      ...scriptRepeatedNews(scriptNews("n3", "suspect", incarnation + 1), 500),
    ]),
  ),
  planScriptedPeers(
    "the same suspicion, again and again",
    scriptRepeatedNews(scriptNews("n3", "suspect", 1)),
  ),
  planScriptedPeers(
    "old news of a suspect, again and again",
    [scriptNews("n3", "suspect", 2), ...scriptRepeatedNews(scriptNews("n3", "alive", 1))],
  ),
  planScriptedPeers(
    "old news that a silent peer is alive, again and again",
    scriptRepeatedNews(scriptNews("n3", "alive", 0), 40, DETECTION_MS),
  ),
  planScriptedPeers("a peer refutes many accusations, and then falls silent", [
    ...Array.from({ length: 70 }, (_, incarnation) => [
      scriptNews("n3", "suspect", incarnation),
      ...incarnation % 2 === 0 ? [] : [scriptNews("n3", "dead", incarnation)],
      scriptNews("n3", "alive", incarnation + 1),
    ]).flat(),
    expectOpinion({ node: "n3", status: "alive", incarnation: 70 }),
    `run ${DETECTION_MS}ms`,
  ]),
  // One pause for each stage of a probe.
  ...[30, 100, 170].map((afterMs) =>
    planScriptedPeers(`the longest pause, ${afterMs} ms into a suspicion`, [
      scriptNews("n3", "suspect", 1),
      expectOpinion({ node: "n3", status: "suspect" }),
      `run ${afterMs}ms\npause n1\nwait ${OUTAGE_MS_MAX}ms\nresume n1\nrun ${DETECTION_MS}ms`,
    ])
  ),
  planScriptedPeers(
    "an old ack, again and again",
    scriptRepeatedNews(scriptMessage("n2", { type: "ack", seq: 1_000_000, news: [] })),
  ),
  // Wherever the program's timeout is, one suspicion begins less than a second before it.
  ...[500, 900].flatMap((gapMs) =>
    [false, true].map((isRefuted) =>
      planScriptedPeers(
        `a new suspicion every ${gapMs} ms${isRefuted ? ", each refuted" : ""}`,
        Array.from({ length: 7 }, (_, index) => [
          ...isRefuted ? [scriptNews("n3", "alive", index + 1)] : [],
          scriptNews("n3", "suspect", index + 1),
          `run ${gapMs}ms`,
        ]).flat(),
      )
    )
  ),
  scriptedPlan(
    "news about everyone at once",
    createCluster(["n1"], EIGHT_PEERS),
    scriptMessage("n2", {
      type: "ping",
      seq: 0,
      news: EIGHT_PEERS.map((node) => ({
        node,
        status: node === "n2" ? "alive" : "suspect",
        incarnation: 1,
      })),
    }) + `\nrun ${SUSPICION_MS}ms`,
  ),
  planRandomGossip("random messages from two peers", ["n2", "n3"]),
  planRandomGossip("random messages from eight peers", EIGHT_PEERS),
  // One of the requests comes just before the program's next period.
  scriptedPlan(
    "the target answers a helper slowly",
    HELPER_CLUSTER,
    Array.from(
      { length: 6 },
      (_, seq) => `pause n2\n${scriptRequest("n3", seq)}\nrun 88ms\nresume n2\nrun 22ms
      # @expect n1 deliver {"from":"n2"}`,
    ).join("\n"),
  ),
  scriptedPlan(
    "many requests for the same target at once",
    HELPER_CLUSTER,
    Array.from(
      { length: 20 },
      (_, seq) => `${scriptRequest("n3", seq)}\n${scriptRequest("n4", seq)}`,
    )
      .join("\n") + "\nrun 50ms",
  ),
  scriptedPlan(
    "many requests for a silent target, and then for another",
    HELPER_CLUSTER,
    Array.from({ length: 260 }, (_, seq) => `${scriptRequest("n3", seq, "n4")}\nrun 10ms\n`)
      .join("") + `${scriptRequest("n3", 260)}\nrun 50ms`,
  ),
  scriptedPlan(
    "requests with large numbers",
    HELPER_CLUSTER,
    [5_000, 2 ** 41].map((seq) => `${scriptRequest("n3", seq)}\nrun 50ms`).join("\n"),
  ),
  scriptedPlan(
    "an ack from before the helper's restart",
    HELPER_CLUSTER,
    `${scriptRequest("n3", 1)}\ndeliver n1>n2 all\ncrash n1\nrestart n1
    ${scriptRequest("n3", 2, "n4")}
    # @expect n1 send {"to":"n4","message":{"type":"ping","seq":0}}
    deliver n2>n1 all
    # @expect n1 deliver {"message":{"type":"ack","seq":0}}`,
  ),
  // The requests from all lives of n1 reach n5 together. Some lives first help n6, so the same numbers
  // stand for other targets. n1 runs the program, which may never use a number again.
  scriptedPlan(
    "a helper gets requests from before and after a restart",
    createCluster(["n1", "n2", "n3", "n4", "n5"], ["n6"]),
    [
      "partition n1 | n2 n3 n4\npause n5",
      ...[0, 0, 1, 0, 1, 0, 1, 0].flatMap((requestCount, life) => [
        "crash n1\nrestart n1",
        ...Array(requestCount).fill(scriptRequest("n6", life)),
        "run 700ms",
      ]),
      "resume n5\ndeliver n1>n5 all?\nrun 50ms",
    ].join("\n"),
  ),
  ...["+", "-"].map((sign) =>
    planScriptedPeers(`the clock jumps by ${sign}1 hour during a suspicion`, [
      scriptNews("n3", "suspect", 1),
      expectOpinion({ node: "n3", status: "suspect" }),
      `skew n1 ${sign}3600000ms\nrun ${SUSPICION_MS}ms`,
    ])
  ),
];

// ---- Whole clusters ---------------------------------------------------------------------------

/** Returns lines in which a node crashes, and n1 has time to report it dead. */
function scriptDeath(node: NodeId, details: Partial<News> = {}): string {
  const expectation = expectOpinion({ node, status: "dead", ...details });
  return `crash ${node}\nrun ${DETECTION_MS}ms\n${expectation}`;
}

/** A bad link, and then a crash. These show whether three nodes have become slower. */
const NEW_FAULTS = `partition n1 | n3\nrun 1500ms\nheal\n${scriptDeath("n3")}\n${SETTLE}`;

const CLUSTER_PLANS: readonly Plan[] = [
  planCluster("nothing goes wrong", 3, "settle 1500ms"),
  planCluster("the only peer crashes", 2, `${scriptDeath("n2")}\n${SETTLE}`),
  planCluster("a node crashes", 3, `run 1000ms\n${scriptDeath("n3")}\n${SETTLE}`),
  planCluster("a bad link", 3, "cut n1 > n2\nrun 3000ms"),
  planCluster("two bad links", 4, "partition n1 | n2 n3\nrun 4000ms"),
  planCluster("two nodes need the same helper", 4, "partition n1 n2 | n3\nrun 4000ms"),
  planCluster(
    "two sides declare each other dead",
    4,
    `partition n1 n2 | n3 n4\nrun 6000ms\n${expectOpinion({ status: "dead" })}\n${SETTLE}`,
  ),
  planCluster(
    "a node is buried three times, and restarts",
    2,
    `${"crash n2\nrun 4000ms\nrestart n2\nrun 1000ms\n".repeat(3)}${
      scriptDeath("n2", { incarnation: 3 })
    }\n${SETTLE}`,
  ),
  planCluster("a large cluster loses a node", 9, `${scriptDeath("n9")}\n${SETTLE}`),
  planCluster(
    "a large cluster loses most of its nodes, and then a link",
    9,
    `${[2, 3, 4, 5, 6].map((number) => `crash n${number}\n`).join("")}run ${DETECTION_MS}ms
    partition n1 | n9\nrun ${DETECTION_MS}ms\n${SETTLE}`,
  ),
  planCluster(
    "one node of a large cluster hears nothing",
    9,
    `cut n2 n3 n4 n5 n6 n7 n8 n9 > n1\nrun ${DETECTION_MS}ms\n${SETTLE}`,
  ),
  // Only a large cluster shows a burst of pings, and few runs of the swarm are large and long.
  ...Object.entries({
    "pauses for a whole round": "pause n1\nrun 4500ms\nresume n1",
    "restarts": "crash n1\nrun 4500ms\nrestart n1",
    "sees its clock jump ahead": "skew n1 +60000ms",
    "sees its clock jump back": "skew n1 -60000ms",
  }).map(([what, fault]) =>
    planCluster(`one node of a large cluster ${what}`, 9, `run 500ms\n${fault}\nrun 4500ms`)
  ),
  // n3 is alone, while the others keep asking each other about it. One `linger` would pause them.
  planCluster(
    "the longest outage",
    3,
    `partition n1 n2 | n3\n${`linger ${OUTAGE_MS_MAX / 2}ms\n`.repeat(2)}${SETTLE}\n${NEW_FAULTS}`,
  ),
  // A timer from the first crash may still be running.
  planCluster(
    "a crash after a long calm",
    3,
    `crash n3\nrun 4500ms\nrestart n3\nrun 65000ms\n${NEW_FAULTS}`,
  ),
  planWalks("acks come late and twice", {
    ...createCluster(["n1", "n2", "n3", "n4"]),
    faults: { ...PROFILES.lossy, loss: 0.2, duplication: 0.2, slow: 0.3, slowMs: [30, 400] },
    stepsMax: 400,
  }, 12),
  planSwarm(WORLD, {
    work: 40_000,
    setUp: (nodes) => ({ ...createCluster(nodes), faults: { delayMs: [1, 10] } }),
    recovery: { forMs: SETTLE_MS },
  }),
];

const ALL_PLANS = [...SCRIPTED_PEER_PLANS, ...CLUSTER_PLANS];

export const suite: Suite = {
  slug: "gossip-membership",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "probes-everyone": "nothing goes wrong",
      "answers": "nothing goes wrong",
      "newer-wins": "news in order",
    },
    safetyRules: ["suspects-with-reason", "time-to-refute", "newer-wins"],
  },
  // Scripted peers never refute, so a cluster with them does not recover.
  checks: CHECK_NAMES.map((name) =>
    createCheck(name, name === "recovers" ? CLUSTER_PLANS : ALL_PLANS)
  ),
};
