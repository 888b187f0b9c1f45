import { createBareRaft, measureEventsPerSecond } from "../raft_worlds.ts";
import { type Benchmark, median } from "../benchmark.ts";

export const benchmark: Benchmark = {
  unit: "events/s",
  method:
    "Five-node Raft with log and saves, bare, schedules of 1,000 events, in CPU time, median of 5 rounds.",
  measure() {
    const bare = createBareRaft();
    return median(Array.from({ length: 6 }, () => measureEventsPerSecond(bare, 60)).slice(1));
  },
};
