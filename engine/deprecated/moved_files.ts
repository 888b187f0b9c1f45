/**
 * This folder keeps the exercises of earlier releases working. Nothing imports it directly: `scopes`
 * in deno.json leads each released path that no longer exists to today's file, or to a file here
 * that adds the old names. Deno reads only one import map, so these paths stand beside the packages.
 *
 * `raft.ts` stands for Raft's files that have moved, and this file for all others. A file that has
 * kept its path has its old names at its end.
 */
export * from "../counterexamples/build_failure_report.ts";
export * from "../counterexamples/describe_coverage.ts";
export * from "../counterexamples/find_plan.ts";
export * from "../counterexamples/find_point_of_no_return.ts";
export * from "../counterexamples/redact_private_state.ts";
export * from "../counterexamples/replay_failure.ts";
export * from "../counterexamples/replay_request.ts";
export * from "../counterexamples/reproduce_failure.ts";
export * from "../counterexamples/shrink_replay.ts";
export * from "../counterexamples/split_schedule.ts";
export * from "../linearizability/minimize_violation.ts";
export * from "../replicated/crdt_plans.ts";
export * from "../schedulers/pct_run.ts";
export * from "../schedulers/run_scenario.ts";
export * from "../schedulers/search/graph.ts";
export * from "../schedulers/search/is_violation_inevitable.ts";
export * from "../schedulers/search/local_store.ts";
export * from "../schedulers/search/monitor_store.ts";
export * from "../schedulers/search/prepare_search.ts";
export * from "../schedulers/search/search.ts";
export * from "../schedulers/search/space.ts";
export * from "../schedulers/search/symmetry.ts";
export * from "../world/enabled_actions.ts";
export * from "../world/event_queue.ts";
export * from "../world/process.ts";
export * from "../world/trusted_guest.ts";
export {
  /** @deprecated Use `buildFailureReport`. */
  buildFailureReport as tellFailure,
  /** @deprecated Use `FailedCheck`. */
  type FailedCheck as Failed,
  /** @deprecated Use `FailureReportOptions`. */
  type FailureReportOptions as FailureOptions,
} from "../counterexamples/build_failure_report.ts";
/** @deprecated Use `describeCoverage`. */
export { describeCoverage as tellCoverage } from "../counterexamples/describe_coverage.ts";
/** @deprecated Use `EVENTS_SHOWN`. */
export { EVENTS_SHOWN as EVENTS_SHOWN_MAX } from "../counterexamples/events_shown.ts";
/** @deprecated Use `CounterexampleRef`. */
export type { CounterexampleRef as Claim } from "../counterexamples/find_plan.ts";
export {
  /** @deprecated Use `findPointOfNoReturn`. */
  findPointOfNoReturn as doomedFrom,
  /** @deprecated Use `PointOfNoReturn`. */
  type PointOfNoReturn as Doom,
} from "../counterexamples/find_point_of_no_return.ts";
/** @deprecated Use `redactPrivateState`. */
export { redactPrivateState as observable } from "../counterexamples/redact_private_state.ts";
/** @deprecated Use `countEventsToShow`. */
export { countEventsToShow as eventsToShow } from "../counterexamples/replay_failure.ts";
export {
  /** @deprecated Use `BranchRequest`. */
  type BranchRequest as Branching,
  /** @deprecated Use `CheckOutcome`. */
  type CheckOutcome as Judgement,
  /** @deprecated Use `Continuation`. */
  type Continuation as Sequel,
  /** @deprecated Use `handleReplayRequest`. */
  handleReplayRequest as carryOut,
  /** @deprecated Use `InitialNodeState`. */
  type InitialNodeState as StartView,
  /** @deprecated Use `LineTracingGuest`. */
  type LineTracingGuest as LineGuest,
  /** @deprecated Use `listAlternativeActions`. */
  listAlternativeActions as choicesAt,
  /** @deprecated Use `replayCounterexample`. */
  replayCounterexample as playCase,
  /** @deprecated Use `ReplayedRun`. */
  type ReplayedRun as Played,
  /** @deprecated Use `ReplayOptions`. */
  type ReplayOptions as CaseOptions,
  /** @deprecated Use `ReplayRequest`. */
  type ReplayRequest as PlayOrder,
  /** @deprecated Use `ReplayResult`. */
  type ReplayResult as PlayResult,
} from "../counterexamples/replay_request.ts";
/** @deprecated Use `reproduceFailure`. */
export { reproduceFailure as confirmFailure } from "../counterexamples/reproduce_failure.ts";
export {
  /** @deprecated Use `involvesNode`. */
  involvesNode as concerns,
  /** @deprecated Use `ShrinkableAction`. */
  type ShrinkableAction as Entry,
} from "../counterexamples/shrink_replay.ts";
export {
  /** @deprecated Use `BranchPoint`. */
  type BranchPoint as Turn,
  /** @deprecated Use `ScheduleParts`. */
  type ScheduleParts as CutSchedule,
  /** @deprecated Use `splitSchedule`. */
  splitSchedule as cutSchedule,
} from "../counterexamples/split_schedule.ts";
/** @deprecated Use `minimizeViolation`. */
export { minimizeViolation as relax } from "../linearizability/minimize_violation.ts";
/** @deprecated Use `plannedReplicaCommand`. */
export { plannedReplicaCommand as plannedOrder } from "../replicated/crdt_plans.ts";
/** @deprecated Use `countFaultChoices`. */
export { countFaultChoices as countDraws } from "../schedulers/pct_run.ts";
/** @deprecated Use `ScenarioReplay`. */
export type { ScenarioReplay as Replayed } from "../schedulers/run_scenario.ts";
/** @deprecated Use `NotCopyableError`. */
export { NotCopyableError as NotCopyable } from "../schedulers/search/graph.ts";
/** @deprecated Use `isViolationInevitable`. */
export { isViolationInevitable as isInevitable } from "../schedulers/search/is_violation_inevitable.ts";
export {
  /** @deprecated Use `ClockReadError`. */
  ClockReadError as ReadsClock,
  /** @deprecated Use `HiddenStateError`. */
  HiddenStateError as HiddenState,
  /** @deprecated Use `LocalState`. */
  type LocalState as Local,
} from "../schedulers/search/local_store.ts";
/** @deprecated Use `NotSearchableError`. */
export { NotSearchableError as NotSearchable } from "../schedulers/search/monitor_store.ts";
export {
  /** @deprecated Use `exploreInFastestMode`. */
  exploreInFastestMode as exploreAhead,
  /** @deprecated Use `NodeCopyMode`. */
  type NodeCopyMode as Mode,
  /** @deprecated Use `prepareSearch`. */
  prepareSearch as lookAhead,
  /** @deprecated Use `SearchStart`. */
  type SearchStart as Ahead,
  /** @deprecated Use `SearchStartOptions`. */
  type SearchStartOptions as LookAheadOptions,
  /** @deprecated Use `toScheduleAction`. */
  toScheduleAction as actionOf,
} from "../schedulers/search/prepare_search.ts";
/** @deprecated Use `SearchPath`. */
export type { SearchPath as Path } from "../schedulers/search/search.ts";
export {
  /** @deprecated Use `STEP_KIND`. */
  STEP_KIND as STEP,
  /** @deprecated Use `SuccessorReceiver`. */
  type SuccessorReceiver as Successors,
} from "../schedulers/search/space.ts";
/** @deprecated Use `listPermutations`. */
export { listPermutations as permutations } from "../schedulers/search/symmetry.ts";
/** @deprecated Use `enabledActions`. */
export { enabledActions as listChoices } from "../world/enabled_actions.ts";
/** @deprecated Use `ScheduledItem`. */
export type { ScheduledItem as Due } from "../world/event_queue.ts";
/** @deprecated Use `HandlerEnvironment`. */
export type { HandlerEnvironment as Surroundings } from "../world/process.ts";
/** @deprecated Use `trustedGuest`. */
export { trustedGuest as bareGuest } from "../world/trusted_guest.ts";
