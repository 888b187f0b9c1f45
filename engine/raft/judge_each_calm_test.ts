import assert from "node:assert/strict";
import { withCalmPeriods } from "@/tests/support/with_calm_periods.ts";
import type { Observation } from "../types.ts";
import { judgeEachCalm } from "./judge_each_calm.ts";

const SETTLE: Observation = { kind: "settle", forMs: 50 };
const CRASH: Observation = { kind: "crash", losesUnsynced: true };
const TIMER: Observation = { kind: "fire", timer: "tick" };

/** Returns the steps before which the monitor has to judge. Each observation has its time. */
function listJudgedSteps(...run: (readonly [number, Observation])[]): number[] {
  const monitor = withCalmPeriods(judgeEachCalm({
    observe: () => undefined,
    finish: () => ({ message: "Too late.", steps: [] }),
  }));
  return run.flatMap(([timeMs, seen], index) =>
    monitor.observe({ node: "n1", step: index + 1, timeMs }, seen) ? [index + 1] : []
  );
}

Deno.test("a calm period is judged once, as soon as a fault or other time follows it", () => {
  assert.deepEqual(listJudgedSteps([0, SETTLE], [50, CRASH], [50, CRASH]), [2]);
  assert.deepEqual(listJudgedSteps([0, SETTLE], [51, TIMER], [52, TIMER]), [2]);
  assert.deepEqual(listJudgedSteps([0, SETTLE], [60, SETTLE]), [2]);
});

Deno.test("neither consecutive settles nor earlier faults end a calm period", () => {
  assert.deepEqual(listJudgedSteps([0, CRASH], [0, SETTLE], [50, TIMER], [50, SETTLE]), []);
});
