import assert from "node:assert/strict";
import { hasPassed, isTargetMet, mayBeNoise } from "./benchmark_result.ts";

const time = { name: "", value: 9, unit: "ms", target: null, isMet: null, method: "" };
const skipped = { ...time, value: null, unit: "" };
const failed = { ...skipped, isMet: false };
const missedRatio = { ...time, unit: "times Spin's CPU time", isMet: false };
const missedCount = { ...time, unit: "requests", isMet: false };

Deno.test("a value meets a target up to its bound, and a broken measurement meets none", () => {
  const judge = (value: number) =>
    [{ atLeast: 1 }, { atMost: 1 }].map((target) => isTargetMet(value, target)).join();

  assert.deepEqual([0, 1, 2, NaN].map(judge), [
    "false,true",
    "true,true",
    "true,false",
    "false,false",
  ]);
});

Deno.test("a missing program fails the benchmarks only if nothing else was measured", () => {
  assert.equal(hasPassed([time, skipped]), true);
  assert.equal(hasPassed([skipped]), false);
  assert.equal(hasPassed([time, failed]), false);
  assert.equal(hasPassed([time, missedRatio]), false);
});

Deno.test("only a missed ratio gets a second measurement", () => {
  assert.equal(mayBeNoise([time, missedRatio]), true);
  assert.equal(mayBeNoise([missedRatio, missedCount]), false);
  assert.equal(mayBeNoise([failed]), false);
  assert.equal(mayBeNoise([time, skipped]), false);
});
