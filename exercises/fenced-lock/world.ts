import type { DeclaredWorld } from "@/engine/mod.ts";

export const WORLD = {
  nodes: { min: 3, usual: 4, max: 9, hasSparseIds: true },
  roles: { n1: "Lock", n2: "Storage", others: "Worker" },
  faults: [
    "loss",
    "duplication",
    "delay",
    "partition",
    "pause",
    "crash",
    "torn crash",
    "clock jump",
  ],
  commands: { what: "lines to add", countMax: 300, backlogMax: 15 },
  values: {
    line: {
      what: "lines",
      stem: "line ",
      isUnique: true,
      unusual: ["", "tea, milk", "tea", "Tea", " tea ", "7", "a;b|c:d", "tea ".repeat(70)],
    },
  },
  deadlines: {
    lease: { what: "a lease that is not released lasts at least", ms: 1_000 },
    added: { what: "after the faults, all lines are added within", ms: 10_000 },
  },
} as const satisfies DeclaredWorld;
