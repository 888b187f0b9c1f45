import assert from "node:assert/strict";
import { describeGradingStatus } from "./describe_grading_status.ts";

const formatWaiting = (
  progress: Parameters<typeof describeGradingStatus>[0]["progress"],
  isLost = false,
) => {
  const { title, detail } = describeGradingStatus({ progress, isDisconnected: isLost });
  return `${title} / ${detail}`;
};

Deno.test("describeGradingStatus() reports the place in line, and then the finished checks", () => {
  assert.match(formatWaiting({ state: "queued" }), /^Waiting for the grader/);
  assert.match(formatWaiting({ state: "queued", place: 1 }), /^Next in line/);
  assert.match(formatWaiting({ state: "queued", place: 4 }), /^Number 4 in line/);
  assert.match(formatWaiting({ state: "running" }), /^Grading \//);
  assert.match(
    formatWaiting({ state: "running", checks: { done: 3, all: 16 } }),
    /^Grading: 3 of 16 checks/,
  );
});

Deno.test("describeGradingStatus() describes the first failure by its promise", () => {
  const failed = { name: "merge-commutative", promise: "Merging is commutative." };

  assert.match(formatWaiting({ state: "running", failed }), /Failed: Merging is commutative\.$/);
});

Deno.test("describeGradingStatus() explains that a lost connection loses no work", () => {
  assert.match(
    formatWaiting({ state: "queued", place: 2 }, true),
    /Number 2 .* connection was lost.*safe/,
  );
  assert.match(formatWaiting({ state: "running" }, true), /connection was lost/);
});
