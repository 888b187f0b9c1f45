import assert from "node:assert/strict";
import { FairTime } from "./fair_time.ts";

Deno.test("FairTime counts only continuous time without faults", () => {
  const fair = new FairTime();
  const settle = (step: number, timeMs: number, forMs: number) =>
    fair.observe({ node: "", step, timeMs }, { kind: "settle", forMs });

  assert.ok(fair.countFairMs(0) < 0);
  settle(3, 100, 200);
  assert.deepEqual([
    fair.countFairMs(0),
    fair.countFairMs(150),
    fair.countFairMs(0, 180),
    fair.startStep,
  ], [
    200,
    150,
    80,
    3,
  ]);
  settle(5, 300, 100);
  assert.deepEqual([fair.countFairMs(0), fair.startStep], [300, 3]);
  // The time in between was not fair, so it does not count.
  settle(8, 900, 100);
  assert.deepEqual([fair.countFairMs(0), fair.startStep], [100, 8]);
});
