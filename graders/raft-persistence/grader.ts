// hidden: truthlab-hidden-7f3a
import {
  type Check,
  type FaultProfile,
  type Plan,
  planWalks,
  PROFILES,
  type Scenario,
  type Suite,
} from "@/engine/mod.ts";
import {
  addBackstops,
  cluster,
  followerLog,
  followerPromises,
  inheritChecks,
  RAFT_ADAPTER,
  RAFT_PROPERTIES as P,
  raftCheck,
  type RaftProgressOptions,
  randomCommands,
  singleNodeWithScriptedPeers,
  watchProgress,
  withPowerFailures,
} from "@/engine/raft/mod.ts";
import { EXPORTS } from "@/exercises/raft-persistence/examples.ts";
import { LATE_SAVE_PLANS } from "@/exercises/raft-persistence/late_save_plans.ts";
import { WORLD } from "@/exercises/raft-persistence/world.ts";
import { planTermEdges } from "@/graders/raft-election/batch_edges.ts";
import { inheritElectionChecks } from "@/graders/raft-election/inherit_election_checks.ts";
import {
  createFollowerCheck,
  FOLLOWER_PLANS,
  REPLICATION_CHECKS,
} from "@/graders/raft-replication/grader.ts";
import { planLogSwarm } from "@/graders/raft-replication/log_swarm.ts";
import { AppliedEntriesKept } from "./applied_entries_kept.ts";
import { planFollowerEdges, planLeaderEdges } from "./batch_edges.ts";
import {
  CLUSTER_PLANS,
  CUT_LEADER_PLANS,
  LONG_LOG_PLAN,
  RECOVERY_PLANS,
} from "./cluster_scripts.ts";
import { withDestroyedCommands } from "./destroyed_commands.ts";
import {
  EVERY_LENGTH_PLAN,
  LOG_PLANS,
  LONGEST_LOG_PLAN,
  OVERTAKEN_WORK_PLAN,
  REAPPLY_PLANS,
  replyingPeersScenario,
  VOTE_PLANS,
} from "./one_node.ts";
import { SEARCH_PLANS } from "./searches.ts";
import { planTornVotes } from "./torn_votes.ts";
import { RAFT_SAFETY_RULES } from "../raft-election/safety_rules.ts";

/** Nodes restart quickly, so that messages from before their crash still arrive. */
const QUICK_RESTART_FAULTS: FaultProfile = {
  ...PROFILES.crashes,
  crashRate: 25,
  downMs: [10, 400],
  downMax: 2,
  slow: 0.3,
  slowMs: [50, 1_200],
};

const ALL_FAULTS: FaultProfile = { ...PROFILES.chaos, clockDrift: 0, clockJumpRate: 0 };

const threeNodeScenario: Scenario = { ...cluster(3), commands: randomCommands(30, 3_000) };
const fiveNodeScenario: Scenario = { ...cluster(5), commands: randomCommands(30, 3_000) };

const RANDOM_PLANS: readonly Plan[] = [
  planWalks("three nodes that crash", { ...threeNodeScenario, faults: PROFILES.crashes }, 6),
  planWalks("three nodes that come back soon", {
    ...threeNodeScenario,
    faults: QUICK_RESTART_FAULTS,
  }, 24),
  planWalks(
    "five nodes that come back soon",
    { ...fiveNodeScenario, faults: QUICK_RESTART_FAULTS },
    5,
  ),
  planWalks(
    "three nodes, everything at once",
    { ...threeNodeScenario, faults: ALL_FAULTS },
    4,
  ),
];

const SWARM = planLogSwarm(WORLD, 150_000);

/** The cluster must still work after each of these runs. */
const ENDED_PLANS = [...CLUSTER_PLANS, ...RANDOM_PLANS, SWARM];

const ALL_CLUSTER_PLANS = [
  ...ENDED_PLANS,
  ...LATE_SAVE_PLANS,
  ...CUT_LEADER_PLANS,
  ...SEARCH_PLANS,
];
const RESTARTED_FOLLOWER_PLANS = FOLLOWER_PLANS.flatMap(withPowerFailures);
const ONE_NODE_PLANS = [...VOTE_PLANS, ...LOG_PLANS, ...REAPPLY_PLANS, ...RESTARTED_FOLLOWER_PLANS];

const TERM_EDGE_PLANS = planTermEdges(replyingPeersScenario);
const FOLLOWER_EDGE_PLAN = planFollowerEdges(singleNodeWithScriptedPeers);

/** Creates a check that commands are applied or answered after all faults have ended. */
const createProgressCheck = (
  check: Pick<Check, "name" | "promise">,
  aspect: RaftProgressOptions["aspect"],
  plans: readonly Plan[],
): Check => ({
  ...check,
  plans,
  monitor: (_, { nodes }) => watchProgress(nodes, aspect),
});

