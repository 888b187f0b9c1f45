import { createBareRaft, measureEventsPerSecond } from "../raft_worlds.ts";
import { type Benchmark, median } from "../benchmark.ts";

const FEW_SCHEDULES = 100;
const MANY_SCHEDULES = 3_000;
const EVENTS_PER_SCHEDULE = 300;

export const benchmark: Benchmark = {
  unit: "times the cost of a schedule",
  // With linear cost, the ratio is 1. The target is higher to allow for other work on the machine.
  target: { atMost: 1.25 },
  method:
    "CPU time per schedule of 300 events in a row of 3,000 over the same in a row of 100 (the " +
    "median of ten such rows), bare Raft, median of 3.",
  measure() {
    const guest = createBareRaft();
    const measureRate = (schedules: number) =>
      measureEventsPerSecond(guest, schedules, EVENTS_PER_SCHEDULE);
    measureRate(500);
    return median(Array.from({ length: 3 }, () => {
      const rates = Array.from({ length: 10 }, () => measureRate(FEW_SCHEDULES));
      return median(rates) / measureRate(MANY_SCHEDULES);
    }));
  },
};
