import assert from "node:assert/strict";
import type { CheckResult, Counterexample } from "@/engine/types.ts";
import type { DeepVerdict } from "./check_deeply.ts";
import { TEXT_LENGTH_MAX, toGradescope } from "./to_gradescope.ts";

function createCheck(name: string, verdict: CheckResult["verdict"], message = ""): CheckResult {
  return { name, promise: "It holds.", verdict, message, counterexample: null, coverage: "" };
}

function convert(verdict: Partial<DeepVerdict>) {
  return toGradescope(
    {
      version: 1,
      slug: "x",
      verdict: "failed",
      reason: "",
      score: 40,
      checks: [],
      hashes: { submission: "", grader: "", engine: "" },
      seeds: [1],
      stats: { schedules: 0, events: 0, states: 0, milliseconds: 0 },
      ...verdict,
    },
    { title: "Clocks", checkHints: { first: "Look here.", second: "Look there." } },
  );
}

Deno.test("checks that ran out or were not judged do not read as wrong answers", () => {
  const { tests } = convert({
    checks: [createCheck("a", "passed"), createCheck("b", "ran out"), createCheck("c", "not run")],
  });

  assert.deepEqual(tests.map(({ name, status }) => [name, status]), [
    ["b (ran out of time or memory)", "failed"],
    ["c (not judged)", undefined],
    ["a", "passed"],
  ]);
});

Deno.test("the summary explains the points, and has the warnings and the deep check", () => {
  const { output } = convert({
    checks: [createCheck("first", "failed")],
    scoreReason: "It breaks a safety rule.",
    warnings: [{ line: 3, text: "This has no effect." }],
    deepCheck: { runs: 5, incompleteSlices: 0 },
  });

  assert.match(output, /40 of 100 points[^]*safety rule[^]*deep check[^]*Warning, line 3/);
});

Deno.test("a long failure keeps its start, its end and its hint", () => {
  const message = `start ${"😀".repeat(TEXT_LENGTH_MAX)} end`;

  const { tests } = convert({
    checks: [createCheck("first", "failed", message), createCheck("second", "failed", message)],
  });

  assert.match(tests[0].output, /start 😀[^]*characters left out[^]*😀 end\n\n {2}Hint: Look here/);
  assert.ok(tests[0].output.length < TEXT_LENGTH_MAX + 100);
  assert.doesNotMatch(tests[1].output, /Hint/);
});

Deno.test("a failure before the first step has no empty list of steps", () => {
  const trace = { version: 1, slug: "x", seed: 1, nodes: ["n1", "n2"], events: [] } as const;
  const counterexample: Counterexample = {
    check: "a",
    plan: "",
    seed: 1,
    schedule: [],
    program: "",
    trace,
    culprit: 0,
    slice: [],
  };

  const { tests } = convert({
    checks: [{ ...createCheck("a", "failed", "n1 threw."), counterexample }],
  });

  assert.match(tests[0].output, /^✗ a: It holds\.\n {2}n1 threw\./);
  assert.doesNotMatch(tests[0].output, /steps/);
});

Deno.test("a program's text cannot break the JSON or the page", () => {
  const text = "<b>\0\x1b[2J\ud800";

  const results = convert({ reason: text, checks: [createCheck("a", "ran out", text)] });

  for (const { output } of [results, ...results.tests]) assert.ok(output.includes("<b>��[2J�"));
  const formats = [results.output_format, results.test_output_format, results.test_name_format];
  assert.deepEqual(formats, ["text", "text", "text"]);
});

Deno.test("a failure of the grader never becomes 0 points", () => {
  assert.throws(() => convert({ verdict: "our fault", score: 0 }), /the grader failed/);
});
