// hidden: truthlab-hidden-7f3a
import {
  type Check,
  type Plan,
  planPct,
  planWalks,
  PROFILES,
  type Scenario,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import {
  addBackstops,
  cluster,
  clusterWithDeadNodes,
  DONE_WITHIN_MS,
  type FollowerAspect,
  followerLog,
  followerPromises,
  leaderReplies,
  leaderRetries,
  leaderStays,
  majorityOf,
  RAFT_ADAPTER,
  RAFT_PROPERTIES as P,
  RAFT_TIMING,
  raftCheck,
  type RaftProgressOptions,
  randomCommands,
  RECOVERY_MS,
  watchProgress,
} from "@/engine/raft/mod.ts";
import { EXPORTS } from "@/exercises/raft-replication/examples.ts";
import { WORLD } from "@/exercises/raft-replication/world.ts";
import { inheritElectionChecks } from "@/graders/raft-election/inherit_election_checks.ts";
import {
  CLUSTER_PLANS,
  CUT_OFF_IN_TURN_PLAN,
  EQUAL_LOGS_PLAN,
  LONG_WAIT_PLAN,
  LOST_MESSAGE_PLANS,
  REPAIR_PLANS,
  SEVERAL_CLIENTS_PLAN,
} from "./cluster_scripts.ts";
import { planLogSwarm } from "./log_swarm.ts";
import {
  BUSY_LEADER_PLAN,
  INTERRUPTED_TERMS_PLAN,
  LARGE_NUMBERS_PLAN,
  LONG_FAULT_PLANS,
  OLD_HEARTBEATS_PLAN,
  SILENT_NODE_PLAN,
} from "./progress_scripts.ts";
import { SEARCH_PLANS } from "./searches.ts";
import {
  CONFLICTING_ENTRY_PLANS,
  CONSISTENCY_CHECK_PLANS,
  KEPT_ENTRY_PLANS,
  LEADER_COMMIT_PLANS,
  OLD_LEADER_PLANS,
} from "./follower_scripts.ts";
import { RAFT_SAFETY_RULES } from "../raft-election/safety_rules.ts";

/** Any of these plans may show a wrong answer of any kind. */
const ANSWER_PLANS = [
  ...CONSISTENCY_CHECK_PLANS,
  ...KEPT_ENTRY_PLANS,
  ...CONFLICTING_ENTRY_PLANS,
  ...OLD_LEADER_PLANS,
];

export const FOLLOWER_PLANS = [...ANSWER_PLANS, ...LEADER_COMMIT_PLANS];

const threeNodeScenario: Scenario = { ...cluster(3), commands: randomCommands(30, 3_000) };
const fiveNodeScenario: Scenario = { ...cluster(5), commands: randomCommands(30, 3_000) };

const RANDOM_PLANS: readonly Plan[] = [
  planWalks(
    "three nodes, messages late and lost",
    { ...threeNodeScenario, faults: PROFILES.lossy },
    6,
  ),
  planWalks("three nodes, split", { ...threeNodeScenario, faults: PROFILES.split }, 24),
  planWalks("five nodes, split", { ...fiveNodeScenario, faults: PROFILES.split }, 6),
  planPct("by priority", { ...threeNodeScenario, stepsMax: 400 }, { runs: 10, depth: 3 }),
];

const SWARM = planLogSwarm(WORLD, 150_000);

const HARD_PROGRESS_PLANS = [
  BUSY_LEADER_PLAN,
  INTERRUPTED_TERMS_PLAN,
  LONG_WAIT_PLAN,
  ...LONG_FAULT_PLANS,
];

/** The cluster must still work after each of these runs. */
const ENDED_PLANS = [...CLUSTER_PLANS, ...REPAIR_PLANS, ...RANDOM_PLANS, SWARM];

const ALL_CLUSTER_PLANS = [...ENDED_PLANS, ...SEARCH_PLANS];

export const createFollowerCheck = (
  name: string,
  promise: string,
  aspect: FollowerAspect,
  plans: readonly Plan[] = ANSWER_PLANS,
): Check => ({
  name,
  promise,
  plans,
  monitor: () => followerLog(RAFT_ADAPTER, "n1", aspect),
});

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

interface MajorityScenario extends Scenario {
  /** Number of nodes that run the program. Default: a bare majority. */
  readonly aliveCount?: number;
}

/** Clusters with as many dead nodes as Raft tolerates, and one without any. */
const MAJORITY_PLANS = [[2, 3], [3, 5], [3, 3]].map(([alive, count]): Plan => {
  const scenario: MajorityScenario = { ...clusterWithDeadNodes(count, alive), aliveCount: alive };
  return scriptedPlan(`${alive} of ${count}`, scenario, "run 1000ms\nsettle");
});

/** The checks that this exercise adds to those of raft-election. */
export const REPLICATION_CHECKS: readonly Check[] = [
  raftCheck(P.messageShape, [...FOLLOWER_PLANS, ...ALL_CLUSTER_PLANS]),
  createFollowerCheck(
    "consistency-check",
    "A follower accepts entries if its log has the entry before them, and only then.",
    "consistency",
  ),
  createFollowerCheck(
    "keeps-what-agrees",
    "A follower keeps the entries that agree with the leader's, even if a message is old or comes twice.",
    "kept entries",
  ),
  createFollowerCheck(
    "cuts-conflicts",
    "A follower replaces an entry that conflicts with the leader's, and deletes all entries after it.",
    "conflicts",
  ),
  createFollowerCheck(
    "rejects-old-leaders",
    "A follower refuses the leader of an older term.",
    "old leaders",
  ),
  createFollowerCheck(
    "commits-what-it-knows",
    "A follower applies the entries that its leader has committed, and no others.",
    "applies",
    LEADER_COMMIT_PLANS,
  ),
  raftCheck(P.electionSafety, ALL_CLUSTER_PLANS),
  raftCheck(P.oneVotePerTerm, ALL_CLUSTER_PLANS),
  raftCheck(P.termMonotone, [...FOLLOWER_PLANS, ...ALL_CLUSTER_PLANS]),
  raftCheck(P.leaderAuthority, ALL_CLUSTER_PLANS),
  raftCheck(P.leaderAppendOnly, ALL_CLUSTER_PLANS),
  raftCheck(P.logMatching, ALL_CLUSTER_PLANS),
  raftCheck(P.logContinuity, [...FOLLOWER_PLANS, ...ALL_CLUSTER_PLANS]),
  raftCheck(P.commitByMajority, ALL_CLUSTER_PLANS),
  raftCheck(P.leaderCompleteness, ALL_CLUSTER_PLANS),
  raftCheck(P.stateMachineSafety, [...ALL_CLUSTER_PLANS, LARGE_NUMBERS_PLAN]),
  raftCheck(P.applyInOrder, [...ALL_CLUSTER_PLANS, LARGE_NUMBERS_PLAN]),
  raftCheck(P.applyWhatWasAsked, ALL_CLUSTER_PLANS),
  raftCheck(P.answerAfterApply, ALL_CLUSTER_PLANS),
  raftCheck(P.answeredStays, ALL_CLUSTER_PLANS),
  {
    name: "keeps-leader",
    promise:
      "Without faults, elections come to an end, and the leader's heartbeats prevent new ones.",
    plans: [EQUAL_LOGS_PLAN, ...HARD_PROGRESS_PLANS, SWARM],
    monitor: () => leaderStays(RAFT_ADAPTER, RECOVERY_MS),
  },
  createProgressCheck(
    {
      name: "catches-up",
      promise: "After all faults have ended, new commands are applied on every node.",
    },
    "applied everywhere",
    [...ENDED_PLANS, CUT_OFF_IN_TURN_PLAN, OLD_HEARTBEATS_PLAN, ...HARD_PROGRESS_PLANS],
  ),
  {
    name: "sends-again",
    promise:
      "Even if messages are lost, every node gets the entries of a leader that stays, and applies them.",
    plans: [...LOST_MESSAGE_PLANS, LONG_WAIT_PLAN, ...LONG_FAULT_PLANS],
    monitor: (_, { nodes }) => leaderRetries(RAFT_ADAPTER, nodes, RAFT_TIMING.progressMsMax),
  },
  createProgressCheck(
    {
      name: "answers-clients",
      promise: "After the faults end, the cluster applies a new command and answers its client.",
    },
    "answered",
    [...REPAIR_PLANS, ...HARD_PROGRESS_PLANS, LARGE_NUMBERS_PLAN, SWARM],
  ),
  createProgressCheck(
    {
      name: "ignores-no-command",
      promise: "A node that does not lead refuses a command, or gets it into the leader's log.",
    },
    "none ignored",
    [CUT_OFF_IN_TURN_PLAN, ...HARD_PROGRESS_PLANS, SWARM],
  ),
  {
    name: "answers-every-client",
    promise: "A leader tells each client when its command is done.",
    plans: [SEVERAL_CLIENTS_PLAN, LONG_WAIT_PLAN, ...LONG_FAULT_PLANS, ...REPAIR_PLANS, SWARM],
    monitor: () => leaderReplies(RAFT_ADAPTER, DONE_WITHIN_MS),
  },
  {
    name: "majority-is-enough",
    promise: "A majority of the nodes is enough to apply commands.",
    plans: [...MAJORITY_PLANS, LARGE_NUMBERS_PLAN, SILENT_NODE_PLAN],
    monitor: (_, { nodes, aliveCount = majorityOf(nodes.length) }: MajorityScenario) =>
      watchProgress(nodes.slice(0, aliveCount), "applied everywhere", nodes.slice(aliveCount)),
  },
];

const HEIR = { world: WORLD, swarm: SWARM, spawn: threeNodeScenario.spawn };

export const suite: Suite = {
  slug: "raft-replication",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "majority-is-enough": "2 of 3",
    },
    otherBasicWork: { "majority-is-enough": "3 of 3" },
    safetyRules: RAFT_SAFETY_RULES,
  },
  checks: addBackstops(
    inheritElectionChecks(REPLICATION_CHECKS, HEIR),
    { plans: [SWARM], names: ["sends-again"], monitors: followerPromises() },
  ),
};
