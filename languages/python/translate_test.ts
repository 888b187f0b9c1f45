import assert from "node:assert/strict";
import { REFUSAL } from "./runtime/refusal.ts";
import { translateText } from "./translate.ts";
import { translatePythonResult } from "./translate_result.ts";

const API = "vote_granted: bool\ndef on_message(self): ...";

Deno.test("a sentence gets Python's names, but quoted text and unknown names stay", () => {
  const cases = [
    ["n1's onMessage threw a RangeError", "n1's on_message raised a ValueError"],
    [
      "voteGranted is undefined. It must be true or false",
      "vote_granted is None. It must be True or False",
    ],
    ["a false alarm, and myOwnName", "a false alarm, and myOwnName"],
    [
      `it shows "null", and has no attribute 'voteGranted'`,
      `it shows "null", and has no attribute 'voteGranted'`,
    ],
  ];
  for (const [text, expected] of cases) assert.equal(translateText(text, API), expected);
});

Deno.test("a program raises, but the text of its exception stays", () => {
  const create = (verb: string, promise: string) => ({
    promise,
    message: `n1 ${verb} at step 1: Oops: 'a' threw, and n2 throws (line 3). ${promise}`,
    sentence: [
      { node: "n1" },
      ` ${verb} at `,
      { step: 1, text: "step 1", after: ":" },
      " Oops: 'a' threw, and ",
      { node: "n2" },
      " throws (line 3).",
    ],
  });
  assert.deepEqual(
    translatePythonResult(create("threw", "It runs without throwing."), API),
    create("raised", "It runs without raising."),
  );
  assert.equal(translateText("If it throws, throw less.", API), "If it raises, raise less.");
});

Deno.test("a trace gets Python's keys, but the schedule and the program stay", () => {
  const create = (key: string) => ({
    program: "voteGranted = null",
    schedule: [{ command: { payload: { voteGranted: 1 } } }],
    events: [{
      payload: { [key]: "voteGranted" },
      changes: [{ path: `a.${key}`, before: "null", after: { [key]: 1 } }],
    }],
  });
  assert.deepEqual(translatePythonResult(create("voteGranted"), API), create("vote_granted"));
});

Deno.test("the text of a program's exception stays as the program wrote it", () => {
  const exception = "ValueError: voteGranted is null (line 7)";

  const text = translateText(`n1 threw: ${exception}. Its voteGranted is null.`, "vote_granted");

  assert.equal(text, `n1 raised: ${exception}. Its vote_granted is None.`);
});

Deno.test("a refused copy is nowhere called an exception of the program", () => {
  const promise = "The program handles whatever happens without throwing an exception.";
  const create = (text: string) => ({
    checks: [
      {
        name: "no-exception",
        promise,
        message: `n1 threw at step 1: ${text}. ${promise}`,
        counterexample: { sentence: [{ node: "n1" }, " threw at ", { step: 1 }, ` ${text}.`] },
      },
      { name: "other", message: "Not judged: the program threw an exception before." },
    ],
  });
  const translate = (text: string) => JSON.stringify(translatePythonResult(create(text), ""));

  assert.doesNotMatch(translate(`${REFUSAL}: state() is a generator`), /threw|rais|an exception/);
  assert.doesNotMatch(translate("KeyError: 1"), /stopped|copied/);
});
