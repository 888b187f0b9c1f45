import assert from "node:assert/strict";
import type { CheckResult, Counterexample } from "@/engine/types.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import { formatChecks, formatVerdict } from "./format_verdict.ts";

const counterexample: Counterexample = {
  check: "merge-commutative",
  plan: "two replicas",
  seed: 8121,
  schedule: [],
  program: "",
  trace: {
    version: 1,
    slug: "x",
    seed: 8121,
    nodes: ["n1"],
    events: [
      { step: 1, timeMs: 0, node: "n1", kind: "start", causes: [], effects: [], changes: [] },
      {
        step: 2,
        timeMs: 1,
        node: "n1",
        kind: "deliver",
        causes: [1],
        from: "n2",
        payload: { term: 4 },
        effects: [{ kind: "send", to: "n2", payload: "ok" }],
        changes: [],
      },
    ],
  },
  culprit: 2,
  slice: [1, 2],
};

const passed: CheckResult = {
  name: "no-exception",
  promise: "Nothing throws.",
  verdict: "passed",
  message: "",
  counterexample: null,
  coverage: "",
};
const failed: CheckResult = {
  ...passed,
  name: "merge-commutative",
  promise: "Merging is commutative.",
  verdict: "failed",
  message: "n1 and n2 differ.\x1b[2J",
  counterexample,
};

function verdictWith(checks: readonly CheckResult[], reason = ""): SubmissionVerdict {
  return {
    version: 1,
    slug: "x",
    verdict: reason === "" ? "failed" : "not gradable",
    reason,
    score: 50,
    checks,
    hashes: { submission: "a".repeat(64), grader: "b".repeat(64), engine: "c".repeat(64) },
    seeds: [8121],
    stats: { schedules: 1, events: 2000, states: 0, milliseconds: 1234 },
  };
}

const options = { title: "Vector clocks", hasColor: false };

Deno.test("formatVerdict() lists the checks and describes the failed run", () => {
  const text = formatVerdict(verdictWith([passed, failed]), options);

  assert.match(text, /^Vector clocks: failed, 50 of 100 points$/m);
  assert.match(text, /^ {2}✓ no-exception {7}Nothing throws\.$/m);
  assert.match(text, /^ {2}✗ merge-commutative {2}Merging is commutative\.$/m);
  assert.match(text, /^ {2}▸ 2 {2}n1 {2}receives from n2: \{term: 4\}$/m);
  assert.match(text, /sends to n2: "ok"$/m);
  assert.match(text, /1 schedule, 2,000 events in 1\.2 s, seed 8121/);
});

Deno.test("formatVerdict() counts unjudged checks apart, and explains the points", () => {
  const unjudged = { ...passed, name: "later", verdict: "not run" } as const;
  const verdict = { ...verdictWith([passed, failed, unjudged]), scoreReason: "Because." };

  assert.match(
    formatVerdict(verdict, options),
    /1 of 3 checks failed, 1 not judged\.\n {2}Because\./,
  );
});

Deno.test("formatVerdict() says once why checks ran out or were not judged, also after a failure", () => {
  const stopped = { ...passed, verdict: "ran out", message: "A loop in line 7." } as const;
  const unjudged = { ...passed, verdict: "not run", message: "Not judged: a limit." } as const;

  const text = formatVerdict(verdictWith([failed, stopped, stopped, unjudged, unjudged]), options);

  assert.match(text, /2 not judged\.\n {2}A loop in line 7\.\n {2}Not judged: a limit\.\n\n/);
});

Deno.test("formatVerdict() escapes control characters of programs", () => {
  const text = formatVerdict(verdictWith([failed], "Line 1\x1b[2J\u202e"), options);

  // deno-lint-ignore no-control-regex
  assert.doesNotMatch(text, /[\x00-\x09\x0b-\x1f\x7f-\x9f\u202e]/);
});

Deno.test("formatVerdict() explains why there are no checks", () => {
  const text = formatVerdict(verdictWith([], "Line 3, column 5: Unexpected token."), options);

  assert.match(text, /^Vector clocks: not gradable\n\n {2}Line 3, column 5: Unexpected token\.$/m);
});

Deno.test("formatChecks() prints repeated steps as one line", () => {
  const delivery = counterexample.trace.events[1];
  const events = Array.from({ length: 100 }, (_, row) => ({ ...delivery, step: row + 1 }));
  const long = { ...counterexample, trace: { ...counterexample.trace, events }, culprit: 100 };

  const text = formatChecks([{ ...failed, counterexample: long }], options);

  assert.match(text, / 1 {2}n1 [^]*\n {4}Steps 2 to 99: like step 1, 98 more times\n {2}▸ 100 /);
});

Deno.test("formatVerdict() prints the hints of failed checks only", () => {
  const checkHints = { "merge-commutative": "Swap the states.", "no-exception": "Read the error." };

  const text = formatVerdict(verdictWith([passed, failed]), { ...options, checkHints });

  assert.deepEqual(text.match(/Hint: .*/g), ["Hint: Swap the states."]);
});

Deno.test("formatChecks() has a hint for an exception, even if the exercise has none", () => {
  const format = (name: string) =>
    formatChecks([{ ...failed, name, message: "KeyError: 1", counterexample: null }], options);

  assert.match(format("no-exception"), /Hint: A dict lacks this key/);
  assert.doesNotMatch(format("constructor"), /Hint/);
});

Deno.test("formatChecks() can unfold a run, and says when a long time has passed", () => {
  const delivery = counterexample.trace.events[1];
  const events = Array.from({ length: 100 }, (_, row) => ({
    ...delivery,
    step: row + 1,
    timeMs: row < 99 ? 0 : 60_000,
  }));
  const long = { ...counterexample, trace: { ...counterexample.trace, events }, culprit: 100 };

  const format = (isUnfolded: boolean) =>
    formatChecks([{ ...failed, counterexample: long }], { ...options, isUnfolded });
  const text = format(true);

  assert.match(format(false), /Add --unfold/);
  assert.doesNotMatch(text, /Add --unfold/);
  assert.equal(text.match(/receives from/g)?.length, 100);
  assert.match(text, /\n {4}60 s later:\n {2}▸ 100 /);
});

Deno.test("formatVerdict() does not repeat a failure that was printed before it", () => {
  const text = formatVerdict(verdictWith([passed, failed]), { ...options, printedFailure: failed });

  assert.match(text, /✗ merge-commutative {2}Merging/);
  assert.doesNotMatch(text, /n1 and n2 differ/);
});
