import assert from "node:assert/strict";
import * as fc from "fast-check";
import { TRACE_VERSION } from "@/engine/types.ts";
import { check, CheckError } from "@/engine/mod.ts";
import { Starter } from "@/tests/support/check_in_both_modes.ts";
import { decodeSharedRun } from "./decode_shared_run.ts";
import { encodeSharedRun } from "./share_link.ts";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";

const COUNTEREXAMPLE = createTestCounterexample([
  createTestEvent(1, {
    effects: [{ kind: "send", message: "n1>n2#1", to: "n2", payload: "grüße 🙂" }],
  }),
  createTestEvent(2, { node: null, kind: "cut", payload: { from: ["n1"], to: ["n2"] } }),
], { program: "my own work" });
const SHARED = { promise: "A promise.", message: "What was seen.", counterexample: COUNTEREXAMPLE };

Deno.test("decodeSharedRun() returns what was encoded, without the program", async () => {
  const fragment = await encodeSharedRun(SHARED);

  assert.match(fragment, /^[\w-]+$/);
  assert.deepEqual(await decodeSharedRun(`#${fragment}`), {
    ...SHARED,
    counterexample: { ...COUNTEREXAMPLE, program: "" },
  });
});

Deno.test("decodeSharedRun() accepts a stall only in the shape that pages can show", async () => {
  const decode = async (stall: unknown) => {
    const counterexample = { ...COUNTEREXAMPLE, stall: stall as never };
    return await decodeSharedRun(await encodeSharedRun({ ...SHARED, counterexample }));
  };
  const repeats = [{ node: "n1", kind: "fire", payload: "retry", step: 1, count: 9, sends: [] }];
  const nodes = [{ node: "n1", fields: {}, timers: [], handlers: [{ step: 1, lines: [2] }] }];

  assert.ok(await decode({ lastStep: 9, endMs: 9, repeats, nodes }));
  assert.equal(
    await decode({ lastStep: 9, endMs: 9, repeats, nodes: [{ node: "n1" }] }),
    undefined,
  );
});

Deno.test("decodeSharedRun() rejects a run in which any text or number is a record instead", async () => {
  const counterexample = {
    ...createTestCounterexample([createTestEvent(1, { causes: [1] })], { slice: [1] }),
    label: "late",
    sentence: [{ step: 1, text: "step 1" }, { node: "n1" }],
    namedSteps: [1],
    position: { line: 2 },
    exception: { node: "n1", text: "Error" },
    firstNaN: { step: 1, node: "n1", place: "field", path: "term" },
    operations: [{ node: "n1", label: "get", calledStep: 1, answeredStep: 1, retryStep: 1 }],
    start: [{ node: "n1", timers: [{ name: "beat", atMs: 5 }] }],
    stall: { lastStep: 9, endMs: 9, requestStep: 1, repeats: [], nodes: [] },
  };
  const json = JSON.stringify({ ...SHARED, counterexample });
  const decode = async (text) => await decodeSharedRun(await encodeSharedRun(JSON.parse(text)));
  const accepted = [];

  for (const { 0: value, index } of json.matchAll(/(?<=[:[,])(?:"[^"]*"|\d+)(?=[,\]}])/g)) {
    const before = json.slice(0, index);
    if (await decode(`${before}{}${json.slice(index + value.length)}`)) {
      accepted.push(before.match(/(\w+)":$/)[1]);
    }
  }

  assert.ok(await decode(json));
  // A link never contains the program.
  assert.deepEqual(accepted, ["program"]);
});

Deno.test("decodeSharedRun() opens a run that breaks only the schema's finer rules", async () => {
  const nodes = Array.from({ length: 10 }, (_, index) => "n".repeat(index));
  const trace = { ...COUNTEREXAMPLE.trace, nodes, unknownField: 1 };
  const counterexample = { ...COUNTEREXAMPLE, seed: -0.5, trace };

  assert.ok(await decodeSharedRun(await encodeSharedRun({ ...SHARED, counterexample })));
});

Deno.test("decodeSharedRun() rejects incomplete or invalid text", async () => {
  const fragment = await encodeSharedRun(SHARED);
  const whole = await decodeSharedRun(fragment);
  await fc.assert(
    fc.property(fc.nat({ max: fragment.length - 1 }), async (length) => {
      const cut = await decodeSharedRun(fragment.slice(0, length));
      // The last characters may contain only the end marker.
      if (cut !== undefined) assert.deepEqual(cut, whole);
    }),
    { numRuns: 40 },
  );
  await fc.assert(
    fc.property(fc.string(), async (text) => {
      assert.equal(await decodeSharedRun(text), undefined);
    }),
    { numRuns: 40 },
  );
});

Deno.test("decodeSharedRun() rejects traces of another shape or version", async () => {
  const { trace } = COUNTEREXAMPLE;
  const invalidValues: unknown[] = [
    { ...trace, version: TRACE_VERSION + 1 },
    { ...trace, events: [] },
    { ...trace, nodes: [1] },
    { ...trace, events: [{ ...trace.events[0], effects: "none" }] },
    { ...trace, events: [{ ...trace.events[1], step: 1, payload: null }] },
    { ...trace, events: [{ ...trace.events[0], step: 1e9 }] },
    { ...trace, events: [{ ...trace.events[0], types: { constants: 1 } }] },
    { ...trace, events: Array.from({ length: 10_001 }, (_, row) => createTestEvent(row + 1, {})) },
  ];

  for (const each of invalidValues) {
    const counterexample = { ...COUNTEREXAMPLE, trace: each as typeof trace };
    const fragment = await encodeSharedRun({ ...SHARED, counterexample });
    assert.equal(await decodeSharedRun(fragment), undefined);
  }
});

Deno.test("decodeSharedRun() stops at its limit when it decompresses text", async () => {
  const fragment = await encodeSharedRun({ ...SHARED, message: "x".repeat(2_000_001) });

  assert.ok(fragment.length < 10_000);
  assert.equal(await decodeSharedRun(fragment), undefined);
});

/** Returns the error of a check in which a node counts to a limit. */
function failAtCount(limit: number): CheckError {
  class Counter extends Starter {
    override onMessage() {
      if (++this.count < limit) this.onStart();
    }
  }
  const always = { "below the limit": ({ a }: { a: Counter }) => a.count < limit };
  try {
    check({ nodes: { a: Counter }, always, random: { runs: 1 } });
  } catch (error) {
    if (error instanceof CheckError) return error;
  }
  throw new Error("Expected a CheckError");
}

Deno.test("the link of a failed check() holds its counterexample, and is printed if it is short", async () => {
  for (const [limit, isPrinted] of [[2, true], [150, false]] as const) {
    const { link, message, counterexample } = failAtCount(limit);

    assert.deepEqual(await decodeSharedRun(new URL(link!).hash), {
      promise: "Property: below the limit",
      message: `At step ${limit}, "below the limit" is false.`,
      counterexample,
    });
    assert.equal(message.includes(link!), isPrinted);
  }
  assert.equal(failAtCount(0).link, undefined);
});
