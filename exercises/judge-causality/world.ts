import type { DeclaredWorld } from "@/engine/mod.ts";
import { WATCHED_FAULTS } from "@/lib/judging/mod.ts";

export const WORLD = {
  ...WATCHED_FAULTS,
  nodes: { min: 2, usual: 3, max: 9, hasSparseIds: true },
  commands: { what: "posts", countMax: 110 },
  values: { post: { what: "ids of posts", stem: "p", isUnique: true, unusual: ["Q1", "0"] } },
} as const satisfies DeclaredWorld;