/** The checks that this exercise adds to those of raft-replication. */
export const PERSISTENCE_CHECKS: readonly Check[] = [
  raftCheck(P.messageShape, [...ONE_NODE_PLANS, ...ALL_CLUSTER_PLANS]),
  raftCheck(P.oneVotePerTerm, [
    ...VOTE_PLANS,
    ...ALL_CLUSTER_PLANS,
    LONGEST_LOG_PLAN,
    ...TERM_EDGE_PLANS,
  ]),
  raftCheck(P.termMonotone, [
    ...ONE_NODE_PLANS,
    ...ALL_CLUSTER_PLANS,
    ...TERM_EDGE_PLANS,
    FOLLOWER_EDGE_PLAN,
  ]),
  {
    name: "keeps-its-log",
    promise:
      "After a crash, a node's log has every entry that it had accepted, and none that it had deleted.",
    plans: [
      ...LOG_PLANS,
      ...RESTARTED_FOLLOWER_PLANS,
      EVERY_LENGTH_PLAN,
      OVERTAKEN_WORK_PLAN,
      LONGEST_LOG_PLAN,
      FOLLOWER_EDGE_PLAN,
      planLeaderEdges(cluster(2)),
    ],
    monitor: (_, { nodes }) =>
      nodes.length === 2 ? new AppliedEntriesKept() : followerLog(RAFT_ADAPTER, "n1", "crashes"),
  },
  createFollowerCheck(
    "rebuilds-what-is-committed",
    "A restarted node applies the entries that its leader has committed, and no others.",
    "applies",
    [...REAPPLY_PLANS, ...LOG_PLANS, ...RESTARTED_FOLLOWER_PLANS, FOLLOWER_EDGE_PLAN],
  ),
  // A restart may also make a node accept what it must refuse.
  ...REPLICATION_CHECKS
    .filter(({ name }) => name === "consistency-check" || name === "rejects-old-leaders")
    .map((check) => ({ ...check, plans: RESTARTED_FOLLOWER_PLANS })),
  raftCheck(P.electionSafety, ALL_CLUSTER_PLANS),
  raftCheck(P.leaderAuthority, ALL_CLUSTER_PLANS),
  raftCheck(P.leaderAppendOnly, ALL_CLUSTER_PLANS),
  raftCheck(P.logMatching, ALL_CLUSTER_PLANS),
  raftCheck(P.logContinuity, ALL_CLUSTER_PLANS),
  raftCheck(P.commitByMajority, ALL_CLUSTER_PLANS),
  raftCheck(P.leaderCompleteness, [...ALL_CLUSTER_PLANS, LONG_LOG_PLAN]),
  raftCheck(P.stateMachineSafety, [...REAPPLY_PLANS, ...ALL_CLUSTER_PLANS, LONG_LOG_PLAN]),
  raftCheck(P.applyInOrder, [...REAPPLY_PLANS, ...ALL_CLUSTER_PLANS, FOLLOWER_EDGE_PLAN]),
  raftCheck(P.applyWhatWasAsked, ALL_CLUSTER_PLANS),
  raftCheck(P.answerAfterApply, ALL_CLUSTER_PLANS),
  withDestroyedCommands(raftCheck(P.answeredStays, [...ALL_CLUSTER_PLANS, LONG_LOG_PLAN])),
  createProgressCheck(
    {
      name: "goes-on",
      promise: "After all faults have ended, new commands are applied on every node.",
    },
    "applied everywhere",
    [...RECOVERY_PLANS, ...ENDED_PLANS],
  ),
  createProgressCheck(
    {
      name: "answers-clients",
      promise: "After the faults end, the cluster applies a new command and answers its client.",
    },
    "answered",
    [...RECOVERY_PLANS, SWARM],
  ),
];

const HEIR = { world: WORLD, swarm: SWARM, spawn: threeNodeScenario.spawn };

/** Its check "catches-up" is called "goes-on" here. */
const REPLICATION = {
  slug: "raft-replication",
  checks: REPLICATION_CHECKS.map((check) =>
    check.name === "catches-up" ? { ...check, name: "goes-on" } : check
  ),
};

export const suite: Suite = {
  slug: "raft-persistence",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "progress": "three nodes in calm (from raft-election)",
      "keeps-its-log": "acknowledged, then a crash",
    },
    safetyRules: RAFT_SAFETY_RULES,
  },
  checks: addBackstops(
    inheritElectionChecks(inheritChecks(PERSISTENCE_CHECKS, REPLICATION, HEIR), HEIR),
    planTornVotes(singleNodeWithScriptedPeers.spawn, followerPromises()),
    { plans: [SWARM], names: ["sends-again"], monitors: followerPromises() },
  ),
};
