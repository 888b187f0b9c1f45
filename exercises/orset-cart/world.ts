import { REPLICA_WORLD, type ReplicaWorld } from "@/engine/replicated/mod.ts";

export const WORLD = {
  ...REPLICA_WORLD,
  values: {
    name: {
      what: "articles with a name",
      stem: "a",
      unusual: ["", "__proto__", "constructor", "a", "A1", "a:1", "a 1", "a1:n1", "n1", "a|1"],
    },
    number: {
      what: "articles with a number",
      min: -Number.MAX_SAFE_INTEGER,
      max: Number.MAX_SAFE_INTEGER,
    },
    quantity: { what: "valid quantities", min: 1, max: Number.MAX_SAFE_INTEGER },
    ...REPLICA_WORLD.values,
  },
} as const satisfies ReplicaWorld;
