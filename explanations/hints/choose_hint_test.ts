import assert from "node:assert/strict";
import type { Counterexample, TraceEvent } from "@/engine/types.ts";
import { chooseHint } from "./choose_hint.ts";

function hintFor(hint: string, ...events: Partial<TraceEvent>[]): string | undefined {
  const counterexample = { check: "a", trace: { events } } as unknown as Counterexample;
  return chooseHint({ a: hint }, { name: "a", message: "", counterexample });
}

Deno.test("chooseHint() leaves out the sentences about faults that the run lacks", () => {
  const hint = "Restart the timer. If it crashed, save first. Otherwise, count. Clocks jump.";

  assert.equal(hintFor(hint, { kind: "fire" }), "Restart the timer. Count. Clocks jump.");
  assert.equal(hintFor(hint, { kind: "fire", torn: true }), hint);
  assert.equal(hintFor("Count. The clock may jump.", { kind: "crash" }), "Count.");
  assert.equal(hintFor("Retry. Do so for minutes.", { timeMs: 900 }), "Retry.");
});

Deno.test("chooseHint() points out a crash that kept a restart from saving", () => {
  const restart = (kind: "save" | "send") =>
    ({ kind: "restart", torn: true, prevented: [{ kind }] }) as const;

  assert.match(hintFor("Count.", restart("save"))!, /^In this run, .* restarted, .*\. Count\.$/);
  assert.equal(hintFor("Count.", restart("send")), "Count.");
  assert.equal(hintFor("Count.", { ...restart("save"), kind: "fire" }), "Count.");
});

Deno.test("chooseHint() shows nothing if the hint's subject does not fit", () => {
  assert.equal(hintFor("After a restart, the object is new. Does it load that?"), undefined);
});

Deno.test("chooseHint() uses an exercise's hint for an exception only if its kind fits", () => {
  const hints = {
    "no-exception": "A backup can be null.",
    "no-exception: RangeError|Oops": "Strict.",
  };
  const choose = (message: string) =>
    chooseHint(hints, { name: "no-exception", message, counterexample: null });

  assert.match(choose("TypeError: Cannot read properties of null (line 3)")!, /can be null\.$/);
  assert.equal(choose("RangeError: too large (line 3)"), "Look at line 3. Strict.");
  assert.doesNotMatch(choose("ReferenceError: view is not defined")!, /null/);
  assert.equal(choose("Error: my own"), undefined);
});

Deno.test("chooseHint() gives Python's word for one of another language, not an attribute", () => {
  const message = "NameError: name 'true' is not defined";
  assert.equal(
    chooseHint({}, { name: "no-exception", message, counterexample: null }),
    "In Python, write `True` for `true`.",
  );
});
