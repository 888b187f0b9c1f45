import assert from "node:assert/strict";
import * as fc from "fast-check";
import { compareVerdicts, isChangeAllowed, REGRADE_POLICIES } from "./verdict_change.ts";

const anOutcome = fc.record({
  verdict: fc.constantFrom("passed", "failed", "ran out", "not gradable", "our fault"),
  score: fc.integer({ min: 0, max: 100 }),
});

Deno.test("isChangeAllowed() removes a pass only if the policy allows it", async () => {
  await fc.assert(fc.property(anOutcome, anOutcome, (before, after) => {
    const takes = REGRADE_POLICIES.filter((policy) =>
      isChangeAllowed(compareVerdicts(before, after), policy)
    );

    if (before.verdict !== "passed" || after.verdict === "passed") return;
    assert.ok(takes.every((policy) => policy === "take passes"));
  }));
});

Deno.test("isChangeAllowed() lowers no score if the policy forbids it", async () => {
  await fc.assert(fc.property(anOutcome, anOutcome, (before, after) => {
    const change = compareVerdicts(before, after);
    if (!isChangeAllowed(change, "never lower")) return;

    const gainsPass = before.verdict !== "passed" && after.verdict === "passed";
    assert.ok(after.score >= before.score || gainsPass);
    assert.ok(before.verdict !== "passed" || after.verdict === "passed");
  }));
});

Deno.test("isChangeAllowed() always applies improvements", () => {
  for (const policy of REGRADE_POLICIES) {
    for (const change of ["gains pass", "higher", "other verdict", "same"] as const) {
      assert.equal(isChangeAllowed(change, policy), true, `${change}, ${policy}`);
    }
  }
});

Deno.test("isChangeAllowed() never replaces a verdict by an error of the grader", async () => {
  await fc.assert(fc.property(anOutcome, fc.constantFrom(...REGRADE_POLICIES), (before, policy) => {
    const change = compareVerdicts(before, { verdict: "our fault", score: 0 });

    assert.equal(isChangeAllowed(change, policy), false);
  }));
});

Deno.test("compareVerdicts() reports no change for the same verdict and score", async () => {
  await fc.assert(fc.property(anOutcome, (outcome) => {
    const change = compareVerdicts(outcome, { ...outcome });

    assert.equal(change, outcome.verdict === "our fault" ? "not judged" : "same");
  }));
});
