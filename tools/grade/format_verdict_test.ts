import assert from "node:assert/strict";
import type { CheckResult, Counterexample } from "@/engine/types.ts";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import { formatVerdict } from "./format_verdict.ts";

/** Returns a run in which each step has a message of its own type, so that none is a repetition. */
function createRun(length: number, rest: Partial<Counterexample> = {}): Counterexample {
  const events = countTo(length).map((step) =>
    createTestEvent(step, { kind: "deliver", from: "n2", payload: { type: `m${step}`, term: 4 } })
  );
  return createTestCounterexample(events, { check: "merge-commutative", ...rest });
}

function countTo(length: number): number[] {
  return Array.from({ length }, (_, index) => index + 1);
}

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
  counterexample: createRun(2),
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

/** Formats a verdict for a pipe and for a terminal, and asserts that both fit 60 lines of 80 columns. */
function formatWithinLimit(verdict: SubmissionVerdict): string {
  const [piped, wrapped] = [undefined, 80].map((columns) =>
    formatVerdict(verdict, { ...options, columns })
  );
  assert.doesNotMatch(wrapped, /.{81}/);
  for (const text of [piped, wrapped]) assert.ok(text.match(/.{1,80}|^$/gm)!.length <= 60, text);
  return piped;
}

Deno.test("formatVerdict() tells one failure in full, and gives each other one a line", () => {
  const symptom = { ...failed, name: "converges", promise: "All agree.", counterexample: null };
  const checkHints = { "merge-commutative": "Swap the states.", converges: "Wait." };
  const taskRules = [{ checks: [failed.name], text: "**Keep** `2 ** n`.", needsRestart: false }];

  const text = formatVerdict(verdictWith([passed, symptom, failed]), {
    ...options,
    checkHints,
    taskRules,
  });

  assert.match(text, /^Vector clocks: failed, 50 of 100 points$/m);
  assert.match(text, /^✗ merge-commutative: Merging is commutative\.\n {2}n1 and n2 differ/m);
  assert.deepEqual(text.match(/(Task|Hint): .*/g), [
    "Task: Keep `2 ** n`.",
    "Hint: Swap the states.",
  ]);
  assert.match(text, /\n {2}1 {2}1 ms {2}n1 .*\n▸ 2 {2}2 ms {2}n1 .* <- fails here\n/);
  assert.match(text, /^ {2}✗ converges: All agree\.\n {2}Add --unfold/m);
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

  assert.match(text, /2 not judged\.\n {2}A loop in line 7\..*\n {2}Not judged: a limit\.\n\n/);
});

Deno.test("formatVerdict() escapes control characters of programs", () => {
  const text = formatVerdict(verdictWith([failed], "Line 1\x1b[2J\u202e"), options);

  // deno-lint-ignore no-control-regex
  assert.doesNotMatch(text, /[\x00-\x09\x0b-\x1f\x7f-\x9f\u202e]/);
});

Deno.test("formatVerdict() explains why there are no checks", () => {
  const text = formatVerdict(verdictWith([], "Line 3, column 5: Unexpected token."), options);

  assert.match(text, /^Vector clocks: not gradable\n {2}Line 3, column 5: Unexpected token\.$/m);
});

Deno.test("formatVerdict() names a limit of the whole process beside a failure", () => {
  const verdict = { ...verdictWith([failed]), reason: "More than 30 seconds." };

  assert.match(formatVerdict(verdict, options), /More than 30 seconds\./);
});

Deno.test("a long run folds until it fits, and keeps the steps that its failure names", () => {
  const counterexample = createRun(200, { namedSteps: [3] });

  const text = formatWithinLimit(verdictWith([{ ...failed, counterexample }]));

  assert.match(text, /^ +3 +3 ms {2}n1 [^]*^▸ +200 /m);
  assert.doesNotMatch(text, /more rows|more lines/);
});

Deno.test("if a failure names too many steps, the report keeps the fault, and counts the rest", () => {
  const counterexample = createRun(70, { namedSteps: countTo(70) });
  counterexample.trace.events[1] = createTestEvent(2, { kind: "crash" });

  const text = formatWithinLimit(verdictWith([{ ...failed, counterexample }]));

  const [, missing] = text.match(/\((\d+) more rows with --unfold\)/)!;
  assert.equal(Number(missing) + text.match(/ ms {2}n1 /g)!.length, 70);
  assert.match(text, /^ +2 +2 ms {2}n1 crashes$/m);
  assert.match(text, /^▸ +70 .*m70.*fails here$/m);
});

