import assert from "node:assert/strict";
import { describeLimits } from "./describe_limits.ts";

Deno.test("describeLimits() gives each reason once, also beside a failure", () => {
  const check = { name: "a", promise: "A.", counterexample: null, coverage: "" };

  const reasons = describeLimits([
    { ...check, verdict: "failed", message: "Two leaders." },
    { ...check, verdict: "ran out", message: "A loop in line 7." },
    { ...check, verdict: "ran out", message: "Too many steps." },
    { ...check, verdict: "ran out", message: "A loop in line 7." },
  ]);

  assert.deepEqual(reasons, [
    "A loop in line 7. Until you fix this, 2 checks cannot finish.",
    "Too many steps. Until you fix this, 1 check cannot finish.",
  ]);
});
