/** The solution of raft-kv as three real processes. */
import { ELECTION_TIMEOUT_MS } from "@/exercises/raft-kv/raft.ts";
import { type Benchmark, median } from "../benchmark.ts";
import { CLIENT_COUNT, measureThroughputs } from "../real/http_load.ts";
import { measureFailovers, withStore } from "../real/measure_store.ts";

/** With both warm-ups, the store gets a minute of load. */
const SECONDS = 30;
const COMPARED_SECONDS = 20;
const KILL_COUNT = 10;

const LOAD = `${CLIENT_COUNT} clients over HTTP at the leader, half reads and half writes`;
const CHECK = "A history that is not found linearizable is an error.";

export async function measureBenchmarks(): Promise<[string, Benchmark][]> {
  const [rate, usedRate, newRate] = await withStore(async (store) => [
    ...await measureThroughputs([store], SECONDS),
    ...await withStore((newStore) => measureThroughputs([store, newStore], COMPARED_SECONDS)),
  ]);
  const failoversMs = await measureFailovers(KILL_COUNT);
  const failoverMethod = `${KILL_COUNT} kills of the leader with SIGKILL, with ${LOAD}. ${CHECK}`;
  return [
    ["real-throughput", {
      unit: "operations a second",
      method: `Mean of ${SECONDS} seconds after a warm-up, with ${LOAD}. ${CHECK}`,
      measure: () => rate,
    }],
    ["real-throughput-last-to-first", {
      unit: "times the throughput at first",
      target: { atLeast: 0.9 },
      method:
        `The last ${COMPARED_SECONDS} seconds of a minute, in turns with a new store's first.`,
      measure: () => usedRate / newRate,
    }],
    ["real-failover-median", {
      unit: "ms from a kill to the next write",
      method: `Median of ${failoverMethod}`,
      measure: () => median(failoversMs),
    }],
    ["real-failover-longest", {
      unit: "ms from a kill to the next write",
      method: `Longest of ${failoverMethod}`,
      measure: () => Math.max(...failoversMs),
    }],
    ["real-failover-to-timeout", {
      unit: "times the election timeout",
      // A follower waits for up to two timeouts before it starts an election.
      target: { atMost: 3 },
      method: `Median of ${failoverMethod}`,
      measure: () => median(failoversMs) / ELECTION_TIMEOUT_MS,
    }],
  ];
}