Deno.test("a chatty program keeps its story, and the output nearest to the failure", () => {
  const lines = countTo(200).map((line) => ({ step: Math.ceil(line / 20), text: `line ${line}` }));
  const counterexample = createRun(10, { output: { lines } });

  const text = formatWithinLimit(verdictWith([{ ...failed, counterexample }]));

  const [, missing] = text.match(/> line 200\n +\((\d+) more printed lines with --unfold/)!;
  assert.equal(text.match(/> line/g)!.length + Number(missing), 200);
  assert.equal(text.match(/ ms {2}n1 /g)!.length, 10);
});

Deno.test("many checks fit, and each keeps its name", () => {
  for (const check of [passed, failed]) {
    const checks = countTo(70).map((number) => ({ ...check, name: `check-${number}` }));

    assert.equal(formatWithinLimit(verdictWith(checks)).match(/check-\d+/g)!.length, 70);
  }
});

Deno.test("a huge message and many warnings do not push out the run", () => {
  const warnings = countTo(99).map((line) => ({ line, text: "This has no effect." }));
  const verdict = verdictWith([{ ...failed, message: "x".repeat(9_000) }]);

  const text = formatWithinLimit({ ...verdict, warnings });

  assert.match(text, /x\n +\(\d+ more lines with --unfold[^]*▸ 2 [^]*Warning, line 1:/);
});

Deno.test("an unfolded verdict has every check, every step with its data, and the end of a stall", () => {
  const handlers = [{ step: 9, lines: [2] }];
  const nodes = [{ node: "n1", fields: { votes: ["n1"] }, timers: [], handlers }];
  const stall = { lastStep: 100, endMs: 900, repeats: [], nodes };
  const counterexample = createRun(100, { stall, program: "first();\nsecond();" });
  const verdict = verdictWith([passed, failed, { ...failed, name: "progress", counterexample }]);

  const text = formatVerdict(verdict, { ...options, isUnfolded: true });

  assert.match(text, /^ {2}✓ no-exception {7}Nothing throws\.$/m);
  assert.equal(text.match(/\{type: "m\d+", term: 4\}/g)!.length, 102);
  assert.match(text, /^▸ end +900 ms[^]*votes: \["n1"\]\n +no timer[^]*step 9:\n +2 {2}second/m);
  assert.doesNotMatch(text, /--unfold/);
});

Deno.test("a failure that was printed early is neither repeated nor replaced by another run", () => {
  const thrown = { ...failed, name: "no-exception", message: "n1 threw." };

  const text = formatVerdict(verdictWith([thrown, failed]), { ...options, printedFailure: failed });

  assert.match(text, /no-exception fails in another run, .*: n1 threw\./);
  assert.doesNotMatch(text, /n1 and n2 differ|▸/);
});

Deno.test("formatVerdict() keeps the focus of a long step and a long chain, and escapes values", () => {
  const notes = countTo(90).map((id) => {
    const parts = [{ id, code: "x", brief: `\x1b[2J<${id}>`, full: `all of ${id}` }];
    return {
      kind: "test" as const,
      id,
      site: id,
      line: id,
      within: [],
      parts,
      distance: id <= 40 ? 40 - id : undefined,
    };
  });
  const links = notes.slice(0, 40).map((note) => ({
    line: note.line,
    sentence: ["ran."],
    note,
    isDetail: note.id <= 37 || undefined,
  }));
  const answer = { title: ["Why?"], links, focus: 39, followUps: [] };
  const inspection = {
    check: failed.name,
    steps: [{ step: 2, node: "n1", ran: [], notes }],
    answer,
  };
  const [text, all] = [false, true].map((isUnfolded) =>
    formatVerdict(verdictWith([failed]), { ...options, inspection, isUnfolded })
  );

  assert.ok(text.split("\n").length <= 60 && !text.includes("\x1b"));
  assert.match(text, /at step 2:[^]*<40>\n.*more values[^]*Line 40 ran[^]*37 more facts/);
  assert.match(all, /all of 1\n[^]*all of 90\n[^]*Line 1 ran/);
});
