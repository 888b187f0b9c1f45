import assert from "node:assert/strict";
import type { TraceEffect, TraceEvent } from "@/engine/types.ts";
import { describeSameRuns, type FailedRun, findFirstDifference } from "./find_first_difference.ts";
import { createTestEvent } from "@/explanations/story/create_test_events.ts";

/** n2 answers a vote request. */
const asked = (granted: boolean, rest: Partial<TraceEvent> = {}) =>
  createTestEvent(2, {
    kind: "deliver",
    node: "n2",
    from: "n1",
    message: "n1>n2#1",
    payload: { type: "RequestVote" },
    effects: [sent({ granted })],
    ...rest,
  });

function sent(payload: unknown): TraceEffect {
  return { kind: "send", to: "n1", message: "n2>n1#1", payload };
}

/** A run that ends at its failure. */
function failed(...events: TraceEvent[]): FailedRun {
  return { events, culprit: events.length, isReactionMissing: false, isShownToEnd: false };
}

const fires = (step: number, node: string, effects: readonly TraceEffect[] = [sent("vote?")]) =>
  createTestEvent(step, { kind: "fire", node, payload: "election", effects });

Deno.test("findFirstDifference() names the step and both answers", () => {
  const { row, otherRow, message } = findFirstDifference(
    failed(createTestEvent(1, {}), asked(true)),
    [
      createTestEvent(1, {}),
      asked(false),
    ],
  )!;

  assert.deepEqual([row, otherRow], [1, 1]);
  assert.match(message, /^At step 2, n2 receives from n1/);
  assert.match(
    message,
    /Your program: sends to n1 {granted: true}. A correct program: sends to n1 {granted: false}/,
  );
});

Deno.test("findFirstDifference() does not count a value that a long trace has lost", () => {
  const sends = (payload: unknown) => asked(true, { effects: [sent(payload)] });
  const last = createTestEvent(3, {});

  for (const [own, correct] of [[{ log: "…" }, { log: [1] }], [["…"], [1, 2]]]) {
    assert.equal(findFirstDifference(failed(sends(own), last), [sends(correct), last]), undefined);
  }
});

Deno.test("findFirstDifference() ignores differences that other nodes cannot observe", () => {
  const own = asked(true, { changes: [{ path: "x", before: 1, after: 2 }] });
  const correct = asked(true, {
    effects: [
      { kind: "save", name: "state", payload: 1 },
      { kind: "setTimer", name: "election", payload: 187 },
      sent({ granted: true }),
    ],
  });

  assert.equal(findFirstDifference(failed(own), [correct]), undefined);
});

Deno.test("findFirstDifference() ignores the order in which the timers of different nodes fire", () => {
  const mine = failed(fires(1, "n1"), fires(2, "n3"), asked(true, { step: 3 }));
  const theirs = [fires(1, "n3"), asked(false), fires(3, "n1")];

  const { row, otherRow, message } = findFirstDifference(mine, theirs)!;

  assert.deepEqual([row, otherRow], [2, 1]);
  assert.match(message, /^At step 3, n2 receives from n1/);
});

Deno.test("findFirstDifference() names a timer that a correct program does not have", () => {
  const heartbeat = (step: number, causes: readonly number[]) => ({
    ...fires(step, "n1", [sent("I lead")]),
    payload: "heartbeat",
    causes,
  });
  const start = fires(1, "n1");
  const noTimer =
    /^At step 2, .+ sends to n1 "I lead"\. A correct .+ no timer "heartbeat" is due\.$/;

  const atTheEnd = findFirstDifference(failed(start, heartbeat(2, [1])), [start])!;
  // An election is no heartbeat, although both are timers with a reaction.
  const besideOther = findFirstDifference(
    failed(start, heartbeat(2, [1]), fires(3, "n2"), asked(true, { step: 4 })),
    [start, { ...fires(2, "n1", [sent("vote again")]), causes: [1] }],
  )!;

  assert.deepEqual([atTheEnd.row, atTheEnd.otherRow], [1, undefined]);
  assert.match(atTheEnd.message, noTimer);
  assert.deepEqual([besideOther.row, besideOther.otherRow], [1, undefined]);
  assert.match(besideOther.message, noTimer);
});

