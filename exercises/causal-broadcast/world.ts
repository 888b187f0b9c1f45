import type { DeclaredWorld } from "@/engine/mod.ts";

export const WORLD = {
  nodes: { min: 2, usual: 3, max: 9, hasSparseIds: true },
  faults: ["duplication", "delay", "partition", "pause", "clock drift"],
  commands: { what: "posts", countMax: 300 },
  values: {
    id: { what: "ids of posts", stem: "m", isUnique: true },
    text: {
      what: "texts of posts",
      stem: "yes",
      unusual: ["", "a:b, c", " ", "0", "null", "a|b", "a\nb", '"', "m1", "😀", "x".repeat(300)],
    },
    backlog: { what: "open posts in a small backlog", min: 0, max: 15 },
  },
  deadlines: {
    delivered: { what: "after the faults, a small backlog is delivered within", ms: 3_000 },
    progress: { what: "with a larger one, some node delivers a post every", ms: 2_000 },
  },
} as const satisfies DeclaredWorld;
