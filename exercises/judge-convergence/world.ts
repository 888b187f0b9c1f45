import type { DeclaredWorld } from "@/engine/mod.ts";
import { WATCHED_FAULTS } from "@/lib/judging/mod.ts";

export const WORLD = {
  ...WATCHED_FAULTS,
  nodes: { min: 3, usual: 3, max: 3 },
  roles: { others: "Phone" },
  commands: { what: "updates", countMax: 120 },
  values: {
    id: { what: "ids of updates", stem: "", isUnique: true, unusual: ["u1"] },
    item: { what: "items", stem: "tea", unusual: ["milk", "eggs"] },
  },
} as const satisfies DeclaredWorld;
