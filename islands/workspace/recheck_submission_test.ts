import assert from "node:assert/strict";
import { createResultHeadline } from "./create_result_headline.ts";
import { recheckSubmission } from "./recheck_submission.ts";
import { findFailedSubmission } from "./use_submission.ts";

const SCHEDULE = [{ kind: "fire", node: "n1", timer: "beat", atMs: 0 }];
const PASSED = { kind: "done", verdict: "passed", checks: [], stats: { schedules: 0, events: 0 } };

function createRun(check, { schedule = SCHEDULE, events = [] } = {}) {
  return { check, plan: "p", seed: 1, schedule, trace: { nodes: ["n1"], events } };
}

/** What the server answers for a check, by the check's name. */
const REPLAYS = {
  fails: () => ({ counterexample: createRun("fails"), judgements: [{ failedAt: 1, message: "" }] }),
  passes: () => ({ counterexample: createRun("passes"), judgements: [{}] }),
  skips: () => ({ counterexample: createRun("skips", { schedule: [] }), judgements: [{}] }),
  throws: () => ({
    counterexample: createRun("throws", { events: [{ step: 1, threw: "TypeError" }] }),
    judgements: [{}],
  }),
  gone: () => null,
  limited() {
    throw new Error("Too many requests. Try again in a minute.");
  },
};

/** Returns the headline after a submission that has failed these checks, and those replayed. */
async function recheck(names, { outcome = PASSED, ...options } = {}) {
  const checks = names.map((name) => (
    { name, verdict: "failed", counterexample: name in REPLAYS ? createRun(name) : null }
  ));
  const asked = [];
  const server = {
    read: () => Promise.resolve({ verdict: { checks } }),
    async replay(_, { check }) {
      asked.push(check);
      return { kind: "played", played: await REPLAYS[check]() };
    },
  };
  const defaults = { failedSubmission: "s1", savedTests: [], isLatest: () => true, server };
  const { verdict, title, detail } = createResultHeadline({
    kind: "ran",
    outcome: await recheckSubmission(outcome, { ...defaults, ...options }),
  }, "All 7 stages passed");
  return { text: `${verdict}: ${title}. ${detail}`, asked };
}

const HEADLINES = [
  [["fails"], /^failed: A hidden check still fails\./],
  [["throws"], /^failed/],
  [["passes", "skips", "fails"], /^failed/],
  [["passes"], /^passed: All 7 stages passed\. The failed run passes now\./],
  [["passes", "skips"], /^not run: .* not rechecked\. Its run no longer applies/],
  [["gone"], /^not run: .* no longer has this check/],
  [["limited"], /^not run: .* Too many requests\.$/],
  [["without a run"], /^not run: .* no run to replay/],
];

for (const [names, headline] of HEADLINES) {
  Deno.test(`Run says how a submission's failures end: ${names}`, async () => {
    assert.match((await recheck(names)).text, headline);
  });
}

Deno.test("Run says so if it cannot read the failed submission", async () => {
  const server = { read: () => Promise.reject(new Error("The server cannot be reached.")) };
  assert.match((await recheck([], { server })).text, /^not run: .* cannot be reached/);
});

Deno.test("Run replays no more failures than it needs", async () => {
  const count = async (names, options) => (await recheck(names, options)).asked.length;
  const savedTests = [{ ...createRun("passes"), submission: "s1" }];

  assert.equal(await count(["fails", "passes"]), 1);
  assert.equal(await count(Array(9).fill("passes")), 3);
  assert.equal(await count(["passes"], { savedTests }), 0);
  assert.equal(await count(["fails"], { outcome: { ...PASSED, stages: { hasMore: true } } }), 0);
  assert.equal(await count(["fails"], { isLatest: () => false }), 0);
});

Deno.test("a failed submission counts until a later one passes in its language", () => {
  const find = (...attempts) =>
    findFailedSubmission(
      attempts.map(([standing, language], id) => ({ id, standing, language })),
      "typescript",
    );

  assert.equal(find(["passed", "python"], ["not gradable"], ["failed"], ["failed"]), 2);
  assert.equal(find(["failed", "python"], ["passed"], ["failed"]), undefined);
});

Deno.test("a failure that arrives before its verdict is rechecked too", async () => {
  const firstFailure = { name: "fails", verdict: "failed", counterexample: createRun("fails") };
  const server = {
    read: () => Promise.resolve({ verdict: null, firstFailure }),
    replay: () => Promise.resolve({ kind: "played", played: REPLAYS.fails() }),
  };
  const attempt = { id: "s1", standing: "running", isFailing: true };
  const failedSubmission = findFailedSubmission([attempt], "typescript");

  assert.match((await recheck([], { server, failedSubmission })).text, /still fails/);
});
