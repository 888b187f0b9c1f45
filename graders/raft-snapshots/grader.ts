// hidden: truthlab-hidden-7f3a
import { type Check, type Plan, type Suite } from "@/engine/mod.ts";
import {
  addBackstops,
  followerPromises,
  RAFT_PROPERTIES as P,
  raftCheck,
} from "@/engine/raft/mod.ts";
import { EXPORTS } from "@/exercises/raft-snapshots/examples.ts";
import {
  appliedInOrder,
  confirmedEntriesKept,
  correctSnapshots,
  messageShape,
  OldSnapshotsRefused,
  recoveryAfterFaults,
} from "@/exercises/raft-snapshots/monitors.ts";
import {
  cluster,
  oneNodeScenario,
  readRestoredIndex,
} from "@/exercises/raft-snapshots/state_machine.ts";
import { APPLIED_COMMANDS_MAX, shortLogs } from "@/exercises/raft-snapshots/short_logs.ts";
import { WORLD } from "@/exercises/raft-snapshots/world.ts";
import { ACCURATE_VOTE_REQUESTS } from "@/graders/raft-election/accurate_vote_requests.ts";
import { spawnAmongPeers } from "@/graders/raft-election/inherit_election_checks.ts";
import { AppliedEntriesKept } from "@/graders/raft-persistence/applied_entries_kept.ts";
import { planFollowerEdges, planLeaderEdges } from "@/graders/raft-persistence/batch_edges.ts";
import { planTornVotes } from "@/graders/raft-persistence/torn_votes.ts";
import {
  CLUSTER_PLANS,
  IDLE_LEADER_PLAN,
  INTERRUPTED_TERMS_PLAN,
  RECOVERY_PLANS,
  SWARM_PLAN,
} from "./clusters.ts";
import { BACKSTOPS_OF_SWARM, inheritEarlierChecks } from "./inherit_earlier_checks.ts";
import { FRESH_SNAPSHOTS, INTERRUPTED_APPLIES } from "./late_applies.ts";
import {
  OLD_LEADER_PLAN,
  ONE_NODE_PLANS,
  REPEATED_SNAPSHOT_PLANS,
  SPEAKER,
  TERM_EDGE_PLANS,
  TORN_COMPACTION_PLANS,
  TORN_SNAPSHOT_PLANS,
  TORN_VOTE_PLANS,
  VOTE_PLANS,
} from "./one_node.ts";
import { INTERRUPTED_INSTALL_PLANS, SHORTENED_LOG_PLAN } from "./second_faults.ts";
import { SECOND_SNAPSHOT_PLANS } from "./second_snapshots.ts";
import { SnapshotCountsInElections } from "./snapshot_counts_in_elections.ts";
import { withStaleTails } from "./stale_tails.ts";
import { RAFT_SAFETY_RULES } from "../raft-election/safety_rules.ts";

const ALL_PLANS: readonly Plan[] = [...ONE_NODE_PLANS, ...CLUSTER_PLANS];
const EDGE_PLANS = [planFollowerEdges(oneNodeScenario), planLeaderEdges(cluster(2))];
/** Plans in which n1 restores what a crash has left on its disk. */
const RESTORING_PLANS = [
  ...ALL_PLANS,
  ...REPEATED_SNAPSHOT_PLANS,
  ...SECOND_SNAPSHOT_PLANS,
  ...EDGE_PLANS,
];

const createCheck = (
  name: string,
  promise: string,
  monitor: Check["monitor"],
  plans: readonly Plan[],
): Check => ({ name, promise, monitor, plans });

// The results appear in this order, so the checks that help learners most come first.
const SNAPSHOT_CHECKS: readonly Check[] = [
  createCheck(
    "message-shape",
    "Messages have the fields that api.ts describes.",
    messageShape,
    CLUSTER_PLANS,
  ),
  createCheck(
    "short-log",
    `An idle node has at most ${APPLIED_COMMANDS_MAX} applied commands in its log.`,
    shortLogs,
    [...RECOVERY_PLANS, IDLE_LEADER_PLAN, INTERRUPTED_TERMS_PLAN],
  ),
  createCheck(
    "apply-in-order",
    "Each node applies every entry once, in order, after the snapshot that it restored.",
    appliedInOrder,
    RESTORING_PLANS,
  ),
  createCheck(
    "snapshot-fits",
    "A snapshot has exactly the state after its last entry, and that entry's term.",
    (_, scenario) => correctSnapshots(scenario.nodes === oneNodeScenario.nodes),
    RESTORING_PLANS,
  ),
  createCheck(
    "keeps-its-log",
    "A node keeps exactly the entries that it has confirmed and no leader has replaced, in its log or in a snapshot, and applies the committed ones.",
    (_, { nodes }) => nodes.length === 2 ? new AppliedEntriesKept() : confirmedEntriesKept(),
    [
      ...ONE_NODE_PLANS,
      ...TORN_COMPACTION_PLANS,
      ...REPEATED_SNAPSHOT_PLANS,
      ...SECOND_SNAPSHOT_PLANS,
      ...EDGE_PLANS,
    ],
  ),
  createCheck(
    "rejects-old-leaders",
    "A follower refuses the leader of an older term.",
    () => new OldSnapshotsRefused(),
    [OLD_LEADER_PLAN],
  ),
  createCheck(
    "up-to-date",
    "A node votes only for a candidate whose log is at least as up to date as its own.",
    () => new SnapshotCountsInElections("RequestVoteReply"),
    TORN_SNAPSHOT_PLANS,
  ),
  createCheck(
    ACCURATE_VOTE_REQUESTS.name,
    ACCURATE_VOTE_REQUESTS.promise,
    () => new SnapshotCountsInElections("RequestVote"),
    TORN_SNAPSHOT_PLANS,
  ),
  raftCheck(P.oneVotePerTerm, [
    ...VOTE_PLANS,
    ...TORN_VOTE_PLANS,
    ...CLUSTER_PLANS,
    ...TERM_EDGE_PLANS,
  ]),
  raftCheck(P.electionSafety, CLUSTER_PLANS),
  raftCheck(P.logMatching, CLUSTER_PLANS),
  withStaleTails(raftCheck(P.commitByMajority, CLUSTER_PLANS)),
  raftCheck(P.leaderCompleteness, CLUSTER_PLANS),
  raftCheck(P.stateMachineSafety, ALL_PLANS),
  createCheck(
    "catches-up",
    "After all faults have ended, all nodes get the same state, and apply new commands.",
    recoveryAfterFaults,
    RECOVERY_PLANS,
  ),
];

const PROMISES = followerPromises(readRestoredIndex);

const CHECKS = addBackstops(
  inheritEarlierChecks(SNAPSHOT_CHECKS, SWARM_PLAN),
  INTERRUPTED_APPLIES,
  FRESH_SNAPSHOTS,
  { plans: [...INTERRUPTED_INSTALL_PLANS, SHORTENED_LOG_PLAN], monitors: PROMISES },
  planTornVotes(spawnAmongPeers(SPEAKER), PROMISES),
  { plans: [SWARM_PLAN], names: BACKSTOPS_OF_SWARM, monitors: PROMISES },
);

export const suite: Suite = {
  slug: "raft-snapshots",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "progress": "three nodes in calm (from raft-election)",
      "short-log": "five commands",
    },
    safetyRules: RAFT_SAFETY_RULES,
  },
  checks: CHECKS,
};
