export * from "../suite.ts";
export {
  /** @deprecated Use `PlanResult`. */
  type PlanResult as Survey,
  /** @deprecated Use `RunContext`. */
  type RunContext as Trial,
} from "../suite.ts";
