import assert from "node:assert/strict";
import type { Action } from "@/engine/types.ts";
import { collectMessages } from "@/components/story/collect_messages.ts";
import { describeBranch, describeChoice } from "./describe_choice.ts";
import { NOTHING_HAPPENS } from "./list_choices.ts";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";

const request = { type: "RequestVote", term: 3 };
const sendingEvent = createTestEvent(1, {
  effects: [{ kind: "send", message: "n1>n2#1", to: "n2", payload: request }],
});
const messages = collectMessages(createTestCounterexample([sendingEvent]).trace);
const deliver: Action = {
  kind: "deliver",
  message: { from: "n1", to: "n2", ordinal: 1, digest: 0 },
  atMs: 0,
};

Deno.test("describeChoice() names a message by its type and the step that sent it", () => {
  const unknown = { ...deliver, message: { ...deliver.message, ordinal: 9 } };

  assert.equal(
    describeChoice(deliver, { messages }),
    "n2 receives RequestVote (sent at step 1) from n1",
  );
  assert.equal(
    describeChoice({ ...deliver, kind: "drop" }, { messages }),
    "RequestVote (sent at step 1) from n1 to n2 is lost",
  );
  assert.equal(describeChoice(unknown, { messages }), "n2 receives a message from n1");
});

Deno.test("describeChoice() distinguishes a crash from a power failure", () => {
  const crash = (losesUnsynced: boolean) =>
    describeChoice({ kind: "crash", node: "n1", atMs: 0, losesUnsynced }, { messages });

  assert.deepEqual([crash(false), crash(true)], ["n1 crashes", "n1 has a power failure"]);
});

Deno.test("describeChoice() says what differs if an event is replaced by itself", () => {
  const crashed = createTestEvent(2, {
    kind: "deliver",
    node: "n2",
    message: "n1>n2#1",
    torn: true,
  });

  assert.equal(describeChoice(deliver, { messages }, crashed), "n2 does not crash");
});

Deno.test("describeBranch() names all choices, the latest one last", () => {
  const counterexample = createTestCounterexample([sendingEvent]);
  const choicesText = describeBranch(
    { counterexample },
    { step: 1, isInstead: true, choice: NOTHING_HAPPENS },
  );
  const crash: Action = { kind: "crash", node: "n1", atMs: 0 };

  assert.equal(choicesText, "instead of step 1, nothing happens");
  assert.equal(
    describeBranch({ choicesText, counterexample }, { step: 1, isInstead: false, choice: crash }),
    "instead of step 1, nothing happens, and then after step 1: n1 crashes",
  );
});

Deno.test("describeChoice() names nodes by their roles", () => {
  const roles = { n1: "Bank", others: "Shop" };

  assert.equal(
    describeChoice(deliver, { messages, roles }),
    "Shop n2 receives RequestVote (sent at step 1) from Bank n1",
  );
});
