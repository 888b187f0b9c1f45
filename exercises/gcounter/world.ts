import { REPLICA_WORLD, type ReplicaWorld } from "@/engine/replicated/mod.ts";

export const WORLD = {
  ...REPLICA_WORLD,
  values: {
    amount: { what: "valid amounts", min: 0, max: Number.MAX_SAFE_INTEGER },
    ...REPLICA_WORLD.values,
  },
} as const satisfies ReplicaWorld;
