import type { Benchmark } from "../benchmark.ts";
import { shrinkLongFailures } from "../long_failures.ts";

export function measureBenchmarks(): [string, Benchmark][] {
  const walks = shrinkLongFailures();
  const method = "Shrinks the longest failing walk under all faults of 25 seeds, of up to 1,000 " +
    "actions, for each wrong Raft that walks find.";
  return [
    ["shrink-size", {
      unit: "actions, the most",
      target: { atMost: 30 },
      method,
      measure: () => Math.max(...walks.map(({ actionsAfter }) => actionsAfter)),
    }],
    ["shrink-time", {
      unit: "ms, the slowest",
      method,
      measure: () => Math.max(...walks.map(({ milliseconds }) => milliseconds)),
    }],
  ];
}
