import { deepEqual, equal, match, ok } from "node:assert/strict";
import { listPlans } from "../check_plans.ts";
import { runSuite } from "../run_suite.ts";
import { replayScenario } from "../schedulers/run_scenario.ts";
import type { Check, Plan, Suite } from "../suite.ts";
import type { Action, Context, Node, TraceEvent } from "../types.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import { abridgeEvents, isSameEvent } from "./abridge_events.ts";
import { EVENTS_MAX } from "./events_shown.ts";
import { type FoldableRun, foldEvents } from "./fold_events.ts";
import { formatTrace } from "./format_trace.ts";
import { replayCounterexample } from "./replay_request.ts";
import { reproduceFailure } from "./reproduce_failure.ts";

const guest = trustedGuest(() => ({}));
const BOOK = ["a", "b", "c"].map((letter) => letter.repeat(300));
const TICK: Action = { kind: "fire", node: "n1", timer: "tick", atMs: 0 };

/** Returns a suite with one run, in which n1 saves a large value at each tick, until it gives up. */
function createSuite(tickCount: number): Suite {
  const spawn = ({ setTimer, save, note }: Context): Node => {
    let ticks = 0;
    return {
      onStart: () => setTimer("tick", 10),
      onTimer() {
        save("state", { ticks: ++ticks, book: BOOK });
        if (ticks < tickCount) setTimer("tick", 10);
        else note("gives up");
      },
    };
  };
  const plan: Plan = {
    name: "ticks",
    scenario: { nodes: ["n1"], spawn, stepsMax: 0 },
    run: () => ({ found: [{ seed: 1, schedule: Array(tickCount).fill(TICK) }], coverage: "" }),
  };
  const monitor: Check["monitor"] = () => ({
    observe: ({ step }, { kind }) =>
      kind === "note" ? { message: `n1 gave up at step ${step}.`, steps: [step] } : undefined,
  });
  const checks = [{ name: "patient", promise: "Nodes never give up.", monitor, plans: [plan] }];
  return { slug: "test", exports: {}, checks };
}

const suite = createSuite(2_500);
const failure = runSuite(suite, guest, { seed: 1 }).checks[1];
const claim = failure.counterexample!;

Deno.test("a long counterexample loses large values only in its folds, except for the last", () => {
  const saved = claim.trace.events.map(({ effects }) => effects[0].payload);

  ok(JSON.stringify(claim).length < 1_000_000);
  deepEqual(saved[1], { ticks: 2, book: "…" });
  for (const ticks of [1, 2_499, 2_500]) deepEqual(saved[ticks - 1], { ticks, book: BOOK });
});

Deno.test("a long counterexample is the same in a replay, apart from the values that it lost", () => {
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest, seed: 1, slug: "test", stats };
  const { scenario } = listPlans(suite.checks)[0];

  const { events } = replayScenario({ ...claim, runContext, scenario });

  ok(claim.trace.events.every((event, index) => isSameEvent(event, events[index])));
  equal(isSameEvent(claim.trace.events[1], { ...events[1], effects: events[2].effects }), false);
  deepEqual(reproduceFailure(suite, guest, { seed: 1, claim }).counterexample, claim);
});

Deno.test("a branch near the end of a long counterexample shows its choice", () => {
  const choice = { kind: "crash", node: "n1", atMs: 0 } as const;
  const branching = { step: 2_400, isInstead: true, choice, then: "nothing" } as const;

  const played = replayCounterexample({ suite, guest, seed: 1, claim, branching })!;

  equal(played.counterexample.trace.events.at(-1)!.kind, "crash");
});

Deno.test("formatTrace() prints a fold as one line", () => {
  const text = formatTrace(claim.trace, { rows: foldEvents(claim, failure.message) });

  match(text, /^ \.\.\. +Steps 2 to 2499: like step 1, 2498 more times, for 25 s$/m);
  ok(text.split("\n").length < 40);
});

Deno.test("a failure with too many events for a counterexample still counts, and is described", () => {
  const { verdict, checks } = runSuite(createSuite(EVENTS_MAX + 1), guest, { seed: 1 });

  deepEqual([verdict, checks[1].verdict, checks[1].counterexample], ["failed", "failed", null]);
  match(checks[1].message, /^n1 gave up at step 5001\. This run is too large .* never give up\.$/);
});

/** Returns a run in which n1 gets and sends a small message at each step, and counts them. */
function createChattyRun(length: number): FoldableRun {
  const types = { kind: "instance", name: "Ping" } as const;
  const events = Array.from({ length }, (_, index): TraceEvent => {
    const step = index + 1;
    const payload = { type: "ping", seq: step, news: [{ node: "n2", status: "alive" }] };
    return {
      step,
      timeMs: step,
      node: "n1",
      kind: "deliver",
      causes: step > 1 ? [step - 1] : [],
      from: "n1",
      message: `n1>n1#${step}`,
      payload,
      types,
      ...step <= length - 10 && { fieldTypes: { name: `Version${step}` } },
      effects: [
        { kind: "send", to: "n1", message: `n1>n1#${step + 1}`, payload, types },
        { kind: "reply", name: `c${step}`, payload: [step] },
      ],
      changes: [{ path: "count", before: step - 1, after: step }],
    };
  });
  return { trace: { ...claim.trace, events }, culprit: length };
}

Deno.test("folds of thousands of small events keep only the types of their messages", () => {
  const run = createChattyRun(3_000);

  const events = abridgeEvents(run);

  const omitted = { type: "ping", "…": "…" };
  const { payload, types, effects } = events[100];
  deepEqual([payload, ...effects.map(({ payload }) => payload)], [omitted, omitted, [101]]);
  deepEqual([types, effects[0].types], [{}, {}]);
  deepEqual(events.at(-2)!.effects, run.trace.events.at(-2)!.effects);
  const listRows = (run: FoldableRun) =>
    foldEvents(run).map((row) => row.kind === "fold" ? row.summary : row);
  deepEqual(listRows({ ...run, trace: { ...run.trace, events } }), listRows(run));
  ok(events.every((event, index) => isSameEvent(event, run.trace.events[index])));
  equal(isSameEvent(events[100], { ...run.trace.events[100], payload: { type: "ack" } }), false);
});

Deno.test("in such a fold, a field is unknown until its last change, which has its types", () => {
  const events = abridgeEvents(createChattyRun(3_000));

  const described = events.filter(({ changes, fieldTypes }) => changes.length > 0 || fieldTypes)
    .map(({ step, changes, fieldTypes }) => [step, changes[0]?.after, fieldTypes?.name]);
  deepEqual(described, [
    [1, 1, "Version1"],
    [2, "…", "Version2"],
    [2_999, 2_999, "Version2990"],
    [3_000, 3_000, undefined],
  ]);
});

Deno.test("folds of hundreds of small events stay complete", () => {
  const run = createChattyRun(800);

  deepEqual(abridgeEvents(run), run.trace.events);
});
