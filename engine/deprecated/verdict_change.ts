export * from "../../lib/verdict_change.ts";
/** @deprecated Use `isChangeAllowed`. */
export { isChangeAllowed as isApplied } from "../../lib/verdict_change.ts";
