import type { DeclaredWorld } from "@/engine/mod.ts";

/** Maximum time that a message takes while there are no faults. */
export const DELAY_MS_MAX = 20;

export const WORLD = {
  nodes: { min: 1, usual: 3, max: 7, hasSparseIds: true },
  faults: [
    "loss",
    "duplication",
    "delay",
    "partition",
    "pause",
    "crash",
    "torn crash",
    "clock drift",
  ],
  commands: { what: "proposals", countMax: 16 },
  values: {
    value: {
      what: "values, which may repeat",
      stem: "v",
      unusual: ["", "null", "0", "constructor", "__proto__"],
    },
  },
  deadlines: {
    answer: { what: "after the faults, every client is answered within", ms: 5_000 },
  },
} as const satisfies DeclaredWorld;
