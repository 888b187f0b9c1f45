import { serviceSuite } from "@/engine/mod.ts";

/** The service of quorum-register, as its task describes it. Its clocks jump only before a run. */
export const register = serviceSuite({
  slug: "quorum-register",
  node: "QuorumRegister",
  nodes: { min: 2, max: 9, hasSparseIds: true },
  faults: ["loss", "duplication", "delay", "partition", "pause", "clock drift"],
  promise: "one copy",
  answersWithinMs: 3000,
  worksWith: "a majority",
  commands: { write: { value: { stem: "v", unusual: ["", "null", "0", "a:b"] } }, read: {} },
  initial: null,
  updates: { write: (_: string | null, { value }) => [value] },
  reads: { read: (value) => value },
  examples: {
    "write, then read elsewhere": "n1 write Ana; n2 read",
    "a node misses a write": "partition n1 n2 | n3; n1 write Ana; heal; n3 read",
  },
});
