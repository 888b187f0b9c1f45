// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "Clocks may start at any number, and may skip numbers.",
    mutants: ["LamportClock: 1 for 0 in time = 0", "LamportClock.tick: 2 for 1 in time += 1"],
  },
  {
    why: "Either order of the nodes breaks ties.",
    mutants: ["compare: >= in one.node < other.node"],
  },
  {
    why: "The nodes differ here, so the comparison has the same result.",
    mutants: ["compare: <= in one.node < other.node"],
  },
  {
    why: "Only the sign of the result counts.",
    mutants: ["compare: 2 for 1 in -1", "compare: 2 for 1 in one.node < other.node ? -1 : 1"],
  },
] satisfies Survivors;
