import { planWalks, PROFILES, scriptedPlan, scriptPeerMessage, type Suite } from "@/engine/mod.ts";
import {
  cluster,
  crashInHandler,
  dropInFlight,
  elect,
  electIfAllowed,
  followerLog,
  RAFT_ADAPTER,
  RAFT_PROPERTIES,
  raftCheck,
  raftDemos,
  randomCommands,
  replicate,
  singleNodeWithScriptedPeers,
  watchProgress,
} from "@/engine/raft/mod.ts";
import { planEachCrash } from "@/exercises/raft-election/plan_each_crash.ts";
import { LATE_SAVE_PLANS } from "./late_save_plans.ts";
import { WORLD } from "./world.ts";

export const EXPORTS = { RaftNode: "class" } as const;

const threeNodeScenario = cluster(3);

const scriptVoteRequest = (from: string, term: number) =>
  scriptPeerMessage(from, "n1", {
    type: "RequestVote",
    term,
    candidateId: from,
    lastLogIndex: 0,
    lastLogTerm: 0,
  });

const scriptVoteReply = (term: number, voteGranted: boolean) =>
  scriptPeerMessage("n2", "n1", { type: "RequestVoteReply", term, voteGranted });

const scriptAppendEntries = (message: object, leaderId = "n2") =>
  scriptPeerMessage(leaderId, "n1", {
    type: "AppendEntries",
    term: 1,
    leaderId,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: [],
    leaderCommit: 0,
    ...message,
  });

const createEntry = (body: string, term = 1) => ({
  term,
  command: { id: `id of ${body}`, client: "client", body },
});

const POWER_CUT_SCRIPT = "power off n1\nrestart n1\n";

const noFaultsPlan = scriptedPlan(
  "a calm day",
  threeNodeScenario,
  "settle",
);

const oldLeaderPlan = scriptedPlan(
  "a leader of term 5, a crash, a leader of term 4",
  singleNodeWithScriptedPeers,
  scriptAppendEntries({ term: 5 }) + POWER_CUT_SCRIPT + scriptAppendEntries({ term: 4 }, "n3"),
);

const crashedCandidatePlan = scriptedPlan(
  "a candidate that crashes",
  singleNodeWithScriptedPeers,
  "urge n1 > n2\n".repeat(2) + POWER_CUT_SCRIPT + scriptVoteRequest("n3", 1) +
    scriptVoteRequest("n3", 2),
);

/** n1 refuses, so neither its vote nor its log gives it another reason to save. */
const REFUSED_LEADER_SCRIPT = scriptAppendEntries({ term: 5, prevLogIndex: 1, prevLogTerm: 1 });
const OLD_LEADER_SCRIPT = scriptAppendEntries({}, "n3");
const FIRST_ENTRY_SCRIPT = scriptAppendEntries({ entries: [createEntry("a")] });
/** n1's replies to an old candidate show its term before and after a crash. */
const TERM_AROUND_CRASH_SCRIPT = scriptVoteRequest("n3", 2) + POWER_CUT_SCRIPT +
  scriptVoteRequest("n3", 2);

const termPlans = [
  oldLeaderPlan,
  crashedCandidatePlan,
  scriptedPlan(
    "a refused leader, and a crash",
    singleNodeWithScriptedPeers,
    REFUSED_LEADER_SCRIPT + POWER_CUT_SCRIPT + OLD_LEADER_SCRIPT,
  ),
  scriptedPlan(
    "a refused candidate, and a crash",
    singleNodeWithScriptedPeers,
    FIRST_ENTRY_SCRIPT + scriptVoteRequest("n3", 5) + POWER_CUT_SCRIPT + scriptAppendEntries({}),
  ),
  scriptedPlan(
    "a candidate is refused, and crashes",
    singleNodeWithScriptedPeers,
    "urge n1 > n2\n" + scriptVoteReply(5, false) + TERM_AROUND_CRASH_SCRIPT,
  ),
  scriptedPlan(
    "a leader is refused, and crashes",
    singleNodeWithScriptedPeers,
    "urge n1 > n2\n" + scriptVoteReply(1, true) +
      scriptPeerMessage("n2", "n1", { type: "AppendEntriesReply", term: 5, success: false }) +
      TERM_AROUND_CRASH_SCRIPT,
  ),
  planEachCrash("a crash while adopting a term", singleNodeWithScriptedPeers, (count) => [
    crashInHandler(REFUSED_LEADER_SCRIPT, count),
    OLD_LEADER_SCRIPT,
  ]),
  planEachCrash("a crash while starting an election", singleNodeWithScriptedPeers, (count) => [
    `urge n1 > n2\ntimeout n1, crash after ${count}\nrestart n1`,
    scriptVoteRequest("n3", 1),
    scriptVoteRequest("n3", 2),
  ]),
];

