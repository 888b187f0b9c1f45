import { measureCostGrowth } from "../raft_worlds.ts";
import type { Benchmark } from "../benchmark.ts";

export const benchmark: Benchmark = {
  unit: "times the cost of an event",
  // Allow a cost of n log n. Then an event gets log(100,000) / log(100) = 2.5 times as expensive.
  target: { atMost: 2.5 },
  method:
    "CPU time per event in one schedule of 100,000 events over the same in 1,000 schedules of " +
    "100, bare Raft, median of 5.",
  measure: () => measureCostGrowth(100, 100_000, 5),
};
