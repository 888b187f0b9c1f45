// hidden: truthlab-hidden-7f3a
import assert from "node:assert/strict";
import { createTransaction, DECIDED_WITHIN_MS } from "@/exercises/two-phase-commit/transactions.ts";
import { withCalmPeriods } from "@/tests/support/with_calm_periods.ts";
import { noCommitForgotten } from "./forgotten_commits.ts";

/** The coordinator alone commits t1, erases it at step 4, saves some more, and crashes. */
function judge(laterSaveCount: number) {
  const monitor = withCalmPeriods(noCommitForgotten(undefined, { nodes: ["n1", "n2"] }));
  const observations = [
    { kind: "command", command: createTransaction("t1") },
    { kind: "save", key: "open", value: ["t1"] },
    { kind: "reply", id: "t1", result: "commit" },
    ...Array(1 + laterSaveCount).fill({ kind: "save", key: "open", value: ["t12"] }),
    { kind: "crash" },
    { kind: "settle", forMs: DECIDED_WITHIN_MS },
  ];
  for (const [index, observation] of observations.entries()) {
    monitor.observe({ node: "n1", step: index + 1, timeMs: 0 }, observation);
  }
  return monitor.finish();
}

Deno.test("a forgotten commit names the save that removed it", () => {
  assert.equal(judge(3).harmStep, 4);
});

Deno.test("the check keeps no old saves, and still finds the forgotten commit", () => {
  const { message, harmStep } = judge(1_000);

  assert.match(message, /nothing on its disk names the transaction t1/);
  assert.equal(harmStep, undefined);
});
