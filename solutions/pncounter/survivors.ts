// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "The two counters are merged independently, so their order does not matter.",
    mutants: ["PNCounter.merge: swap keepLarger(up, state.up) with the next statement"],
  },
  {
    why: "Both sums are larger by 1, so their difference is the same. Numbers up to 2 ** 53 are " +
      "exact.",
    mutants: ["sum: 1 for 0 in Object.values(counts).reduce((total, count) =..."],
  },
] satisfies Survivors;
