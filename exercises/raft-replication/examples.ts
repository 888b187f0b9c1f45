import {
  eventually,
  planWalks,
  PROFILES,
  scriptedPlan,
  scriptPeerMessage,
  type Suite,
} from "@/engine/mod.ts";
import {
  cluster,
  DONE_WITHIN_MS,
  dropInFlight,
  elect,
  followerLog,
  heartbeat,
  leaderReplies,
  proposeUnreplicated,
  RAFT_ADAPTER,
  RAFT_CALLS,
  RAFT_PROPERTIES,
  RAFT_TIMING,
  raftCheck,
  raftDemos,
  randomCommands,
  recoveryScript,
  replicate,
  singleNodeWithScriptedPeers,
  watchProgress,
} from "@/engine/raft/mod.ts";
import { WORLD } from "./world.ts";

export const EXPORTS = { RaftNode: "class" } as const;

const threeNodeScenario = cluster(3);

const noFaultsPlan = scriptedPlan(
  "a calm day",
  threeNodeScenario,
  `run 1000ms\n${recoveryScript(threeNodeScenario.nodes)}`,
);

const scriptLeaderMessage = (message: object, leaderId = "n2") =>
  scriptPeerMessage(leaderId, "n1", {
    type: "AppendEntries",
    leaderId,
    leaderCommit: 0,
    ...message,
  });

const createEntry = (term: number, body: string) => ({
  term,
  command: { id: `id of ${body}`, client: "client", body },
});

/** n1 runs the learner's program. n2 is a scripted peer that leads term 2. */
const missingEntryPlan = scriptedPlan(
  "entries after a gap",
  singleNodeWithScriptedPeers,
  scriptLeaderMessage({
    term: 2,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: [createEntry(1, "a"), createEntry(1, "b")],
  }) +
    scriptLeaderMessage({
      term: 2,
      prevLogIndex: 3,
      prevLogTerm: 2,
      entries: [createEntry(2, "d")],
    }) +
    scriptLeaderMessage({
      term: 2,
      prevLogIndex: 2,
      prevLogTerm: 1,
      entries: [createEntry(2, "c")],
    }),
);

const lateCommitPlan = scriptedPlan(
  "committed later",
  singleNodeWithScriptedPeers,
  scriptLeaderMessage({
    term: 1,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: [createEntry(1, "a"), createEntry(1, "b")],
  }) +
    scriptLeaderMessage({
      term: 1,
      prevLogIndex: 2,
      prevLogTerm: 1,
      entries: [],
      leaderCommit: 2,
    }) +
    "settle 100ms\n",
);

/** n2 leads term 1, and sends n1 the first entries of its log. */
const scriptFirstEntries = (bodies: readonly string[], leaderCommit = 0) =>
  scriptLeaderMessage({
    term: 1,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: bodies.map((body) => createEntry(1, body)),
    leaderCommit,
  });

const repeatedEntryPlan = scriptedPlan(
  "an entry comes twice, and more is committed than was sent",
  singleNodeWithScriptedPeers,
  scriptFirstEntries(["a"], 3) + scriptFirstEntries(["a", "b"], 3) + "settle 100ms\n",
);

/** The deadline of `eventually` counts only after a `settle`. */
const firstEntryPlan = scriptedPlan(
  "a first entry",
  singleNodeWithScriptedPeers,
  `settle 10ms\n${scriptFirstEntries(["a"])}settle 100ms\n`,
);

const otherTermPlan = scriptedPlan(
  "another term before the entries",
  singleNodeWithScriptedPeers,
  scriptFirstEntries(["a", "b"]) +
    scriptLeaderMessage({ term: 3, prevLogIndex: 2, prevLogTerm: 2, entries: [] }, "n3"),
);

const conflictPlan = scriptedPlan(
  "a new leader replaces two entries",
  singleNodeWithScriptedPeers,
  scriptFirstEntries(["a", "b", "c"]) +
    scriptLeaderMessage(
      { term: 2, prevLogIndex: 1, prevLogTerm: 1, entries: [createEntry(2, "x")] },
      "n3",
    ) +
    scriptLeaderMessage(
      { term: 2, prevLogIndex: 2, prevLogTerm: 2, entries: [], leaderCommit: 2 },
      "n3",
    ) +
    "settle 100ms\n",
);

const lateMessagePlan = scriptedPlan(
  "a late message with fewer entries",
  singleNodeWithScriptedPeers,
  scriptFirstEntries(["a", "b"]) + scriptFirstEntries(["a"]) +
    scriptLeaderMessage({ term: 1, prevLogIndex: 2, prevLogTerm: 1, entries: [] }),
);

const ELECT_N1_SCRIPT = elect("n1", "n2", "n3");

const unheardLeaderPlan = scriptedPlan(
  "a leader that nobody hears",
  threeNodeScenario,
  `${ELECT_N1_SCRIPT}partition n1 | n2 n3\ncommand n1 "a"\nrun 100ms`,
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
  FOLLOWER_BEHIND_SCRIPT + recoveryScript(threeNodeScenario.nodes),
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
  ${elect("n1", "n2").repeat(2)}
  ${heartbeat("n1", "n2")}
  ${dropInFlight("n1", "n3")}
  ${elect("n3", "n2").repeat(2)}
  ${replicate("n3", "n1 n2", "last")}
  `,
);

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
  threeClientsPlan,
  followerBehindPlan,
  isolatedLeaderPlan,
  oldEntryPlan,
  randomPlan,
];

/** The public checks: one node among scripted peers, scripted clusters, and random runs. */
export const suite: Suite = {
  slug: "raft-replication",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    raftCheck(RAFT_PROPERTIES.messageShape, [
      lateCommitPlan,
      missingEntryPlan,
      noFaultsPlan,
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
      plans: [firstEntryPlan],
    },
    {
      name: "accepts-what-follows",
      promise:
        "A follower accepts entries exactly if they follow one that it has accepted, and that no leader has replaced.",
      monitor: () => followerLog(RAFT_ADAPTER, "n1", "answers"),
      plans: [missingEntryPlan, otherTermPlan, conflictPlan, lateMessagePlan],
    },
    {
      name: "applies-what-is-committed",
      promise: "A follower applies the entries that its leader has committed, and no others.",
      monitor: () => followerLog(RAFT_ADAPTER, "n1", "applies"),
      plans: [lateCommitPlan, repeatedEntryPlan, conflictPlan],
    },
    {
      name: "replicates",
      promise: "Commands are applied on every node.",
      monitor: (_, { nodes }) => watchProgress(nodes, "applied everywhere"),
      plans: [noFaultsPlan, catchUpPlan],
    },
    raftCheck(RAFT_PROPERTIES.stateMachineSafety, safetyPlans),
    raftCheck(RAFT_PROPERTIES.commitByMajority, safetyPlans),
    raftCheck(RAFT_PROPERTIES.answerAfterApply, safetyPlans),
    {
      name: "answers-every-client",
      promise: "A leader tells each client when its command is done.",
      monitor: () => leaderReplies(RAFT_ADAPTER, DONE_WITHIN_MS),
      plans: [waitingClientsPlan],
    },
  ],
  demos: raftDemos(cluster, { hasCommands: true }),
};
