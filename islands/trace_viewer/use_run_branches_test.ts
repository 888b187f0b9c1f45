import assert from "node:assert/strict";
import type { Continuation } from "@/engine/counterexamples/replay_request.ts";
import type { TraceEffect } from "@/engine/types.ts";
import { explainEarlyEnd } from "./use_run_branches.ts";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";

/** Explains the end of a branch with `count` events, in place of a step of a run with three. */
function explain(
  count: number,
  then: Continuation,
  { failedAt, effects = [] }: { failedAt?: number; effects?: readonly TraceEffect[] } = {},
): string {
  const runOf = (length: number) =>
    createTestCounterexample(
      Array.from({ length }, (_, index) => createTestEvent(index + 1, { effects })),
    );
  return explainEarlyEnd(
    { counterexample: runOf(3) },
    { isInstead: true, then },
    {
      counterexample: runOf(count),
      judgements: [{ name: "a", promise: "", message: "", failedAt }],
      lines: [],
      start: [],
      isCut: false,
    },
  );
}

Deno.test("explainEarlyEnd() says why a branch is shorter than the run", () => {
  assert.match(explain(2, "rest"), /some recorded events cannot happen after this choice/);
  assert.match(explain(2, "nothing"), /because you chose “stop”/);
});

Deno.test("explainEarlyEnd() is empty if the branch is as long, or ends with a failure", () => {
  assert.equal(explain(3, "rest"), "");
  assert.equal(explain(2, "rest", { failedAt: 2 }), "");
});

Deno.test("explainEarlyEnd() says that messages have not arrived in a run that passes", () => {
  const effects = [{ kind: "send", message: "n1>n2#1", to: "n2", payload: "hello" }] as const;

  assert.match(explain(3, "rest", { effects }), /1 message has not arrived yet/);
  assert.equal(explain(3, "calm", { effects }), "");
  assert.equal(explain(3, "rest", { effects, failedAt: 2 }), "");
});
