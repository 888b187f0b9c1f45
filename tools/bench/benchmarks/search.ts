import type { Benchmark } from "../benchmark.ts";
import { searchElections } from "../raft_search.ts";

export function measureBenchmarks(): [string, Benchmark][] {
  const { distinctStates, seconds, bytesPerState } = searchElections(400_000);
  const method = "Breadth-first search of a three-node Raft's elections (two terms, one crash, " +
    "three timeouts), in the inner sandbox, up to 400,000 distinct states.";
  return [
    ["search-memory", {
      unit: "bytes/distinct state",
      target: { atMost: 200 },
      method: `${method} Bytes of the table of states and of the longest frontier.`,
      measure: () => bytesPerState,
    }],
    ["search-rate", { unit: "distinct states/s", method, measure: () => distinctStates / seconds }],
  ];
}
