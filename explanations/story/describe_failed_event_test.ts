import assert from "node:assert/strict";
import type { TraceEvent } from "@/engine/types.ts";
import { describeFailedEvent } from "./describe_failed_event.ts";

/** Describes the failure of a run with three events. */
function describe(culprit: number, label?: string, last: TraceEvent["kind"] = "deliver"): string {
  const events = (["fire", "deliver", last] as const).map((kind, index): TraceEvent => ({
    step: index + 1,
    timeMs: 0,
    node: "n1",
    kind,
    causes: [],
    effects: [],
    changes: [],
  }));
  const trace = { version: 1, slug: "a", seed: 1, nodes: ["n1"], events } as const;
  return describeFailedEvent({ counterexample: { trace, culprit, label } });
}

Deno.test("describeFailedEvent() returns the label of the check", () => {
  assert.equal(describe(2, "no election follows"), "no election follows");
});

Deno.test("describeFailedEvent() does not blame the step at which the faults end", () => {
  assert.equal(describe(3, "line never added", "settle"), "later: line never added");
});

Deno.test("describeFailedEvent() tells a wrong event from a missing one without a label", () => {
  assert.equal(describe(3), "fails here");
  assert.equal(describe(2), "fails after this");
  assert.equal(describe(3, undefined, "settle"), "fails after this");
});
