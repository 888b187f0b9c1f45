export * from "../linearizability/check_linearizability.ts";
/** @deprecated Use `LinearizabilityResult`. */
export type { LinearizabilityResult as Linearizability } from "../linearizability/check_linearizability.ts";
