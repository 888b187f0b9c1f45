import assert from "node:assert/strict";
import { callHook } from "@/tests/support/call_hook.ts";
import { useRecording } from "./use_recording.ts";

Deno.test("a run that cannot be replayed says why, instead of loading forever", () => {
  const readNotice = (replayProblem) =>
    callHook(() => useRecording({ source: "code", replayProblem }, undefined, 1)).notice;

  assert.equal(readNotice(""), "Loading the values…");
  assert.equal(readNotice("The grader has changed."), "The grader has changed.");
});
