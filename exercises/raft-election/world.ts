import { type DeclaredWorld, FAULTS_EXCEPT_CLOCKS } from "@/engine/mod.ts";
import { ELECTION_DEADLINES } from "@/engine/raft/mod.ts";

export const WORLD = {
  nodes: { min: 1, usual: 3, max: 7 },
  faults: [...FAULTS_EXCEPT_CLOCKS, "clock drift", "clock jump"],
  deadlines: ELECTION_DEADLINES,
} as const satisfies DeclaredWorld;
