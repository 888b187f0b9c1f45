export * from "../replicated/rejected_operations.ts";
/** @deprecated Use `rejectedOperations`. */
export { rejectedOperations as refusals } from "../replicated/rejected_operations.ts";
