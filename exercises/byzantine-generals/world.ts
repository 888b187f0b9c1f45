import type { DeclaredWorld } from "@/engine/mod.ts";

/** The traitor is the only fault. */
export const WORLD = {
  nodes: { min: 4, usual: 4, max: 4 },
  roles: { n1: "Commander", others: "Lieutenant" },
  faults: [],
  outageMsMax: 0,
  commands: { what: "orders to the commander", countMax: 1 },
  deadlines: {
    message: { what: "a message takes less than", ms: 50 },
    obeyed: { what: "after the start, a lieutenant obeys within", ms: 1_000 },
  },
} as const satisfies DeclaredWorld;