Deno.test("findFirstDifference() compares a failed timer with the one that the same step set", () => {
  const vote = (step: number, causes: readonly number[], payload: string) => ({
    ...fires(step, "n1", [sent(payload)]),
    causes,
  });
  const lost = createTestEvent(2, { kind: "command", payload: "x" });
  const mine = failed(vote(1, [], "a"), lost, vote(3, [2, 1], "b"));
  const theirs = [vote(1, [], "a"), vote(2, [1], "c"), { ...lost, step: 3 }, vote(4, [3, 2], "d")];

  const { row, otherRow } = findFirstDifference(mine, theirs)!;

  assert.deepEqual([row, otherRow], [2, 1]);
});

Deno.test("findFirstDifference() ignores other message formats, except at the step that fails", () => {
  const post = (step: number, payload: unknown) =>
    createTestEvent(step, {
      kind: "command",
      payload: { id: `c${step}` },
      effects: [sent(payload)],
    });
  const theirs = [post(1, { post: "a", past: [] }), post(2, { post: "b", past: [1] })];

  const { row } = findFirstDifference(
    failed(post(1, { post: "a" }), post(2, { post: "b" })),
    theirs,
  )!;

  assert.equal(row, 1);
});

Deno.test("findFirstDifference() names what never happens in a run that is over", () => {
  const events = [asked(true), createTestEvent(3, { kind: "settle", node: null })];
  const theirs = [...events, fires(4, "n2")];

  const run = { events, culprit: 2, isReactionMissing: true, isShownToEnd: true };
  const missing = findFirstDifference(run, theirs)!;

  assert.deepEqual([missing.row, missing.otherRow], [2, 2]);
  assert.match(
    missing.message,
    /^In your run, nothing happens to n2 after step 2\. In the correct/,
  );
  assert.match(missing.message, /n2 handles its timer "election", and sends to n1 "vote\?"\.$/);
  // A run that stops at its failure says nothing about later events.
  assert.equal(findFirstDifference(failed(...events), theirs), undefined);
});

Deno.test("findFirstDifference() names the timer that a node should have waited for", () => {
  const heard = (step: number) => asked(true, { step, message: `n1>n2#${step}` });
  const events = [heard(1), heard(2), heard(3)];
  const run = { events, culprit: 1, isReactionMissing: true, isShownToEnd: false };
  const theirs = [heard(1), fires(2, "n2"), heard(3)];

  const { row, otherRow, message } = findFirstDifference(run, theirs)!;

  assert.deepEqual([row, otherRow], [1, 1]);
  assert.match(
    message,
    /^In the correct run, n2 handles its timer "election" at step 2, and sends/,
  );
  // Here, the timer only fires later.
  const late = { ...run, events: [...events, fires(4, "n2")] };
  assert.equal(findFirstDifference(late, theirs), undefined);
});

Deno.test("findFirstDifference() says that a correct program saves before it sends", () => {
  const vote = sent({ granted: true });
  const own = asked(true, {
    torn: true,
    effects: [{ kind: "save", name: "term", payload: 1 }, vote],
  });

  const { message } = findFirstDifference(failed(own), [asked(true, { torn: true, effects: [] })])!;

  assert.match(
    message,
    /Your program: saves term 1, sends to n1 {granted: true}, crashes during this step\./,
  );
  assert.match(message, /A correct program: saves its state first, and crashes before it sends/);
});

Deno.test("findFirstDifference() describes an exception", () => {
  const { message } = findFirstDifference(failed(createTestEvent(1, { threw: "TypeError: x" })), [
    createTestEvent(1, {}),
  ])!;

  assert.match(
    message,
    /Your program: fails with TypeError: x. A correct program: sends nothing\./,
  );
});

Deno.test("describeSameRuns() says where the runs part, and that this is no mistake", () => {
  const mine = failed(fires(1, "n1"), asked(true));
  const theirs = [createTestEvent(1, { kind: "crash", node: "n1" })];

  assert.match(
    describeSameRuns(mine, theirs),
    /^Until step 1, both programs do the same.+ timers fire at different times.+ not a mistake\.$/,
  );
});

Deno.test("describeSameRuns() does not blame the state if all timestamps are right", () => {
  const stamped = createTestEvent(1, {
    effects: [{ kind: "note", name: "event", payload: { stamp: 1 } }],
  });

  assert.match(
    describeSameRuns(failed(stamped), [stamped]),
    /Check the functions that the failure message names/,
  );
  assert.match(describeSameRuns(failed(asked(true)), [asked(true)]), /your program's own state/);
});
