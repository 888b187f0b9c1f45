import assert from "node:assert/strict";
import type { TraceEffect } from "@/engine/types.ts";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";
import { describeDiskAtRestart } from "./describe_disk_at_restart.ts";

/** n1 runs a step with these effects, crashes, restarts, and runs two more steps. */
function describeAfterCrash(...effects: readonly TraceEffect[]): string {
  const later: TraceEffect = { kind: "save", name: "votedFor", payload: "n3" };
  const events = [
    createTestEvent(1, { effects }),
    createTestEvent(2, { kind: "crash" }),
    createTestEvent(3, { kind: "restart" }),
    createTestEvent(4, { effects: [later] }),
    createTestEvent(5, {}),
  ];
  return describeDiskAtRestart(createTestCounterexample(events), 4);
}

Deno.test("describeDiskAtRestart() lists what the node had saved before its crash", () => {
  assert.equal(
    describeAfterCrash({ kind: "save", name: "term", payload: 5 }),
    "When n1 restarted at step 3, its disk contained only term 5.",
  );
  assert.equal(describeAfterCrash(), "When n1 restarted at step 3, its disk was empty.");
});

Deno.test("describeDiskAtRestart() ignores runs without a restart or a disk", () => {
  const restart = createTestEvent(1, { kind: "restart" });
  const events = [restart, createTestEvent(2, {})];

  assert.equal(describeDiskAtRestart(createTestCounterexample(events), 1), "");
  assert.equal(describeDiskAtRestart(createTestCounterexample(events.slice(1)), 0), "");
});
