import { REPLICA_WORLD, type ReplicaWorld } from "@/engine/replicated/mod.ts";

export const WORLD = {
  ...REPLICA_WORLD,
  faults: [...REPLICA_WORLD.faults, "clock jump"],
  values: {
    text: {
      what: "values",
      stem: "v",
      unusual: ["", "null", "undefined", "0", "1", "01", "V1", "a:b", "\u00e4", "a\u0308", "n1"],
    },
    now: { what: "`now`", min: 1, max: 4_000_000_000_000 },
    ...REPLICA_WORLD.values,
  },
} as const satisfies ReplicaWorld;
