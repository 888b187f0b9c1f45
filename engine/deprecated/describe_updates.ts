export * from "../replicated/describe_updates.ts";
/** @deprecated Use `describeUpdates`. */
export { describeUpdates as tellUpdates } from "../replicated/describe_updates.ts";
