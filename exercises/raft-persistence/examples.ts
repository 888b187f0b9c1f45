import { planWalks, PROFILES, scriptedPlan, scriptPeerMessage, type Suite } from "@/engine/mod.ts";
import {
  cluster,
  elect,
  followerLog,
  RAFT_ADAPTER,
  RAFT_PROPERTIES,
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

const scriptVoteRequest = (from: string, term: number) =>
  scriptPeerMessage(from, "n1", {
    type: "RequestVote",
    term,
    candidateId: from,
    lastLogIndex: 0,
    lastLogTerm: 0,
  });

const scriptAppendEntries = (message: object) =>
  scriptPeerMessage("n2", "n1", { type: "AppendEntries", term: 1, leaderId: "n2", ...message });

const createEntry = (body: string) => ({
  term: 1,
  command: { id: `id of ${body}`, client: "client", body },
});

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
      prevLogIndex: 0,
      prevLogTerm: 0,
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
  ${elect("n2", "n1", "n3")}
  ${replicate("n2", "n1 n3", "b")}
`;

const allCrashPlan = scriptedPlan("all crash", threeNodeScenario, ALL_CRASH_SCRIPT);

const recoveryPlan = scriptedPlan(
  "all crash, and all is well again",
  threeNodeScenario,
  `${ALL_CRASH_SCRIPT}\n${recoveryScript(threeNodeScenario.nodes)}`,
);

const randomPlan = planWalks(
  "three nodes that crash",
  { ...threeNodeScenario, commands: randomCommands(20, 2_000), faults: PROFILES.crashes },
  10,
);

/** The public checks: one node among scripted peers, a scripted cluster, and random runs. */
export const suite: Suite = {
  slug: "raft-persistence",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    raftCheck(RAFT_PROPERTIES.messageShape, [twoCandidatesPlan, allCrashPlan, randomPlan]),
    raftCheck(RAFT_PROPERTIES.oneVotePerTerm, [twoCandidatesPlan, randomPlan]),
    raftCheck(RAFT_PROPERTIES.termMonotone, [twoCandidatesPlan, randomPlan]),
    {
      name: "keeps-its-log",
      promise: "After a crash, a follower's log has every entry that it had accepted.",
      monitor: () => followerLog(RAFT_ADAPTER, "n1", "answers"),
      plans: [acknowledgedEntryPlan],
    },
    raftCheck(RAFT_PROPERTIES.applyInOrder, [acknowledgedEntryPlan, allCrashPlan, randomPlan]),
    raftCheck(RAFT_PROPERTIES.answeredStays, [allCrashPlan, randomPlan]),
    {
      name: "goes-on",
      promise: "After all faults have ended, new commands are applied on every node.",
      monitor: (_, { nodes }) => watchProgress(nodes, "applied everywhere"),
      plans: [recoveryPlan],
    },
  ],
  demos: raftDemos(cluster, { hasCommands: true }),
};
