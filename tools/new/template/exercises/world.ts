import type { DeclaredWorld } from "@/engine/mod.ts";

/** The conditions that programs must cope with. The README's "Limits" must say the same. */
export const WORLD = {
  nodes: { min: 2, usual: 3, max: 5 },
  roles: { n1: "Server", others: "Frontend" },
  // A torn crash happens inside a handler. Without it, the order of saves and sends is not tested.
  faults: ["loss", "duplication", "delay", "crash", "torn crash"],
  commands: { what: "commands", countMax: 30 },
  values: { count: { what: "ids in a block", min: 1, max: 100 } },
  deadlines: { answer: { what: "after the faults, every command is answered within", ms: 2000 } },
} as const satisfies DeclaredWorld;
