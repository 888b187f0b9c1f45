import { type DeclaredWorld, FAULTS_EXCEPT_CLOCKS } from "@/engine/mod.ts";

export const WORLD = {
  nodes: { min: 3, usual: 3, max: 6, hasSparseIds: true },
  roles: { n1: "Controller", others: "Group" },
  faults: FAULTS_EXCEPT_CLOCKS.filter((fault) => fault !== "power failure"),
  commands: { what: "different commands", countMax: 600 },
  values: {
    id: { what: "ids, in any order", stem: "c", isUnique: true },
    key: { what: "keys", stem: "k", unusual: ["", "__proto__", "constructor", "a:b", "0"] },
    number: { what: "values and amounts", min: -10_000_000_000, max: 10_000_000_000 },
  },
  deadlines: {
    arrived: { what: "without faults or new configurations, all shards arrive within", ms: 10_000 },
    answered: { what: "without faults, the owner of a shard answers within", ms: 1_000 },
  },
} as const satisfies DeclaredWorld;

export const SHARDS_MAX = 12;
/** Maximum number of configurations after the first. */
export const CONFIGS_MAX = 12;
