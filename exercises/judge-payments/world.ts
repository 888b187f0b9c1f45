import type { DeclaredWorld } from "@/engine/mod.ts";
import { WATCHED_FAULTS } from "@/lib/judging/mod.ts";

export const WORLD = {
  ...WATCHED_FAULTS,
  nodes: { min: 3, usual: 3, max: 3, hasSparseIds: true },
  roles: { n1: "Bank", others: "Shop" },
  commands: { what: "orders", countMax: 300 },
  values: { cents: { what: "prices in cents", min: 0, max: 1_000_000 } },
} as const satisfies DeclaredWorld;
