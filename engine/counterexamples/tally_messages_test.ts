import assert from "node:assert/strict";
import { listLosses } from "./tally_messages.ts";

Deno.test("a loss explains no stall whose request has led to an answered message of its type", () => {
  const probe = { from: "n1", to: "n2", type: "probe", payload: {} };
  const lost = { ...probe, digest: 1, sentStep: 2, dropStep: 3 };
  const later = { ...probe, digest: 2, sentStep: 9, arrivalStep: 10 };
  const count = (messages, requestStep) => listLosses(messages, requestStep).length;

  assert.equal(count([lost, { ...later, answer: {} }], 9), 0);
  assert.equal(count([lost, { ...later, answer: {} }], 2), 1);
  assert.equal(count([lost, later], 9), 1);
});
