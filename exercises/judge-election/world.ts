import type { DeclaredWorld } from "@/engine/mod.ts";
import { WATCHED_FAULTS } from "@/lib/judging/mod.ts";

export const WORLD = {
  ...WATCHED_FAULTS,
  nodes: { min: 2, usual: 3, max: 9, hasSparseIds: true },
  commands: { what: "elections", countMax: 200 },
  values: { term: { what: "terms", min: 1, max: 10_000 } },
} as const satisfies DeclaredWorld;
