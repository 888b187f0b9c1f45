export * from "../replicated/replica_sandbox.ts";
export {
  /** @deprecated Use `describeStateOf`. */
  describeStateOf as stateOf,
  /** @deprecated Use `LawCheck`. */
  type LawCheck as LawJudge,
  /** @deprecated Use `lawMonitor`. */
  lawMonitor as labMonitor,
  /** @deprecated Use `ReplicaSandbox`. */
  ReplicaSandbox as Lab,
} from "../replicated/replica_sandbox.ts";
