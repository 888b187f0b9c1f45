import { measureCostGrowth } from "../raft_worlds.ts";
import type { Benchmark } from "../benchmark.ts";

export const benchmark: Benchmark = {
  unit: "times the cost of an event",
  // Allow a cost of n log n, and some cache misses. With n log n, an event gets log(100,000) /
  // log(1,000) = 1.67 times as expensive.
  target: { atMost: 2 },
  method:
    "CPU time per event in one schedule of 100,000 events over the same in 100 schedules of " +
    "1,000, bare Raft, median of 3.",
  measure: () => measureCostGrowth(1_000, 100_000, 3),
};
