import {
  combineMonitors,
  eventually,
  type Monitor,
  planWalks,
  PROFILES,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import {
  cluster,
  clusterWithDeadNodes,
  DONE_WITHIN_MS,
  dropInFlight,
  elect,
  followerLog,
  heartbeat,
  leaderReplies,
  leaderRetries,
  majorityOf,
  proposeUnreplicated,
  RAFT_ADAPTER,
  RAFT_CALLS,
  RAFT_PROPERTIES,
  RAFT_TIMING,
  raftCheck,
  raftDemos,
  randomCommands,
  RECOVERY_MS,
  replicate,
  singleNodeWithScriptedPeers,
  watchProgress,
} from "@/engine/raft/mod.ts";
import { NO_NEEDLESS_ELECTIONS } from "@/exercises/raft-election/no_needless_elections.ts";
import { ELECTIONS_USE_LOG } from "./elections_use_log.ts";
import {
  CONFLICT_PLANS,
  ELECTION_PLAN,
  FIRST_MESSAGE_PLANS,
  GAP_PLANS,
  REFUSED_HEARTBEATS_PLAN,
  STORING_PLANS,
} from "./follower_plans.ts";
import { NewEntryTerms } from "./new_entry_terms.ts";
import { WORLD } from "./world.ts";

export const EXPORTS = { RaftNode: "class" } as const;

const threeNodeScenario = cluster(3);
const twoNodeScenario = cluster(2);

const CALM_SCRIPT = `run 1000ms\nsettle`;

const noFaultsPlan = scriptedPlan("a calm day", threeNodeScenario, CALM_SCRIPT);

const ELECT_N1_SCRIPT = elect("n1", "n2", "n3");

// A deadline starts when the leader sends an entry, which may be with its next heartbeat.
const DEADLINE_SCRIPT = `settle ${DONE_WITHIN_MS + RAFT_TIMING.heartbeatMsMax}ms`;
const RETRY_SCRIPT = `settle ${RECOVERY_MS + RAFT_TIMING.heartbeatMsMax}ms`;

const unheardLeaderPlan = scriptedPlan(
  "a leader that nobody hears",
  threeNodeScenario,
  `${ELECT_N1_SCRIPT}partition n1 | n2 n3\ncommand n1 "a"\nrun 100ms`,
);

/** Each node that is not needed for a majority is dead. */
const bareMajorityPlans = [[2, 3], [3, 5]].map(([aliveCount, count]) =>
  scriptedPlan(
    `${aliveCount} of ${count} nodes are up`,
    clusterWithDeadNodes(count, aliveCount),
    `${ELECT_N1_SCRIPT}command n1 "a"\n${DEADLINE_SCRIPT}`,
  )
);

const minorityPlans = [4, 5].map((count) =>
  scriptedPlan(
    `an entry on 2 of ${count} nodes`,
    cluster(count),
    ELECT_N1_SCRIPT + replicate("n1", "n3", "a") + heartbeat("n1", "n3"),
  )
);

/** A command arrives before the last one is confirmed, so a majority never has the whole log. */
const busyLeaderPlan = scriptedPlan(
  "a steady stream of commands",
  { ...clusterWithDeadNodes(3, 2), faults: { delayMs: [25, 25] } },
  ELECT_N1_SCRIPT +
    Array.from({ length: 70 }, (_, index) => `command n1 ${index + 1}\nsettle 45ms\n`).join(""),
);

/** n2 confirms what n1 has sent so far. Before that reply arrives, n1 gets another command. */
const LATE_REPLY_SCRIPT = `
  urge n1 > n2
  deliver n1>n2 all
  await n2 > n1
  command n1 "new"
  deliver n2>n1 all
  urge n1 > n2
`;

const lateReplyPlan = scriptedPlan(
  "a reply for the first of two commands",
  threeNodeScenario,
  `${ELECT_N1_SCRIPT}command n1 "a"${LATE_REPLY_SCRIPT}`,
);

/** n2 has an entry that n1 lacks, so the length of its log says nothing about n1's entries. */
const longerLogPlan = scriptedPlan(
  "a follower with a longer log",
  threeNodeScenario,
  elect("n2", "n1", "n3") + proposeUnreplicated("n2", "n1 n3", "a") + elect("n1", "n3") +
    LATE_REPLY_SCRIPT,
);

const secondTermPlan = scriptedPlan(
  "a command in the second term",
  threeNodeScenario,
  elect("n2", "n1", "n3") + ELECT_N1_SCRIPT + `command n1 "a"\n${CALM_SCRIPT}`,
);

const twoTermsPlan = scriptedPlan(
  "a command in each of two terms",
  twoNodeScenario,
  elect("n2", "n1") + replicate("n2", "n1", "a") + elect("n1", "n2") + replicate("n1", "n2", "b"),
);

const lostMessagesPlan = scriptedPlan(
  "an entry is lost, and then its reply",
  twoNodeScenario,
  `
  ${elect("n1", "n2")}
  ${proposeUnreplicated("n1", "n2", "a")}
  urge n1 > n2
  deliver n1>n2 all
  ${dropInFlight("n2", "n1")}
  ${RETRY_SCRIPT}
  `,
);

/** n2 wins the term in which n1 got its command. */
const candidatePlan = scriptedPlan(
  "a client asks a candidate",
  threeNodeScenario,
  `urge n1 > n2\ncommand n1 "a"\n` + elect("n2", "n3") + replicate("n2", "n1 n3", "b") +
    heartbeat("n2", "n1 n3").repeat(2),
);

const twoClientsPlan = scriptedPlan(
  "one client asks the leader, and one a follower",
  twoNodeScenario,
  "settle",
);

/** The first messages are lost, so that one reply commits all three entries. */
const THREE_CLIENTS_SCRIPT = `
  ${ELECT_N1_SCRIPT}
  command n1 "a"
  command n1 "b"
  command n1 "c"
  ${dropInFlight("n1", "n2 n3")}
  run 130ms
`;

const threeClientsPlan = scriptedPlan(
  "three clients at once",
  threeNodeScenario,
  THREE_CLIENTS_SCRIPT,
);

const waitingClientsPlan = scriptedPlan(
  "three clients wait for their answers",
  threeNodeScenario,
  `${THREE_CLIENTS_SCRIPT}settle ${DONE_WITHIN_MS + 1_000}ms`,
);

/** n3 misses two entries. The next leader assumes that it has them. */
const FOLLOWER_BEHIND_SCRIPT = `
  ${ELECT_N1_SCRIPT}
  ${replicate("n1", "n2", "a")}
  ${replicate("n1", "n2", "b")}
  ${heartbeat("n1", "n2").repeat(2)}
  ${dropInFlight("n1", "n3")}
  ${elect("n2", "n1")}
  run 70ms
`;

const followerBehindPlan = scriptedPlan(
  "a follower that is behind",
  threeNodeScenario,
  FOLLOWER_BEHIND_SCRIPT,
);

const catchUpPlan = scriptedPlan(
  "a follower that is behind, and a new command",
  threeNodeScenario,
  FOLLOWER_BEHIND_SCRIPT + "settle",
);

const repeatedRefusalPlan = scriptedPlan(
  "two refusals of the same entry",
  threeNodeScenario,
  `
  ${ELECT_N1_SCRIPT}
  ${replicate("n1", "n2", "a")}
  ${elect("n2", "n1")}
  urge n2 > n3
  deliver n2>n3 all
  await n3 > n2
  deliver n3>n2 all
  urge n2 > n3
  `,
);

/** n2 must refuse n1, although its log is long enough. */
const scriptOtherLog = (bodies: readonly string[]) => `
  ${elect("n2", "n1", "n3")}
  ${bodies.map((body) => proposeUnreplicated("n2", "n1 n3", body)).join("")}
  ${elect("n3", "n1")}
  ${replicate("n3", "n1", "a")}
  ${heartbeat("n3", "n1").repeat(2)}
  ${elect("n1", "n3")}
  ${dropInFlight("n3", "n2")}
  ${dropInFlight("n1", "n2")}
`;

const longRefusalPlan = scriptedPlan(
  "a refusal from a longer log",
  threeNodeScenario,
  scriptOtherLog(["x", "y"]) + LATE_REPLY_SCRIPT,
);

const otherTermPlan = scriptedPlan(
  "a follower whose last entry has another term",
  threeNodeScenario,
  `${scriptOtherLog(["x"])}command n1 "b"\n${RETRY_SCRIPT}`,
);

/** n1 copies an entry of the previous term to a majority, and only then gets a command. */
const inheritedEntryPlan = scriptedPlan(
  "an old entry, and then a new one",
  clusterWithDeadNodes(4, 3),
  elect("n3", "n1", "n2") + replicate("n3", "n1", "old") + dropInFlight("n3", "n2") +
    elect("n1", "n2", "n3") + heartbeat("n1", "n2 n3") + LATE_REPLY_SCRIPT + DEADLINE_SCRIPT,
);

/**
 * The case of figure 8 in the Raft paper: "old" reaches a majority, and "newer" can still replace
 * it. A node that has missed a term needs two elections to win.
 */
const oldEntryPlan = scriptedPlan(
  "an old entry on a majority",
  threeNodeScenario,
  `
  ${ELECT_N1_SCRIPT}
  ${proposeUnreplicated("n1", "n2 n3", "old")}
  ${elect("n3", "n2")}
  ${proposeUnreplicated("n3", "n1 n2", "newer")}
  ${elect("n1", "n2")}
  ${heartbeat("n1", "n2").repeat(2)}
  ${dropInFlight("n1", "n3")}
  ${elect("n3", "n2")}
  ${replicate("n3", "n1 n2", "last")}
  `,
);

/** Of five nodes, only n2 gets n1's entries. n3 replaces them in n1's log, and n1 wins again. */
const scriptComeback = ({ before = "", after = "" }) => `
  ${ELECT_N1_SCRIPT}
  command n1 "a"
  command n1 "b"
  urge n1 > n2
  deliver n1>n2 all
  await n2 > n1
  ${before}
  ${dropInFlight("n1", "n3 n4 n5")}
  ${elect("n3", "n4", "n5")}
  ${replicate("n3", "n1", "x")}
  ${elect("n1", "n4", "n5")}
  command n1 "y"
  ${after}
  ${heartbeat("n1", "n4").repeat(3)}
`;

const comebackPlans = [
  scriptedPlan(
    "a leader that wins again",
    cluster(5),
    scriptComeback({ before: "deliver n2>n1 all" }),
  ),
  scriptedPlan(
    "a reply from an earlier term",
    cluster(5),
    scriptComeback({ after: "deliver n2>n1 all" }),
  ),
];

/** A leader is cut off and keeps accepting commands, which must never be committed. */
const isolatedLeaderPlan = scriptedPlan(
  "an isolated leader",
  threeNodeScenario,
  `
  urge n1 > n2
  deliver all
  command n1 "a"
  deliver all
  partition n1 | n2 n3
  command n1 "lost"
  urge n2 > n3
  exchange n2 n3
  command n2 "b"
  exchange n2 n3
  heal
  run 1000ms
  `,
);

const randomPlan = planWalks(
  "three nodes, split now and then",
  { ...threeNodeScenario, commands: randomCommands(20, 2_000), faults: PROFILES.split },
  10,
);

const safetyPlans = [
  unheardLeaderPlan,
  lateReplyPlan,
  threeClientsPlan,
  candidatePlan,
  followerBehindPlan,
  isolatedLeaderPlan,
  oldEntryPlan,
  randomPlan,
];

const followerPlans = [...STORING_PLANS, ...GAP_PLANS, ...CONFLICT_PLANS];

/**
 * Hides a scripted leader's messages from the monitor. No client has sent their commands, so it
 * would take them for empty entries, which a node may skip.
 */
function watchFollowerOrder(): Monitor {
  const monitor = RAFT_PROPERTIES.applyInOrder.watch();
  return {
    observe: (moment, observation) =>
      observation.kind === "send" ? undefined : monitor.observe(moment, observation),
    hasJudged: () => monitor.hasJudged?.(),
    describeProgress: () => monitor.describeProgress?.(),
  };
}

/** Its promise leaves out the rule for old terms, which comes five stages after this check. */
const COMMIT_BY_MAJORITY = {
  ...RAFT_PROPERTIES.commitByMajority,
  promise: "An entry is applied only after it is committed, which takes a majority.",
};

/** The public checks: one node among scripted peers, scripted clusters, and random runs. */
export const suite: Suite = {
  slug: "raft-replication",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    raftCheck(RAFT_PROPERTIES.messageShape, [
      ...followerPlans,
      noFaultsPlan,
      repeatedRefusalPlan,
      randomPlan,
    ]),
    {
      name: "answers-heartbeats",
      promise: "A node answers the AppendEntries of its leader.",
      monitor: () =>
        eventually({
          what: "n1 answered its leader's AppendEntries",
          withinMs: RAFT_TIMING.answerMsMax,
          withinWords: "the time for an answer",
          awaited: { ...RAFT_CALLS.send("n2", "AppendEntriesReply"), nodes: ["n1"] },
          isAsked: ({ kind }, { node }) => kind === "deliver" && node === "n1",
          isGood: (observation) =>
            observation.kind === "send" &&
            Object(observation.message).type === "AppendEntriesReply",
        }),
      plans: FIRST_MESSAGE_PLANS,
    },
    {
      name: "accepts-what-follows",
      promise:
        "A follower accepts entries exactly if they follow one that it has accepted, and that no leader has replaced.",
      monitor: () => followerLog(RAFT_ADAPTER, "n1", "answers"),
      plans: [...GAP_PLANS, ...CONFLICT_PLANS, ...FIRST_MESSAGE_PLANS],
    },
    {
      name: "applies-what-is-committed",
      promise: "A follower applies the entries that its leader has committed, and no others.",
      monitor: () => followerLog(RAFT_ADAPTER, "n1", "applies"),
      plans: followerPlans,
    },
    {
      ...raftCheck(RAFT_PROPERTIES.applyInOrder, [...STORING_PLANS, inheritedEntryPlan]),
      monitor: (_, { nodes }) =>
        nodes === singleNodeWithScriptedPeers.nodes
          ? watchFollowerOrder()
          : RAFT_PROPERTIES.applyInOrder.watch(),
    },
    raftCheck(ELECTIONS_USE_LOG, [ELECTION_PLAN]),
    raftCheck(NO_NEEDLESS_ELECTIONS, [REFUSED_HEARTBEATS_PLAN]),
    {
      name: "entry-term",
      promise: "A new entry has the term of the leader that appends it.",
      monitor: () => new NewEntryTerms(),
      plans: [twoTermsPlan],
    },
    raftCheck(RAFT_PROPERTIES.applyWhatWasAsked, [secondTermPlan]),
    raftCheck(RAFT_PROPERTIES.leaderAppendOnly, [
      lateReplyPlan,
      noFaultsPlan,
      busyLeaderPlan,
      twoTermsPlan,
    ]),
    {
      name: "majority-is-enough",
      promise: "A majority of the nodes is enough to apply commands.",
      monitor: (_, { nodes }) =>
        leaderRetries(RAFT_ADAPTER, nodes.slice(0, majorityOf(nodes.length)), DONE_WITHIN_MS),
      plans: [...bareMajorityPlans, busyLeaderPlan, inheritedEntryPlan],
    },
    {
      name: "sends-again",
      promise:
        "Even if messages are lost, every node gets the entries of a leader that stays, and applies them.",
      monitor: combineMonitors(
        (_, { nodes }) => leaderRetries(RAFT_ADAPTER, nodes, RECOVERY_MS),
        // These runs have no late commands, so this only reports a flood of refusals.
        (_, { nodes }) => watchProgress(nodes, "applied everywhere"),
      ),
      plans: [lostMessagesPlan, otherTermPlan],
    },
    {
      name: "replicates",
      promise: "Commands are applied on every node.",
      monitor: (_, { nodes }) => watchProgress(nodes, "applied everywhere"),
      plans: [noFaultsPlan, secondTermPlan, catchUpPlan],
    },
    raftCheck(RAFT_PROPERTIES.stateMachineSafety, safetyPlans),
    raftCheck(COMMIT_BY_MAJORITY, [
      ...safetyPlans,
      ...minorityPlans,
      ...comebackPlans,
      longerLogPlan,
      busyLeaderPlan,
      longRefusalPlan,
      inheritedEntryPlan,
    ]),
    raftCheck(RAFT_PROPERTIES.leaderAuthority, [candidatePlan]),
    raftCheck(RAFT_PROPERTIES.answerAfterApply, safetyPlans),
    {
      name: "answers-every-client",
      promise: "A leader tells each client when its command is done.",
      monitor: () => leaderReplies(RAFT_ADAPTER, DONE_WITHIN_MS),
      plans: [waitingClientsPlan],
    },
    {
      name: "ignores-no-command",
      promise: "A node that does not lead refuses a command, or gets it into the leader's log.",
      monitor: (_, { nodes }) => watchProgress(nodes, "none ignored"),
      plans: [twoClientsPlan],
    },
  ],
  demos: raftDemos(cluster, { hasCommands: true }),
};
