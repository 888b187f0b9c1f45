export * from "../replicated/violation_at.ts";
/** @deprecated Use `violationAt`. */
export { violationAt as violationOf } from "../replicated/violation_at.ts";
