/**
 * The entry point for exercises about Raft.
 *
 * @module
 */

// Clusters, scripts and plans
export {
  cluster,
  clusterWithDeadNodes,
  describeRaftProgress,
  DONE_WITHIN_MS,
  randomCommands,
  RECOVERY_MS,
  singleNodeWithScriptedPeers,
  watchProgress,
} from "./clusters.ts";
export { createRaftNode } from "./create_raft_node.ts";
export { ELECTION_DEADLINES, LOG_DEADLINES } from "./raft_deadlines.ts";
export { raftDemos } from "./raft_demos.ts";
export { planRaftSwarm, type RaftSwarmOptions } from "./raft_swarm.ts";
export { RAFT_TIMING } from "./raft_timing.ts";
export {
  campaign,
  crashInHandler,
  dropInFlight,
  elect,
  electIfAllowed,
  heartbeat,
  passSeconds,
  proposeUnreplicated,
  replicate,
  withoutWaiting,
} from "./script_steps.ts";
export { withMoreHeartbeats, withPowerFailures } from "./script_variants.ts";

// Checks and monitors
export { addBackstops, type Backstop } from "./add_backstops.ts";
export { describeRecovery, withBrokenLink } from "./broken_link.ts";
export { EndlessRefusal } from "./endless_refusal.ts";
export { RAFT_CALLS } from "./awaited_calls.ts";
export { type FollowerAspect, followerLog } from "./follower_log.ts";
export { followerPromises } from "./follower_promises.ts";
export { type Heir, inheritChecks, type ScriptedRun } from "./inherit_checks.ts";
export { judgeEachCalm } from "./judge_each_calm.ts";
export { LastCrashes } from "./last_crashes.ts";
export { joinNames } from "../counterexamples/name_node.ts";
export { leaderReplies } from "./leader_replies.ts";
export { leaderRetries } from "./leader_retries.ts";
export { leaderStays } from "./leader_stays.ts";
export { RAFT_ADAPTER } from "./raft_adapter.ts";
export { majorityOf, type RaftMessage, readRaft } from "./raft_message.ts";
export { raftMessageShape } from "./raft_message_shape.ts";
export type { RaftProgressOptions } from "./raft_progress.ts";
export { RAFT_PROPERTIES, raftCheck, type RaftProperty } from "./raft_properties.ts";

// Hints
export { PYTHON_REPLICATION_HINTS } from "./python_raft_hints.ts";
export {
  CATCH_UP_HINTS,
  EARLY_ELECTION,
  ELECTION_HINTS,
  ENDLESS_REFUSALS,
  NO_TIMER,
  NODE_BEHIND,
  PERSISTENCE_HINTS,
  REPLICATION_HINTS,
  RETRY_HINTS,
  UNSYNCED_WRITE,
  WRONG_APPLY,
} from "./raft_hints.ts";
