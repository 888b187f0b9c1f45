import assert from "node:assert/strict";
import type { CheckHints } from "@/engine/check_hints.ts";
import type { TraceEvent } from "@/engine/types.ts";
import { createTestCounterexample, createTestEvent } from "../story/create_test_events.ts";
import { chooseHint } from "./choose_hint.ts";

function hintFor(hints: CheckHints[string], ...steps: Partial<TraceEvent>[]): string | undefined {
  const events = steps.map((step, index) => createTestEvent(index + 1, step));
  const counterexample = createTestCounterexample(events, { check: "a" });
  return chooseHint({ a: hints }, { name: "a saved test", message: "", counterexample });
}

const HINTS: CheckHints[string] = [
  { when: ["crash", "loss"], text: "Resume." },
  { when: ["crash"], text: "Save." },
  { unless: ["loss", "duplicate"], text: "Count." },
];

Deno.test("chooseHint() returns the first hint whose conditions all hold", () => {
  assert.equal(hintFor(HINTS, { kind: "drop" }, { kind: "crash" }), "Resume.");
  assert.equal(hintFor(HINTS, { kind: "crash" }), "Save.");
  assert.equal(hintFor(HINTS, { kind: "fire" }), "Count.");
});

Deno.test("chooseHint() returns nothing if no hint fits, or the run is unknown", () => {
  assert.equal(hintFor(HINTS, { kind: "drop" }), undefined);
  assert.equal(
    chooseHint({ a: HINTS }, { name: "a", message: "", counterexample: null }),
    undefined,
  );
});

Deno.test("chooseHint() returns a plain string whole, whatever its words", () => {
  const hint = "Compare the terms. Yours may be behind after a restart.";

  assert.equal(hintFor(hint), hint);
});

Deno.test("chooseHint() prefers a crash that kept a restart from saving", () => {
  const hint = hintFor(HINTS, { kind: "restart", torn: true, prevented: [{ kind: "save" }] });

  assert.match(hint!, /^A node crashed again while it restarted.* can use\.$/);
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
    chooseHint({}, { name: "no-exception", message, counterexample: null }, "python"),
    "In Python, write `True` for `true`.",
  );
});

Deno.test("chooseHint() leaves out a hint about a later stage", () => {
  const hints = { a: [{ fromStage: 3, text: "Later." }, "Now."] };
  const choose = (stage?: number) =>
    chooseHint(hints, { name: "a", message: "", counterexample: null, stage });

  assert.deepEqual([choose(2), choose(3), choose()], ["Now.", "Later.", "Later."]);
});

Deno.test("chooseHint() gives no advice of another language", () => {
  const message = "TypeError: 'Entry' object is not iterable";
  const failure = { name: "no-exception", message, counterexample: null };
  assert.equal(chooseHint({}, failure, "python"), undefined);
});
