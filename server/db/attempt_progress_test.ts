import assert from "node:assert/strict";
import { countStalledAttempts, listPassedChecks } from "./attempt_progress.ts";

/** Returns an attempt without points whose grading stopped at a failure in this plan. */
function stopAt(plan: string) {
  const checks = [
    { name: "no-exception", verdict: "not run", counterexample: null },
    { name: "answers", verdict: "failed", counterexample: { plan } },
  ];
  const passedChecks = listPassedChecks(JSON.stringify({ verdict: "failed", checks }));
  return { verdict: "failed", score: 0, passedChecks } as const;
}

Deno.test("if grading stops early, getting as far as another plan counts as progress", () => {
  assert.equal(countStalledAttempts(["one", "one", "one"].map(stopAt)), 3);
  assert.equal(countStalledAttempts(["one", "one", "two"].map(stopAt)), 0);
  assert.equal(countStalledAttempts(["one", "two", "one"].map(stopAt)), 1);
});
