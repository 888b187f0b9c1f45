import assert from "node:assert/strict";
import type { Action, TraceEvent } from "@/engine/types.ts";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";
import { listChoices, listFaults, matchesRecordedAction, NOTHING_HAPPENS } from "./list_choices.ts";

const deliver: Action = {
  kind: "deliver",
  message: { from: "n1", to: "n2", ordinal: 1, digest: 0 },
  atMs: 0,
};
const arrives = createTestEvent(2, { kind: "deliver", node: "n2", message: "n1>n2#1" });
const pause = (node: string): Action => ({ kind: "pause", node, atMs: 0 });

function list(possible: readonly Action[], event: TraceEvent, isInstead = true): Action[] {
  const trace = { ...createTestCounterexample([createTestEvent(1, {}), event]).trace };
  const scriptedPeers = new Set(["n2"]);
  return listChoices(possible, {
    event,
    isInstead,
    trace: { ...trace, nodes: ["n1", "n2"] },
    scriptedPeers,
  });
}

Deno.test("listChoices() first offers that nothing happens, and never the event itself", () => {
  assert.deepEqual(list([deliver, pause("n1")], arrives), [NOTHING_HAPPENS, pause("n1")]);
  assert.deepEqual(list([deliver], arrives, false), [deliver]);
});

Deno.test("listChoices() offers an event without the crash in the middle of it", () => {
  assert.deepEqual(list([deliver], { ...arrives, torn: true }), [deliver, NOTHING_HAPPENS]);
});

Deno.test("listChoices() omits faults of nodes that do not run the program, or take no part", () => {
  assert.deepEqual(list(["n1", "n2", "n3"].map(pause), arrives, false), [pause("n1")]);
});

Deno.test("listChoices() offers a loss of unsynced data only if a node writes without syncing", () => {
  const powerFailure: Action = { kind: "crash", node: "n1", atMs: 0, losesUnsynced: true };
  const writes = createTestEvent(2, { effects: [{ kind: "write", name: "x", payload: 1 }] });

  assert.deepEqual(list([powerFailure], arrives, false), []);
  assert.deepEqual(list([powerFailure], writes, false), [powerFailure]);
});

Deno.test("listChoices() does not offer that nothing happens once the run is fair", () => {
  assert.deepEqual(list([pause("n1")], createTestEvent(2, { kind: "settle", node: null })), [
    pause("n1"),
  ]);
});

Deno.test("listFaults() returns the faults up to the failure", () => {
  const events = [
    createTestEvent(1, {}),
    createTestEvent(2, { kind: "crash" }),
    createTestEvent(3, { kind: "restart" }),
    createTestEvent(4, { torn: true }),
    createTestEvent(5, { kind: "pause" }),
  ];

  assert.deepEqual(listFaults(events, 4).map(({ step }) => step), [2, 4]);
  assert.deepEqual(listFaults(events, 0).map(({ step }) => step), [2, 4, 5]);
});

Deno.test("matchesRecordedAction() recognizes the recorded event among the choices", () => {
  const fire: Action = { kind: "fire", node: "n1", timer: "a", atMs: 0 };

  assert.equal(matchesRecordedAction(deliver, arrives), true);
  assert.equal(matchesRecordedAction({ ...deliver, kind: "drop" }, arrives), false);
  assert.equal(
    matchesRecordedAction(fire, createTestEvent(1, { kind: "fire", payload: "a" })),
    true,
  );
  assert.equal(
    matchesRecordedAction(fire, createTestEvent(1, { kind: "fire", payload: "b" })),
    false,
  );
});