const ownVotePlan = scriptedPlan(
  "a first election, a crash, a rival",
  singleNodeWithScriptedPeers,
  "urge n1 > n2\n" + POWER_CUT_SCRIPT + scriptVoteRequest("n3", 1),
);

/** A node that waits for a leader after it starts may vote only after its own timeout. */
const lateVotePlan = scriptedPlan(
  "a timeout, a vote, a crash, a rival",
  singleNodeWithScriptedPeers,
  "urge n1 > n2\n" + scriptVoteRequest("n2", 5) + POWER_CUT_SCRIPT + scriptVoteRequest("n3", 5),
);

const tornVotePlan = planEachCrash("a crash while voting", singleNodeWithScriptedPeers, (count) => [
  scriptVoteRequest("n2", 1),
  crashInHandler(scriptVoteRequest("n3", 2), count),
  scriptVoteRequest("n3", 1),
  scriptVoteRequest("n2", 2),
]);

/** n1 runs the program. n2 and n3 are scripted peers, and both are candidates in term 1. */
const twoCandidatesPlan = scriptedPlan(
  "a vote, a crash, another candidate",
  singleNodeWithScriptedPeers,
  `${scriptVoteRequest("n2", 1)}
  crash n1
  restart n1
  ${scriptVoteRequest("n3", 1)}`,
);

/** n1 accepts two entries from n2 and crashes. n2 then sends the entries after them. */
const acknowledgedEntryPlan = scriptedPlan(
  "acknowledged, then a crash",
  singleNodeWithScriptedPeers,
  `${
    scriptAppendEntries({
      entries: [createEntry("a"), createEntry("b")],
      leaderCommit: 1,
    })
  }
  crash n1
  restart n1
  ${
    scriptAppendEntries({
      prevLogIndex: 2,
      prevLogTerm: 1,
      entries: [createEntry("c")],
      leaderCommit: 3,
    })
  }
  settle 100ms`,
);

/** n3 replaces n1's only entry, so the log changes and keeps its length. */
const replacedEntryPlan = scriptedPlan(
  "replaced, then a crash",
  singleNodeWithScriptedPeers,
  FIRST_ENTRY_SCRIPT +
    scriptAppendEntries({ term: 2, entries: [createEntry("x", 2)] }, "n3") +
    POWER_CUT_SCRIPT +
    scriptAppendEntries({ term: 2, prevLogIndex: 1, prevLogTerm: 2 }, "n3"),
);

const SECOND_ENTRY_SCRIPT = scriptAppendEntries({
  prevLogIndex: 1,
  prevLogTerm: 1,
  entries: [createEntry("b")],
});
const AFTER_SECOND_ENTRY = { prevLogIndex: 2, prevLogTerm: 1 };

