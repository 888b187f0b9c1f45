export * from "../replicated/data_type.ts";
export {
  /** @deprecated Use `ReplicaCommand`. */
  type ReplicaCommand as Order,
  /** @deprecated Use `ReplicaSnapshot`. */
  type ReplicaSnapshot as Known,
} from "../replicated/data_type.ts";
