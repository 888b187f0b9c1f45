/**
 * The entry point for exercises about replicas: CRDTs and clocks.
 *
 * @module
 */

// Data types and their suites
export { crdtSuite } from "./crdt_suite.ts";
export type { DataType, Replicated } from "./data_type.ts";
export { replicasOf } from "./replica.ts";
export { replicaDemos } from "./replica_demos.ts";
export { REPLICA_WORLD, type ReplicaWorld } from "./replica_world.ts";

// Plans
export { createAmountDrawer, INVALID_AMOUNTS } from "./amount_drawer.ts";
export { describeAmountError, drawAmount } from "./amounts.ts";
export { createThreeReplicaScenario } from "./crdt_plans.ts";
export { GOSSIP_FAULTS } from "./gossip_faults.ts";
export { planBlockEdges } from "./plan_block_edges.ts";
export { randomReplicaCommands } from "./random_replica_commands.ts";
export { createReceiverDrawer } from "./receiver_drawer.ts";
export { drawRepetition, type UpdateSource } from "./replica_swarm.ts";
export { planAmbiguousIds, planManyReplicas, planManyUpdates } from "./shared_scripts.ts";

// Probes
export { probeReplicas } from "./replica_probes.ts";
export { probeSharing } from "./sharing_probes.ts";

// Monitors
export {
  CausalHistory,
  listLastUpdates,
  type ObservedRead,
  type Update,
} from "./causal_history.ts";
export { causeMonitor, type CauseRemoval, otherCausesMonitor } from "./cause_monitor.ts";
export { describeUpdates } from "./describe_updates.ts";
export { formatNumber } from "./format_number.ts";
export { callInLargeTest, type LargeTestMistake, withLargeTest } from "./large_tests.ts";
export { lawChecks } from "./law_checks.ts";
export { rejectedOperations } from "./rejected_operations.ts";
export { shareResult } from "./share_result.ts";
export { type Spec, specMonitor } from "./spec_monitor.ts";
export { strongConvergence } from "./strong_convergence.ts";
export { sumSpec } from "./sum_spec.ts";
export { violationAbout } from "./violation_at.ts";

// Hints
export { CRDT_HINTS } from "./crdt_hints.ts";
export { skipIfTooLarge, unlessTooLarge } from "../schedulers/skip_if_too_large.ts";
