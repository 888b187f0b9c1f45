import assert from "node:assert/strict";
import { describeMinutes } from "./describe_minutes.ts";

Deno.test("describeMinutes() uses hours for long times", () => {
  assert.deepEqual([0, 40, 60, 75, 120].map(describeMinutes), [
    "0 min",
    "40 min",
    "1 h",
    "1 h 15 min",
    "2 h",
  ]);
});
