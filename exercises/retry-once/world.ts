import type { DeclaredWorld } from "@/engine/mod.ts";

/** Number of open orders that need no extra time. */
export const SMALL_BACKLOG = 8;

export const WORLD = {
  nodes: { min: 2, usual: 3, max: 9, hasSparseIds: true },
  roles: { n1: "Bank", others: "Shop" },
  faults: ["loss", "duplication", "delay", "partition", "pause", "crash", "torn crash"],
  commands: { what: "orders", countMax: 400, backlogMax: 40 },
  values: {
    number: {
      what: "order numbers",
      stem: "A",
      isUnique: true,
      unusual: ["a1", "007", "7", "1", "0", "B1", "A01", "9007199254740992", "9007199254740993"],
    },
    cents: { what: "prices in cents", min: 0, max: 1_000_000_000_000 },
  },
  deadlines: {
    confirmed: { what: "after the faults, every order is confirmed within", ms: 3_000 },
    extra: { what: `extra time for each open order beyond ${SMALL_BACKLOG}`, ms: 400 },
  },
} as const satisfies DeclaredWorld;
