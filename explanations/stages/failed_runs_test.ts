import assert from "node:assert/strict";
import { FailedRuns } from "./failed_runs.ts";

/** Each Run is a program's name, its passed stages and its failed checks. "s" is the starter. */
const CASES: readonly (readonly [title: string, runs: string, tries: string])[] = [
  ["the starter's Run is no try", "s05 a05 b05 c05 s05", "0 1 2 3 0"],
  ["an unchanged program is no try", "a05 a05 b05 b05", "1 1 2 2"],
  ["fewer failed checks are progress", "a05 b05 c04 d02 e02", "1 2 0 0 1"],
  ["a further stage is progress", "a01 b01 c13 d13", "1 2 0 1"],
  ["undoing a setback only delays the offer", "a02 b05 c02 d02", "1 2 0 3"],
  ["a new stage starts from nothing", "a01 b01 c10 c11 d11", "1 2 0 0 1"],
];

for (const [title, runs, tries] of CASES) {
  Deno.test(title, () => {
    const failedRuns = new FailedRuns();

    const counts = runs.split(" ").map(([source, passed, failed]) => {
      const checks = Array(Number(failed)).fill({ verdict: "failed" });
      const run = { checks, stages: { passedCount: Number(passed) } };
      return failedRuns.add(run, { source, isGiven: source === "s" });
    });

    assert.equal(counts.join(" "), tries);
  });
}
