import type { DeclaredWorld } from "@/engine/mod.ts";

export const WORLD = {
  nodes: { min: 2, usual: 3, max: 7, hasSparseIds: true },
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
  commands: { what: "different commands", countMax: 600, backlogMax: 14 },
  values: {
    id: { what: "ids, in any order", stem: "c", isUnique: true },
    key: { what: "keys", stem: "k", unusual: ["", "a b", "a:b", "K1", "0"] },
    number: { what: "values and amounts", min: -10_000_000_000, max: 10_000_000_000 },
  },
  deadlines: {
    answered: { what: "after the faults, a command is answered within", ms: 2_000 },
  },
} as const satisfies DeclaredWorld;
