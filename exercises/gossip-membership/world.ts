import type { DeclaredWorld } from "@/engine/mod.ts";

export const WORLD = {
  nodes: { min: 2, usual: 4, max: 9, hasSparseIds: true },
  faults: ["loss", "duplication", "delay", "partition", "pause", "crash", "clock jump"],
  deadlines: {
    ack: { what: "each wait for an ack lasts at least", ms: 50 },
    probe: { what: "a probe lasts at most", ms: 500 },
    gap: { what: "longest gap between probes of a peer, per peer you have", ms: 500 },
    pings: { what: "window for the limit of 7 pings", ms: 500 },
    relay: { what: "a helper remembers a request for at least", ms: 100 },
    suspicionMin: { what: "a suspicion that ends in death lasts at least", ms: 1_000 },
    suspicionMax: { what: "a suspicion lasts at most", ms: 3_000 },
    detection: { what: "a silent peer is reported dead within", ms: 8_000 },
    recovery: { what: "after the faults, everyone is considered alive within", ms: 12_000 },
  },
} as const satisfies DeclaredWorld;
