import assert from "node:assert/strict";
import { setImmediate } from "node:timers/promises";
import type { ReplayedRun } from "@/engine/counterexamples/replay_request.ts";
import type { ReplayOutcome, RunCheckResult } from "../run/protocol.ts";
import type { RunClient } from "../run/run_client.ts";
import { runWithSavedTests } from "./run_saved_tests.ts";

const CHECK: RunCheckResult = {
  name: "x",
  promise: "X.",
  verdict: "passed",
  message: "",
  counterexample: null,
  coverage: "",
};
const TEST = { check: "x", plan: "p", seed: 1, schedule: [], nodes: ["n1"], promise: "X." };
const HIDDEN = { ...TEST, submission: "s1" };

function play(failedAt: number | undefined, thrownAt?: number): ReplayOutcome {
  const trace = { version: 1, slug: "x", seed: 1, nodes: ["n1", "n2"], events: [{ node: "n1" }] };
  const played = {
    counterexample: { ...TEST, trace, culprit: failedAt ?? 0 },
    judgements: [
      { name: "x", promise: "X.", failedAt, message: "Two leaders." },
      { name: "no-exception", promise: "", failedAt: thrownAt, message: "It threw." },
    ],
  } as unknown as ReplayedRun;
  return { kind: "played", played, choices: null };
}

async function run(replay: () => Promise<ReplayOutcome>, savedResult: RunCheckResult = CHECK) {
  const client: Pick<RunClient, "run"> = {
    // Returns the result of each saved test, and of one public check.
    async run(_source, listener, { savedTests = [] } = {}) {
      const checks = [...savedTests.map(() => savedResult), CHECK];
      checks.forEach(listener!.onCheck!);
      [false, true, true].forEach(listener!.onProgress!);
      await setImmediate();
      return {
        kind: "done",
        verdict: "passed",
        checks,
        stats: { schedules: 0, events: 0, states: 0 },
      };
    },
  };
  const firstAnswers: string[] = [];
  const requests: unknown[] = [];
  const outcome = await runWithSavedTests({
    client,
    source: "program",
    savedTests: [HIDDEN, TEST],
    firstSeed: undefined,
    isLatest: () => true,
    onFirstAnswer: (answer) => firstAnswers.push(answer),
    replay: (id, request) => {
      requests.push([id, request]);
      return replay();
    },
  });
  assert.ok(outcome.kind === "done");
  return { outcome, asked: requests, firstAnswers };
}

Deno.test("runWithSavedTests() gives one first answer, which includes the saved tests", async () => {
  const passes = () => Promise.resolve(play(undefined));
  const passesLate = () => setImmediate().then(() => setImmediate()).then(passes);
  const failed: RunCheckResult = { ...CHECK, verdict: "failed" };

  assert.deepEqual((await run(passes)).firstAnswers, ["no failures"]);
  assert.deepEqual((await run(passes, failed)).firstAnswers, ["saved test failed"]);
  assert.deepEqual((await run(() => Promise.resolve(play(1)))).firstAnswers, ["saved test failed"]);
  assert.deepEqual((await run(passesLate)).firstAnswers, []);
});

Deno.test("runWithSavedTests() replays tests from submissions on the server", async () => {
  const failed = await run(() => Promise.resolve(play(1)));
  const passed = await run(() => Promise.resolve(play(undefined)));

  assert.deepEqual(failed.asked, [["s1", { check: "x", schedule: [], source: "program" }]]);
  const { verdict, checks } = failed.outcome;
  assert.equal(verdict, "failed");
  assert.deepEqual(
    checks.map(({ name, verdict }) => [name, verdict]),
    [["kept-1", "failed"], ["kept-2", "passed"], ["x", "passed"]],
  );
  assert.equal(checks[0].message, "Two leaders.");
  assert.deepEqual(checks[0].counterexample!.trace.nodes, ["n1"]);
  assert.deepEqual(passed.outcome.verdict, "passed");
});

Deno.test("runWithSavedTests() fails a test if an exception ends its run", async () => {
  const { outcome: { checks: [{ verdict, message, counterexample }] } } = await run(() =>
    Promise.resolve(play(undefined, 1))
  );

  assert.deepEqual([verdict, message, counterexample?.culprit], ["failed", "It threw.", 1]);
});

Deno.test("runWithSavedTests() says why the server could not replay a test", async () => {
  const { outcome } = await run(() => Promise.reject(new Error("The server cannot be reached.")));

  assert.equal(outcome.checks[0].verdict, "not run");
  assert.equal(outcome.checks[0].message, "The server cannot be reached.");
});
