import assert from "node:assert/strict";
import type { SubmissionProgress } from "@/lib/submission_progress.ts";
import { createGradingHeadline } from "./create_grading_headline.ts";
import { describeGradingStatus } from "./describe_grading_status.ts";

const formatWaiting = (progress: SubmissionProgress) => {
  const { title, detail } = describeGradingStatus({ progress, isDisconnected: false });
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

Deno.test("describeGradingStatus() explains what happens to a slow program", () => {
  assert.match(
    formatWaiting({ state: "queued", place: 2, isSlow: true }),
    /among slow.*start over/,
  );
  assert.match(
    formatWaiting({ state: "running", isSlow: true }),
    /continues.*won't change your verdict\.$/,
  );
});

Deno.test("createGradingHeadline() announces a failure or a lost connection, but no counts", () => {
  const announce = (progress: SubmissionProgress, isDisconnected = false) =>
    JSON.stringify(createGradingHeadline({ progress, isDisconnected }));
  const failed = { name: "merge-commutative", promise: "Merging is commutative." };

  assert.match(announce({ state: "running", failed }), /Failed: Merging is commutative/);
  assert.match(announce({ state: "queued" }, true), /connection was lost.*safe/);
  assert.doesNotMatch(announce({ state: "queued", place: 2, checks: { done: 3, all: 9 } }), /\d/);
});
