import type { Benchmark } from "./benchmark.ts";

/** Judges a child process's share of its CPU limit: a machine half as fast must still finish. */
export function compareWithCpuLimit(share: number, what: string): Benchmark {
  return {
    unit: "times the CPU limit",
    target: { atMost: 0.5 },
    method: `CPU time of the busiest child process, against the sandbox's limit for it. ${what}`,
    measure: () => share,
  };
}
