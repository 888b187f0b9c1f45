export * from "../replicated/strong_convergence.ts";
/** @deprecated Use `strongConvergence`. */
export { strongConvergence as sameUpdates } from "../replicated/strong_convergence.ts";
