import type { DeclaredWorld } from "@/engine/mod.ts";

export const WORLD = {
  nodes: { min: 2, usual: 3, max: 9, hasSparseIds: true },
  faults: ["loss", "duplication", "delay", "partition", "pause"],
  commands: { what: "writes", countMax: 50 },
  values: {
    replicas: { what: "replicas, in a test without a network", min: 1, max: 130 },
    events: { what: "events, in a test without a network", min: 1, max: 70_000 },
  },
} as const satisfies DeclaredWorld;
