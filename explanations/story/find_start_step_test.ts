import assert from "node:assert/strict";
import type { Stall } from "@/engine/types.ts";
import { createTestCounterexample, createTestEvent } from "./create_test_events.ts";
import { findStartStep } from "./find_start_step.ts";

const EVENTS = [1, 2, 3, 4, 5].map((step) => createTestEvent(step, { kind: "deliver" }));

function createStall(ignoredStep: number): Stall {
  const handlers = [3, ignoredStep].map((step) => ({ step, lines: [7] }));
  return {
    lastStep: 900,
    endMs: 10_000,
    repeats: [{ node: "n1", kind: "deliver", payload: 1, step: ignoredStep, count: 48, sends: [] }],
    nodes: [{ node: "n1", restartStep: 3, fields: {}, timers: [], handlers }],
  };
}

Deno.test("a stalled run opens at the first ignored message, or at the restart before it", () => {
  const open = (stall: Stall) =>
    findStartStep(createTestCounterexample(EVENTS, { culprit: 2, stall }));

  assert.equal(open(createStall(4)), 4);
  assert.equal(open(createStall(700)), 3, "the trace ends before the message");
});

Deno.test("any other run opens at its failure, or at its start", () => {
  assert.equal(findStartStep(createTestCounterexample(EVENTS, { culprit: 2 })), 2);
  assert.equal(findStartStep(createTestCounterexample(EVENTS, { culprit: 0 })), 1);
});

Deno.test("a stall opens at the loss of a first message, and not at a wrapper's timer", () => {
  const run = createTestCounterexample([
    createTestEvent(1, { kind: "drop", node: null, from: "n1" }),
    createTestEvent(2, { payload: "retry" }),
    createTestEvent(3, { payload: "ping" }),
  ]);
  const trace = { ...run.trace, provided: { n1: { field: "server", timers: ["ping"] } } };
  const stall = { lastStep: 3, endMs: 3, repeats: [], nodes: [] };
  const loss = { from: "n1", to: "n2", payload: 1, sentStep: 0, lostStep: 1 };
  const losses = [{ ...loss, earlierCount: 0, laterCount: 0 }];

  assert.equal(findStartStep({ ...run, trace, stall: { ...stall, losses } }), 1);
  assert.equal(findStartStep({ ...run, trace, stall }), 2);
});
