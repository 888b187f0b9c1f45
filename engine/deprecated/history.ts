export * from "../linearizability/history.ts";
/** @deprecated Use `StepBudget`. */
export type { StepBudget as Budget } from "../linearizability/history.ts";
