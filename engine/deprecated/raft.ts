/** Stands for the files that have moved to `engine/raft/`: see `moved_files.ts`. */
export * from "../raft/acknowledged_commands_persist.ts";
export * from "../raft/clusters.ts";
export * from "../raft/leader_authority.ts";
export * from "../raft/raft_message.ts";
export * from "../raft/raft_progress.ts";
export * from "../raft/script_steps.ts";
export * from "../raft/submitted_commands.ts";
/** @deprecated Use `acknowledgedCommandsPersist`. */
export { acknowledgedCommandsPersist as answeredStays } from "../raft/acknowledged_commands_persist.ts";
export {
  /** @deprecated Use `clusterWithDeadNodes`. */
  clusterWithDeadNodes as partlyDead,
  /** @deprecated Use `commandsAfterRecovery`. */
  commandsAfterRecovery as lateCommands,
  /** @deprecated Use `RECOVERY_MS`. */
  RECOVERY_MS as ASKED_AFTER_MS,
  /** @deprecated Use `recoveryScript`. */
  recoveryScript as lateStory,
  /** @deprecated Use `singleNodeWithScriptedPeers`. */
  singleNodeWithScriptedPeers as amongPuppets,
  /** @deprecated Use `withRecoveryPhase`. */
  withRecoveryPhase as healed,
} from "../raft/clusters.ts";
/** @deprecated Use `joinNames`. */
export { joinNames as listed } from "../counterexamples/name_node.ts";
/** @deprecated Use `mapOfTerm`. */
export { mapOfTerm as partOf } from "../raft/raft_message.ts";
export {
  /** @deprecated Use `raftProgress`. */
  raftProgress as raftGoesOn,
  /** @deprecated Use `RaftProgressOptions`. */
  type RaftProgressOptions as GoesOnOptions,
} from "../raft/raft_progress.ts";
export {
  /** @deprecated Use `dropInFlight`. */
  dropInFlight as lose,
  /** @deprecated Use `heartbeat`. */
  heartbeat as beat,
  /** @deprecated Use `proposeUnreplicated`. */
  proposeUnreplicated as keep,
} from "../raft/script_steps.ts";
export {
  /** @deprecated Use `applyOnlySubmittedCommands`. */
  applyOnlySubmittedCommands as applyWhatWasAsked,
  /** @deprecated Use `formatSubmitted`. */
  formatSubmitted as formatAsked,
  /** @deprecated Use `recordCommand`. */
  recordCommand as noteAsked,
  /** @deprecated Use `SubmittedCommands`. */
  type SubmittedCommands as AskedCommands,
  /** @deprecated Use `submittedId`. */
  submittedId as askedId,
  /** @deprecated Use `submittedIds`. */
  submittedIds as askedIds,
} from "../raft/submitted_commands.ts";
