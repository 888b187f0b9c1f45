import { planWalks, PROFILES, scriptedPlan, scriptPeerMessage, type Suite } from "@/engine/mod.ts";
import {
  cluster,
  followerLog,
  RAFT_ADAPTER,
  RAFT_PROPERTIES,
  raftCheck,
  raftDemos,
  randomCommands,
  recoveryScript,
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

const scriptLeaderMessage = (message: object) =>
  scriptPeerMessage("n2", "n1", {
    type: "AppendEntries",
    leaderId: "n2",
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

/** The public checks: one node among scripted peers, two scripted clusters, and random runs. */
export const suite: Suite = {
  slug: "raft-replication",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    raftCheck(RAFT_PROPERTIES.messageShape, [missingEntryPlan, noFaultsPlan, randomPlan]),
    {
      name: "accepts-what-follows",
      promise: "A follower accepts entries if its log has the entry before them, and only then.",
      monitor: () => followerLog(RAFT_ADAPTER, "n1", "answers"),
      plans: [missingEntryPlan],
    },
    {
      name: "applies-what-is-committed",
      promise: "A follower applies the entries that its leader has committed, and no others.",
      monitor: () => followerLog(RAFT_ADAPTER, "n1", "applies"),
      plans: [lateCommitPlan],
    },
    {
      name: "replicates",
      promise: "Commands are applied on every node.",
      monitor: (_, { nodes }) => watchProgress(nodes, "applied everywhere"),
      plans: [noFaultsPlan],
    },
    raftCheck(RAFT_PROPERTIES.stateMachineSafety, [isolatedLeaderPlan, randomPlan]),
    raftCheck(RAFT_PROPERTIES.commitByMajority, [isolatedLeaderPlan, randomPlan]),
    raftCheck(RAFT_PROPERTIES.answerAfterApply, [isolatedLeaderPlan, randomPlan]),
  ],
  demos: raftDemos(cluster, { hasCommands: true }),
};
