import assert from "node:assert/strict";
import type { RunFact } from "@/engine/check_hints.ts";
import type { Stall, TraceEvent } from "@/engine/types.ts";
import { createTestCounterexample, createTestEvent } from "../story/create_test_events.ts";
import { listRunFacts } from "./list_run_facts.ts";

type Step = Partial<TraceEvent>;

const VOTE = { type: "Vote" };
const SEND: Step = { effects: [{ kind: "send", payload: VOTE }] };
const DELIVER: Step = { kind: "deliver", payload: VOTE, message: "n2>n1#2" };
const WRITE: Step = { effects: [{ kind: "write" }] };
const CRASH: Step = { kind: "crash" };
const UNSAVED: Step = { torn: true, prevented: [{ kind: "save" }] };

function createRun(steps: readonly Step[]) {
  return createTestCounterexample(steps.map((step, index) => createTestEvent(index + 1, step)));
}

const CASES: readonly (readonly [RunFact, runWith: Step[], similarRunWithout: Step[]])[] = [
  ["fault", [{ kind: "pause" }], [{ kind: "settle" }]],
  ["crash", [{ torn: true }], [{ kind: "pause" }]],
  ["own crash", [CRASH, SEND], [{ ...CRASH, node: "n2" }, SEND]],
  ["crash before saving", [UNSAVED], [{ torn: true, prevented: [{ kind: "send" }] }]],
  ["crash during recovery", [{ ...UNSAVED, kind: "restart" }], [UNSAVED]],
  ["unsynced write", [WRITE, CRASH], [WRITE, { effects: [{ kind: "sync" }] }, CRASH]],
  ["lost: Vote", [{ ...DELIVER, kind: "drop" }], [{ ...DELIVER, kind: "duplicate" }]],
  [
    "reordering",
    [DELIVER, { ...DELIVER, message: "n2>n1#1" }],
    [DELIVER, {
      ...DELIVER,
      message: "n3>n1#1",
    }],
  ],
  ["idle timer", [{ effects: [{ kind: "note" }] }], [{ effects: [{ kind: "setTimer" }] }]],
  ["received: Vote", [{ kind: "command", payload: { body: VOTE } }], [SEND]],
  ["fails on: Vote", [SEND, DELIVER], [DELIVER, SEND]],
  ["fails sending: Vote", [DELIVER, SEND], [SEND, DELIVER]],
  ["long wait", [{ timeMs: 10_000 }], [{ timeMs: 9_999 }]],
  [
    "large number",
    [{ kind: "command", payload: { body: [2 ** 31] } }],
    [{
      kind: "command",
      payload: { body: [9] },
    }],
  ],
];

for (const [fact, runWith, runWithout] of CASES) {
  Deno.test(`listRunFacts() tells a run with "${fact}" from one without`, () => {
    assert.ok(listRunFacts(createRun(runWith)).has(fact));
    assert.ok(!listRunFacts(createRun(runWithout)).has(fact));
  });
}

Deno.test("listRunFacts() does not count what the test's own nodes send", () => {
  const run = createRun([SEND]);

  assert.ok(listRunFacts(run).has("sent: Vote"));
  assert.ok(
    !listRunFacts({ ...run, trace: { ...run.trace, provided: { n1: {} } } }).has("sent: Vote"),
  );
});

Deno.test("listRunFacts() knows the messages of a stall after the end of its trace", () => {
  const exchange = {
    from: "n1",
    to: ["n2"],
    payload: VOTE,
    count: 3,
    sentStep: 9,
    arrivalCount: 3,
  };
  const stall: Stall = {
    lastStep: 99,
    endMs: 900,
    repeats: [],
    nodes: [{ node: "n1", fields: {}, timers: [], handlers: [] }],
    exchanges: [{ ...exchange, answers: [], silence: "to the end" }],
  };

  const facts = listRunFacts({ ...createRun([]), stall });

  assert.deepEqual(
    facts,
    new Set([
      "stall",
      "no timer",
      "retries",
      "run: ",
      "delivery",
      "sent: Vote",
      "repeated: Vote",
      "received: Vote",
      "unanswered: Vote",
    ]),
  );
});
