import type { Benchmark } from "../benchmark.ts";
import { measureBundle } from "../measure_bundle.ts";

const FILES = [
  "run_suite",
  "schedulers/plan_walks",
  "schedulers/scripted_plan",
  "schedulers/plan_pct",
];

export function measureBenchmarks(): [string, Benchmark][] {
  return [
    ["engine-bundle", {
      unit: "kB gzipped",
      // Leaves room for small changes, but not for a new dependency or the search.
      target: { atMost: 46 },
      method: "engine/ as the browser gets it: run_suite with random, scripted and PCT plans, " +
        "bundled and minified by esbuild, gzipped.",
      measure: () => measureBundle(FILES),
    }],
    ["engine-bundle-with-search", {
      unit: "kB gzipped",
      method: "The same with the search, which only hidden suites use, on the server.",
      measure: () => measureBundle([...FILES, "schedulers/plan_search"]),
    }],
  ];
}
