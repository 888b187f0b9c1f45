export * from "../replicated/random_replica_commands.ts";
export {
  /** @deprecated Use `RandomCommandOptions`. */
  type RandomCommandOptions as DrawOptions,
  /** @deprecated Use `randomReplicaCommands`. */
  randomReplicaCommands as drawOrders,
} from "../replicated/random_replica_commands.ts";
