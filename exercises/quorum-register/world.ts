import type { DeclaredWorld } from "@/engine/mod.ts";

export const WORLD = {
  nodes: { min: 2, usual: 3, max: 9, hasSparseIds: true },
  faults: ["loss", "duplication", "delay", "partition", "pause", "clock drift", "clock jump"],
  commands: { what: "reads and writes", countMax: 400, backlogMax: 14 },
  values: {
    value: {
      what: "values, which may repeat",
      stem: "v",
      unusual: ["", "null", "undefined", "0", " ", "__proto__", "a:b", "a|b", "a,b", 'Zoë "Z" Ng'],
    },
  },
  deadlines: {
    answered: { what: "after the faults, every command is answered within", ms: 3_000 },
  },
} as const satisfies DeclaredWorld;
