import type { DeclaredWorld } from "@/engine/mod.ts";
import { WATCHED_FAULTS } from "@/lib/judging/mod.ts";

export const WORLD = {
  ...WATCHED_FAULTS,
  nodes: { min: 2, usual: 3, max: 9, hasSparseIds: true },
  commands: { what: "commands", countMax: 8 },
  values: {
    id: { what: "ids of commands", stem: "c", isUnique: true },
    name: { what: "names", stem: "Ana", unusual: ["nobody", ""] },
  },
} as const satisfies DeclaredWorld;
