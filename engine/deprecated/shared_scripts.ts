export * from "../replicated/shared_scripts.ts";
export {
  /** @deprecated Use `planAmbiguousIds`. */
  planAmbiguousIds as idsThatRunTogether,
  /** @deprecated Use `planManyReplicas`. */
  planManyReplicas as manySizesOfIds,
  /** @deprecated Use `planManyUpdates`. */
  planManyUpdates as hundredsOfUpdates,
} from "../replicated/shared_scripts.ts";
