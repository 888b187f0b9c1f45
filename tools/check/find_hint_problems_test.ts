import assert from "node:assert/strict";
import type { Hint } from "@/engine/check_hints.ts";
import { findHintProblems, findUnknownRuns } from "./find_hint_problems.ts";

const text = "Save first.";

const MISTAKES: readonly (readonly [string, unknown[], RegExp])[] = [
  ["an unknown fact", [{ unless: ["crush"], text }], /^hint 1 of a has the unknown fact "crush"/],
  ["a fact without a list", [{ when: "crash", text }], /needs its facts in a list/],
  ["a missing text", [{ when: ["crash"] }], /has no text/],
  ["three sentences", ["One. Two? `three`."], /is too long/],
  ["a long sentence", ["word ".repeat(40)], /is too long/],
  ["an open backtick", ["Call `save."], /open backtick/],
  ["a contradiction", [{ when: ["loss"], unless: ["loss"], text }], /same fact/],
  ["a hint after a string", [text, { when: ["loss"], text }], /^hint 2 of a is never shown/],
  ["a special case after the general one", [
    { when: ["fault"], text },
    { when: ["lost: Vote"], text },
  ], /since hint 1 fits all its runs/],
];

for (const [mistake, hints, problem] of MISTAKES) {
  Deno.test(`findHintProblems() reports ${mistake}`, () => {
    assert.match(findHintProblems({ a: hints as Hint[] }).join("\n"), problem);
  });
}

Deno.test("findHintProblems() accepts special cases first, and a single string", () => {
  const problems = findHintProblems({
    a: [{ when: ["loss"], unless: ["stall"], text }, { when: ["loss"], text }, text],
    b: text,
  });

  assert.deepEqual(problems, []);
  assert.match(findHintProblems({ b: "One idea. Another one. ".repeat(9) })[0], /hint 1 of b/);
});

Deno.test("findUnknownRuns() reports a hint for a plan that does not exist", () => {
  const hints = {
    a: [{ when: ["run: calm", "crash"], unless: ["run: clam"], text: "Look." }],
  } as const;

  const checks = [{ plans: [{ name: "calm", scenario: {} }] }];

  assert.deepEqual(findUnknownRuns(hints, checks as never), [
    'a hint of a depends on "run: clam", which is no plan: correct its name',
  ]);
});
