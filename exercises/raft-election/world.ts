import type { DeclaredWorld } from "@/engine/declared_world.ts";
import { ELECTION_DEADLINES } from "@/engine/raft/raft_deadlines.ts";

export const WORLD = {
  nodes: { min: 1, usual: 3, max: 7 },
  faults: [
    "loss",
    "duplication",
    "delay",
    "partition",
    "pause",
    "crash",
    "torn crash",
    "power failure",
    "clock drift",
    "clock jump",
  ],
  deadlines: ELECTION_DEADLINES,
} as const satisfies DeclaredWorld;
