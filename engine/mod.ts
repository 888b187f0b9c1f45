/**
 * A simulator and model checker for distributed protocols. Write each node as a class, and say what
 * must always hold. `check` tries every order of events, and throws an error that shows a run in
 * which it doesn't.
 *
 * @example A duplicated message charges a card twice
 * ```ts
 * import { check, type Context } from "truthlab/engine";
 *
 * class Shop {
 *   constructor(readonly context: Context<number>) {}
 *   onStart() { this.context.send("bank", 500); }
 * }
 * class Bank {
 *   charged = 0;
 *   onMessage(_from: string, cents: number) { this.charged += cents; }
 * }
 * check({
 *   nodes: { shop: Shop, bank: Bank },
 *   always: { "the card is charged at most once": ({ bank }) => bank.charged <= 500 },
 *   faults: { duplicates: 1 },
 * });
 * ```
 *
 * Continue with `docs/engine.md`. The other exports are the parts from which the suites of exercises
 * are made: see `docs/suites.md`, which also lists the other entry points.
 *
 * @module
 */

// Checking a protocol
export { check, type CheckSummary } from "./check/check.ts";
export { CheckError } from "./check/check_error.ts";
export type { CheckOptions, FaultLimits, Nodes } from "./check/options.ts";

// Nodes, and what monitors observe
export type {
  AwaitedCall,
  ClientCommand,
  ClientOperation,
  Clients,
  Command,
  Context,
  Counterexample,
  Data,
  EndingContext,
  Moment,
  Monitor,
  Node,
  NodeId,
  Observation,
  Progress,
  Violation,
} from "./types.ts";
export { CalmPeriod } from "./world/calm_period.ts";
export { UndecidedError } from "./world/undecided_error.ts";
export { selectKinds } from "./world/observed_kinds.ts";

// Files of an exercise
export { type CheckHints, type Hint, listCheckHints, MISSPELLED_TIMER } from "./check_hints.ts";
export {
  type Edit,
  type Exercise,
  type Families,
  type Mutant,
  type Mutants,
  type Survivors,
  UNITS,
  type Variant,
  type Variants,
  type Wording,
} from "./exercise_files.ts";

// Services, whose suites follow from a description
export type { ServiceDescription } from "./service/description.ts";
export { hiddenServiceSuite } from "./service/hidden_service_suite.ts";
export { SERVICE_HINTS } from "./service/service_checks.ts";
export { type ServiceSuite, serviceSuite } from "./service/service_suite.ts";

// Suites
export {
  CLOCK_DRIFT_MAX,
  type DeclaredWorld,
  type Fault,
  FAULTS_EXCEPT_CLOCKS,
  OUTAGE_MS_MAX,
} from "./declared_world.ts";
export { filterPlans, listPlans } from "./check_plans.ts";
export { runSuite, type SuiteResult } from "./run_suite.ts";
export { withPublicPlans } from "./with_public_plans.ts";
export { withLostNodes, withStandIns } from "./with_stand_ins.ts";
export type {
  Check,
  FailingRun,
  MonitoredPlan,
  MonitorFactory,
  Plan,
  PlanResult,
  Probe,
  RunContext,
  Scenario,
  Scoring,
  ScriptedPlan,
  Suite,
} from "./suite.ts";
export { assertMethods } from "./world/assert_methods.ts";
export { callGuest, type Exports, type Guest, GuestExceptionError } from "./world/guest.ts";
export { trustedGuest } from "./world/trusted_guest.ts";

// Plans
export { deliverChosen } from "./schedulers/deliver_chosen.ts";
export { planBatchEdges } from "./schedulers/plan_batch_edges.ts";
export { planCrashPoints } from "./schedulers/plan_crash_points.ts";
export { planLongHistory } from "./schedulers/plan_long_history.ts";
export { planPct } from "./schedulers/plan_pct.ts";
export { planSearch, type SearchPlan } from "./schedulers/plan_search.ts";
export { type ClientContext, planSwarm, type SwarmSetup } from "./schedulers/plan_swarm.ts";
export { planWalks } from "./schedulers/plan_walks.ts";
export { runScript, type ScenarioScript } from "./schedulers/script.ts";
export { awaitReaction } from "./schedulers/script/patience.ts";
export { sendLast } from "./schedulers/send_last.ts";
export { scriptedPlan } from "./schedulers/scripted_plan.ts";
export { drawByMagnitude, SHORT_OUTAGE_MS_MAX } from "./schedulers/swarm/fault_mix.ts";
export { MANY_COMMANDS_MIN } from "./schedulers/swarm/pace.ts";
export { readProgramConstants } from "./schedulers/swarm/program_constants.ts";
export { ValueDraws } from "./schedulers/swarm/value_draws.ts";
export type { PlannedCommand } from "./schedulers/walk.ts";
export { ADVERSARIAL_NODE_IDS } from "./world/adversarial_node_ids.ts";
export { type FaultProfile, NO_FAULTS, PROFILES, type Range } from "./world/fault_profile.ts";
export { instantiateAgain } from "./world/fresh_instance.ts";
export { markProvided } from "./world/provided_code.ts";
export { Random } from "./world/random.ts";
export { type ScriptedMessage, ScriptedPeer, scriptPeerMessage } from "./world/scripted_peer.ts";

// Steering a run from a plan
export { performOnMessage } from "./counterexamples/replay.ts";
export { type FaultShares, SteeredNetwork } from "./schedulers/steered_network.ts";
export { Process } from "./world/process.ts";
export { type PendingEvent, World } from "./world/world.ts";

// Data and its text
export { findType } from "./counterexamples/message_type.ts";
export { canonicalText, formatValue } from "./monitors/canonical_text.ts";
export { formatMs } from "./monitors/format_ms.ts";
export { copyData } from "./world/copy_data.ts";
export { digest, encode } from "./world/encode.ts";
export { formatData } from "./world/format_data.ts";

// Monitors
export { describeOperation, listOperationSteps } from "./linearizability/client_operations.ts";
export {
  type CellInput,
  keyValueModel,
  type Model,
  registerModel,
} from "./linearizability/model.ts";
export { allDoneWithin, type OpenTask, type TaskLog } from "./monitors/all_done.ts";
export { answeredOnce, type OpenCommand, OpenCommands } from "./monitors/answered.ts";
export { applyInOrder } from "./monitors/apply_in_order.ts";
export {
  type BroadcastEvent,
  causalDelivery,
  reportEarlyDelivery,
} from "./monitors/causal_delivery.ts";
export { combineMonitors } from "./monitors/combine_monitors.ts";
export { convergence } from "./monitors/convergence.ts";
export { durability } from "./monitors/durability.ts";
export { eventually } from "./monitors/eventually.ts";
export { exactlyOnce } from "./monitors/exactly_once.ts";
export { linearizable } from "./monitors/linearizable.ts";
export { mentionRetry, type RetriedWrite } from "./monitors/mention_retry.ts";
export { monotonicReads } from "./monitors/monotonic_reads.ts";
export { ReceiptLog } from "./monitors/receipt_log.ts";
