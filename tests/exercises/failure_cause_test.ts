import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { h } from "preact";
import { renderToString } from "preact-render-to-string";
import { RunStory } from "@/components/story/RunStory.tsx";
import { listPlans } from "@/engine/check_plans.ts";
import { tellStory } from "@/explanations/story/tell_story.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import { foldEvents } from "@/engine/counterexamples/fold_events.ts";
import { reproduceFailure } from "@/engine/counterexamples/reproduce_failure.ts";
import { runSuite } from "@/engine/run_suite.ts";
import { scriptedPlan } from "@/engine/schedulers/scripted_plan.ts";
import type { Suite } from "@/engine/suite.ts";
import type { CheckResult } from "@/engine/types.ts";
import { suite as lockSuite } from "@/exercises/fenced-lock/examples.ts";
import { everyLineAdded } from "@/exercises/fenced-lock/file_checks.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { validateCounterexample } from "@/server/submissions/grader/validate_counterexample.ts";
import { toPublicCounterexample } from "@/server/submissions/public_submission.ts";
import { formatFailure } from "@/tools/terminal/format_failure.ts";

/** A lock service that does not set the timer of its lease again after a restart. */
const PROGRAM = `export class LockService {
  holder = null;
  constructor(context) { this.context = context; }
  onStart() {
    this.holder = this.context.load("holder") ?? null;
  }
  onTimer() { this.context.save("holder", this.holder = null); }
  onMessage(worker, { type }) {
    if (type === "release") return this.onTimer();
    if (this.holder !== null) return;
    this.context.save("holder", this.holder = worker);
    this.context.setTimer("lease", 1000);
    this.context.send(worker, { type: "granted", token: 1 });
  }
}
export class Storage {
  constructor(context) { this.context = context; }
  onMessage(worker, { type, token }) {
    this.context.send(worker, { type: type === "read" ? "content" : "written", token, lines: [] });
  }
}`;

const SCRIPT = `
  command n3 "line 1"
  deliver n3>n1
  drop n1>n3
  crash n1
  settle 20000ms
`;
const plan = scriptedPlan("a lost grant", listPlans(lockSuite.checks)[0].scenario, SCRIPT);
const suite: Suite = {
  ...lockSuite,
  checks: [{ name: "added", promise: "Lines are added.", monitor: everyLineAdded, plans: [plan] }],
};

function findFailure(source: string): CheckResult {
  const { checks } = runSuite(suite, createGuest(source, suite.exports), { seed: 1 });
  return checks.find(({ verdict }) => verdict === "failed" || verdict === "ran out")!;
}

const failure = findFailure(PROGRAM);

Deno.test("a failure of progress has the loop, and the state and lines of the idle node", () => {
  const { label, stall, position } = failure.counterexample!;
  const [ignored] = stall!.repeats.filter(({ node }) => node === "n1");

  assert.equal(label, "line never added");
  assert.equal(position, undefined, 'the data "line 1" is no position');
  assert.deepEqual([ignored.from, ignored.payload, ignored.sends], ["n3", { type: "acquire" }, []]);
  assert.ok(ignored.count > 90, "the count covers the whole run, not only the trace");
  assert.deepEqual(stall!.nodes.map(({ node, fields, timers }) => [node, fields, timers]), [
    ["n1", { holder: "n3" }, []],
  ]);
  assert.deepEqual(stall!.nodes[0].handlers.map(({ lines }) => lines.at(-1)), [5, 10]);
});

Deno.test("learners read who ignored whom, and in which lines", () => {
  assert.match(
    tellStory(failure.counterexample!).rows.map(({ sentence }) => formatSentence(sentence)).join(
      "\n",
    ),
    /n3 sends \d+ identical requests for the lock to n1.*\n.* no timer set at n1$/,
  );
  assert.match(
    formatFailure(failure, { hasColor: false, isUnfolded: true }),
    /ran at step \d+:\n.*"release".*\n +10 +if \(this.holder !== null\)/,
  );
});

Deno.test("the loop of a stall has rows once, and its further rounds share one", () => {
  const rows = foldEvents(failure.counterexample!);

  assert.ok(rows.length <= 12 && rows.at(-1)!.kind === "fold", `${rows.length} rows`);
  assert.ok(rows.some(({ kind }) => kind === "crash"));
});

Deno.test("a stall names the steps of only its two most telling exchanges", () => {
  const chatty = PROGRAM
    .replace("onStart() {", '$& for (const type of "aabb") this.context.send("n2", { type });')
    .replace("{ type, token }) {", '$& if (worker === "n1") return;');

  const { stall, namedSteps } = findFailure(chatty).counterexample!;

  assert.deepEqual(stall!.exchanges!.map(({ arrivalStep }) => namedSteps!.includes(arrivalStep!)), [
    true,
    true,
    false,
  ]);
});

Deno.test("a stall matches the schema, reaches the learner, and is the same when confirmed", () => {
  const claim = failure.counterexample!;
  const guest = createGuest(PROGRAM, suite.exports);

  assert.equal(validateCounterexample(claim), undefined);
  assert.deepEqual(toPublicCounterexample(claim), claim);
  assert.deepEqual(reproduceFailure(suite, guest, { seed: 1, claim }).counterexample, claim);
});

Deno.test("the schema allows a crash during a restart, but not during a pause", () => {
  const validate = (kind: string) =>
    validateCounterexample({
      ...failure.counterexample,
      schedule: [{ kind, node: "n1", atMs: 0, torn: 1 }],
    });

  assert.equal(validate("restart"), undefined);
  assert.notEqual(validate("pause"), undefined);
});

Deno.test("a counterexample from before these fields still opens, with its crash", () => {
  const { label: _, namedSteps: __, stall: ___, ...old } = failure.counterexample!;
  const props = { counterexample: old, message: failure.message };
  const text = renderToString(h(RunStory, props)).replace(/<[^>]*>/g, "");

  assert.equal(validateCounterexample(old), undefined);
  assert.match(text, /Lock n1 crashes.*fails after this/);
});

Deno.test("a stall from before exchanges were counted claims no copies of its last message", () => {
  const { stall } = failure.counterexample!;
  const old = { ...stall!, exchanges: undefined, losses: undefined, fromStep: undefined };

  assert.match(
    formatFailure(
      { ...failure, counterexample: { ...failure.counterexample!, stall: old } },
      { hasColor: false },
    ),
    /Lock n1 gets \d+ requests for the lock from n3/,
  );
});

Deno.test("an exception and an endless loop have a position in the program", () => {
  const insert = (code: string) => findFailure(PROGRAM.replace("return;", `return;\n${code}`));
  const thrown = insert('throw new Error("line 3 is wrong");').counterexample!;

  assert.deepEqual(thrown.position, { line: 11 });
  assert.equal(thrown.exception?.node, "n1");
  assert.equal(validateCounterexample(thrown), undefined);
  assert.deepEqual(insert("for (;;);").position, { line: 11 });
});
