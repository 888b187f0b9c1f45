/**
 * The public interface of the engine: `check` for a protocol of your own, and the parts from which
 * the suites of exercises are made. `docs/engine.md` is the guide.
 *
 * @module
 */

// Checking a protocol
export { check, type CheckSummary } from "./check/check.ts";
export type { CheckOptions, FaultLimits, Nodes } from "./check/options.ts";
export type { Command, Context, Node, NodeId } from "./types.ts";

// Files of an exercise
export type { Exercise } from "../lib/exercise.ts";
export type { Mutants } from "../lib/mutant.ts";
export type { Variants } from "../lib/variant.ts";

// Suites
export type { DeclaredWorld } from "./declared_world.ts";
export { runSuite, type SuiteResult } from "./run_suite.ts";
export type { Check, Plan, Scenario, Suite } from "./suite.ts";
export { trustedGuest } from "./world/trusted_guest.ts";

// Plans
export { planCrashPoints } from "./schedulers/plan_crash_points.ts";
export { planLongHistory } from "./schedulers/plan_long_history.ts";
export { planPct } from "./schedulers/plan_pct.ts";
export { planSearch } from "./schedulers/plan_search.ts";
export { planSwarm } from "./schedulers/plan_swarm.ts";
export { planWalks } from "./schedulers/plan_walks.ts";
export { scriptedPlan } from "./schedulers/scripted_plan.ts";
export type { PlannedCommand } from "./schedulers/walk.ts";
export { type FaultProfile, PROFILES } from "./world/fault_profile.ts";
export type { Random } from "./world/random.ts";

// Monitors
export { keyValueModel, type Model, registerModel } from "./linearizability/model.ts";
export { allDoneWithin, type TaskLog } from "./monitors/all_done.ts";
export { applyInOrder } from "./monitors/apply_in_order.ts";
export { causalDelivery } from "./monitors/causal_delivery.ts";
export { convergence } from "./monitors/convergence.ts";
export { durability } from "./monitors/durability.ts";
export { eventually } from "./monitors/eventually.ts";
export { exactlyOnce } from "./monitors/exactly_once.ts";
export { linearizable } from "./monitors/linearizable.ts";
export { monotonicReads } from "./monitors/monotonic_reads.ts";
export type { Moment, Monitor, Observation, Violation } from "./types.ts";
