import assert from "node:assert/strict";
import { createTestEvent } from "./create_test_events.ts";
import { describeEventFully } from "./describe_event.ts";

Deno.test("the raw data of a step has every effect in full, and those that a crash prevents", () => {
  const lines = Array.from({ length: 50 }, (_, index) => `line ${index}`);
  const event = createTestEvent(1, {
    kind: "deliver",
    from: "n3",
    payload: { type: "write", lines },
    effects: [
      { kind: "setTimer", name: "lease", payload: 99.6 },
      { kind: "send", to: "n2", payload: 1 },
      { kind: "send", to: "n3", payload: 1 },
    ],
    torn: true,
    prevented: [{ kind: "save", name: "file" }],
  });

  const { action, effects } = describeEventFully(event, { roles: { others: "Worker" } });

  assert.equal(action.text, "receives from Worker n3");
  assert.deepEqual(action.data.match(/line \d+/g), lines);
  assert.deepEqual(effects.map(({ text, data }) => `${text} ${data}`.trim()), [
    "sets the timer lease to 100 ms",
    "sends to Worker n2, Worker n3 1",
    "crashes during this step",
    "never saves file",
  ]);
});
