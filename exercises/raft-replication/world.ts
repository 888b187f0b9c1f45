import type { DeclaredWorld } from "@/engine/mod.ts";
import { LOG_DEADLINES } from "@/engine/raft/mod.ts";

export const WORLD = {
  nodes: { min: 2, usual: 3, max: 5 },
  hasLog: true,
  faults: ["loss", "duplication", "delay", "partition", "pause"],
  commands: { what: "commands", countMax: 400, backlogMax: 110 },
  deadlines: LOG_DEADLINES,
} as const satisfies DeclaredWorld;
