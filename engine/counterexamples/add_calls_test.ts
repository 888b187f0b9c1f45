import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { spawn } from "@/exercises/gcounter/replica.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { scriptedPlan } from "../schedulers/scripted_plan.ts";
import type { Suite } from "../suite.ts";
import type { TraceEvent } from "../types.ts";
import { isSameEvent } from "./abridge_events.ts";
import { CALLS_LENGTH_MAX } from "./add_calls.ts";
import { recordDemo } from "./record_demo.ts";
import { redactPrivateState } from "./redact_private_state.ts";

const ADD_ONE = `command n1 {"update":{"add":1}}\n`;

/** Runs a script with a counter whose `increment` ends with a statement. */
function record(script: string, statement = ""): readonly TraceEvent[] {
  const plan = scriptedPlan("demo", { nodes: ["n1"], spawn, stepsMax: 1_000 }, script);
  const demos = [{ about: "", plan }];
  const suite: Suite = { slug: "counter", exports: { GCounter: "class" }, checks: [], demos };
  const source = `export class GCounter {
    sum = 0;
    increment(amount) { this.sum += amount; ${statement} }
    value() { return this.state().sum; }
    state() { return { sum: this.sum }; }
    merge() {}
  }`;
  return recordDemo({ suite, guest: createGuest(source, suite.exports), seed: 1 }, "demo").trace
    .events;
}

Deno.test("addCalls() counts repeated calls, and leaves out those inside the program", () => {
  const [event] = record(`command n1 {"update":{"add":2,"times":500}}`);

  assert.deepEqual(event.calls, [
    {
      name: "increment",
      arguments: [{ payload: 2 }],
      result: { payload: "undefined" },
      count: 500,
    },
    { name: "state", arguments: [], result: { payload: { sum: 1_000 } } },
    { name: "value", arguments: [], result: { payload: 1_000 } },
  ]);
});

Deno.test("addCalls() keeps the calls at both ends of a long run, within its limit", () => {
  const calls = record(ADD_ONE.repeat(600)).map((event) => event.calls);

  assert.deepEqual([0, 300, 599].map((row) => calls[row]?.length), [3, undefined, 3]);
  assert.ok(calls.map((each) => JSON.stringify(each)).join("").length <= CALLS_LENGTH_MAX);
});

Deno.test("addCalls() adds nothing if reading a result changes the run or never ends", () => {
  for (const getter of ["return self.sum++;", "while (true) {}"]) {
    const [event] = record(ADD_ONE, `const self = this; return { get next() { ${getter} } };`);

    assert.equal(event.calls, undefined);
    assert.equal(event.effects.at(-1)?.payload, 1);
  }
});

Deno.test("addCalls() accepts a result that is not data", () => {
  const [event] = record(ADD_ONE, "return () => {};");

  assert.deepEqual(event.calls?.[0].result, { payload: "(not data)" });
});

Deno.test("calls are hidden in a correct run, and ignored in a comparison with an older trace", () => {
  const [{ calls, ...older }] = record(ADD_ONE);
  const event = { ...older, calls, checkCalls: calls };

  assert.doesNotMatch(JSON.stringify(redactPrivateState(event)), /sum/);
  assert.ok(isSameEvent(older, event));
});
