import type { DeclaredWorld } from "@/engine/mod.ts";

export const WORLD = {
  nodes: { min: 2, usual: 4, max: 6, hasSparseIds: true },
  roles: { n1: "View service", others: "Server" },
  faults: [
    "loss",
    "duplication",
    "delay",
    "partition",
    "pause",
    "crash",
    "torn crash",
    "clock drift",
    "clock jump",
  ],
  outageMsMax: 60_000,
  commands: { what: "different commands", countMax: 300, backlogMax: 10 },
  values: {
    id: { what: "ids, in any order", stem: "c", isUnique: true, unusual: ["constructor"] },
    key: { what: "keys", stem: "k", unusual: ["", "__proto__", "constructor", "a:b", "K1", "0"] },
    value: { what: "values", stem: "+", unusual: [""] },
  },
  deadlines: {
    recovered: { what: "after the faults, the servers recover within", ms: 2_000 },
    answered: { what: "from then on, a command is answered within", ms: 2_000 },
  },
} as const satisfies DeclaredWorld;
