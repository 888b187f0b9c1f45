import type { DeclaredWorld } from "@/engine/mod.ts";

/** Number of open transactions that need no extra time. */
export const SMALL_BACKLOG = 4;

export const WORLD = {
  nodes: { min: 2, usual: 3, max: 9, hasSparseIds: true },
  roles: { n1: "Coordinator", others: "Participant" },
  faults: ["loss", "duplication", "delay", "partition", "pause", "crash", "torn crash"],
  commands: { what: "transactions", countMax: 300, backlogMax: 40 },
  values: {
    id: {
      what: "ids of transactions",
      stem: "t",
      isUnique: true,
      unusual: ["T1", "007", "7", "1", "11", "0", "t01"],
    },
  },
  deadlines: {
    decided: { what: "after the faults, all outcomes are carried out within", ms: 3_000 },
    extra: { what: `extra time for each open transaction beyond ${SMALL_BACKLOG}`, ms: 500 },
  },
} as const satisfies DeclaredWorld;