const logPlans = [
  acknowledgedEntryPlan,
  replacedEntryPlan,
  scriptedPlan(
    "cut, then a crash",
    singleNodeWithScriptedPeers,
    FIRST_ENTRY_SCRIPT + SECOND_ENTRY_SCRIPT +
      scriptAppendEntries({ term: 2, entries: [createEntry("x", 2)] }, "n3") + POWER_CUT_SCRIPT +
      scriptAppendEntries({ ...AFTER_SECOND_ENTRY, term: 3 }),
  ),
  scriptedPlan(
    "a known entry and a new one, then a crash",
    singleNodeWithScriptedPeers,
    FIRST_ENTRY_SCRIPT + scriptAppendEntries({ entries: [createEntry("a"), createEntry("b")] }) +
      POWER_CUT_SCRIPT + scriptAppendEntries(AFTER_SECOND_ENTRY),
  ),
  // The second entry makes n1 save after it has applied the first.
  scriptedPlan(
    "applied, then a crash",
    singleNodeWithScriptedPeers,
    scriptAppendEntries({ entries: [createEntry("a")], leaderCommit: 1 }) + SECOND_ENTRY_SCRIPT +
      POWER_CUT_SCRIPT +
      scriptAppendEntries({ ...AFTER_SECOND_ENTRY, leaderCommit: 1 }) + "settle 100ms",
  ),
  planEachCrash("a crash while appending", singleNodeWithScriptedPeers, (count) => [
    FIRST_ENTRY_SCRIPT,
    crashInHandler(SECOND_ENTRY_SCRIPT, count),
    scriptAppendEntries(AFTER_SECOND_ENTRY),
  ]),
];

/** Only n1 and n2 have "a". If n1 forgets it, n3 can win with n1's vote. */
const crashedLeaderPlan = scriptedPlan(
  "a leader crashes after its answer",
  threeNodeScenario,
  `
  ${elect("n1", "n2", "n3")}
  ${replicate("n1", "n2", "a")}
  ${dropInFlight("n1", "n3")}
  ${POWER_CUT_SCRIPT}
  ${electIfAllowed("n3", "n1")}
  ${replicate("n3", "n1", "b")}
  `,
);

/** All nodes crash, and must still know the commands that they have acknowledged. */
const ALL_CRASH_SCRIPT = `
  ${elect("n1", "n2", "n3")}
  ${replicate("n1", "n2 n3", "a")}
  crash n1
  crash n2
  crash n3
  restart n1
  restart n2
  restart n3
  ${elect("n2", "n1", "n3")}
  ${replicate("n2", "n1 n3", "b")}
`;

const allCrashPlan = scriptedPlan("all crash", threeNodeScenario, ALL_CRASH_SCRIPT);

const recoveryPlan = scriptedPlan(
  "all crash, and all is well again",
  threeNodeScenario,
  `${ALL_CRASH_SCRIPT}\nsettle`,
);

const randomPlan = planWalks(
  "three nodes that crash",
  { ...threeNodeScenario, commands: randomCommands(20, 2_000), faults: PROFILES.crashes },
  10,
);

/** The public checks: one node among scripted peers, scripted clusters, and random runs. */
export const suite: Suite = {
  slug: "raft-persistence",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    raftCheck(RAFT_PROPERTIES.messageShape, [twoCandidatesPlan, allCrashPlan, randomPlan]),
    raftCheck(RAFT_PROPERTIES.oneVotePerTerm, [
      twoCandidatesPlan,
      ownVotePlan,
      ...termPlans,
      tornVotePlan,
      lateVotePlan,
      randomPlan,
    ]),
    raftCheck(RAFT_PROPERTIES.termMonotone, [...termPlans, twoCandidatesPlan, randomPlan]),
    {
      name: "keeps-its-log",
      promise: "After a crash, a follower's log has every entry that it had accepted.",
      monitor: () => followerLog(RAFT_ADAPTER, "n1", "crashes"),
      plans: logPlans,
    },
    {
      name: "rebuilds-what-is-committed",
      promise: "A restarted node applies the entries that its leader has committed, and no others.",
      monitor: () => followerLog(RAFT_ADAPTER, "n1", "applies"),
      plans: logPlans,
    },
    raftCheck(RAFT_PROPERTIES.applyInOrder, [acknowledgedEntryPlan, allCrashPlan, randomPlan]),
    raftCheck(RAFT_PROPERTIES.answeredStays, [
      crashedLeaderPlan,
      ...LATE_SAVE_PLANS,
      allCrashPlan,
      randomPlan,
    ]),
    {
      name: "goes-on",
      promise: "After all faults have ended, new commands are applied on every node.",
      monitor: (_, { nodes }) => watchProgress(nodes, "applied everywhere"),
      plans: [noFaultsPlan, recoveryPlan],
    },
  ],
  demos: raftDemos(cluster, { hasCommands: true }),
};
