import type { DeclaredWorld } from "@/engine/mod.ts";

export const WORLD = {
  nodes: { min: 2, usual: 3, max: 9, hasSparseIds: true },
  faults: ["loss", "duplication", "delay", "partition", "pause"],
  commands: { what: "commands to tick or send", countMax: 100 },
  values: {
    ticks: { what: "ticks in one command", min: 1, max: 100 },
    nodes: { what: "nodes, in a test without a network", min: 1, max: 130 },
    events: { what: "events, in a test without a network", min: 1, max: 70_000 },
  },
} as const satisfies DeclaredWorld;
