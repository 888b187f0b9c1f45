import { type DeclaredWorld, FAULTS_EXCEPT_CLOCKS } from "@/engine/mod.ts";
import { LOG_DEADLINES } from "@/engine/raft/mod.ts";

export const WORLD = {
  nodes: { min: 2, usual: 3, max: 5 },
  hasLog: true,
  faults: FAULTS_EXCEPT_CLOCKS,
  commands: { what: "commands", countMax: 400, backlogMax: 110 },
  deadlines: LOG_DEADLINES,
} as const satisfies DeclaredWorld;
