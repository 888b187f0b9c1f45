import assert from "node:assert/strict";
import type { TraceEvent } from "@/engine/types.ts";
import { findKeyEvents } from "./key_events.ts";
import { createTestCounterexample, createTestEvent } from "./create_test_events.ts";

/** Events of a leader whose 30 heartbeats only change a counter. */
const HEARTBEATS: TraceEvent[] = Array.from(
  { length: 30 },
  (_, index) =>
    createTestEvent(index + 1, {
      payload: "heartbeat",
      changes: [{ path: "beats", before: index, after: index + 1 }],
    }),
);

Deno.test("findKeyEvents() keeps the causes of a failure", () => {
  const rows = findKeyEvents(
    createTestCounterexample(HEARTBEATS, { slice: [1, 4, 30], culprit: 30 }),
  );

  assert.deepEqual([...rows], [0, 3, 29]);
});

Deno.test("findKeyEvents() keeps a crash and a loss that are not among the causes", () => {
  const events = HEARTBEATS.with(9, createTestEvent(10, { kind: "crash" }))
    .with(19, createTestEvent(20, { kind: "drop" }));
  const rows = findKeyEvents(createTestCounterexample(events, { slice: [1, 4, 30], culprit: 30 }));

  assert.deepEqual([...rows], [0, 3, 9, 19, 29]);
});

Deno.test("findKeyEvents() leaves out repetitions if nothing failed", () => {
  const crash = createTestEvent(31, { kind: "crash" });
  const rows = findKeyEvents(createTestCounterexample([...HEARTBEATS, crash], { culprit: 0 }));

  assert.ok(rows.has(0));
  assert.ok(!rows.has(29));
  assert.ok(rows.has(30));
});

Deno.test("findKeyEvents() keeps all of a short run", () => {
  assert.equal(
    findKeyEvents(createTestCounterexample(HEARTBEATS.slice(0, 5), { slice: [1, 2, 3] })).size,
    5,
  );
});

Deno.test("findKeyEvents() keeps all events that a learner's failing monitor has seen", () => {
  const run = createTestCounterexample(HEARTBEATS, { slice: [1, 4, 30], culprit: 30 });

  assert.equal(findKeyEvents({ ...run, trace: { ...run.trace, slug: "judge-payments" } }).size, 30);
});
