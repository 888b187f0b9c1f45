import assert from "node:assert/strict";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";
import { chooseFirstView } from "./choose_first_view.ts";

const EVENTS = ["n1", "n1", "n2", "n1", "n1"].map((node, index) =>
  createTestEvent(index + 1, { node })
);

/** Opens a run whose finding names step 2, with facts about some steps. The last is the focus. */
function open(steps, stall) {
  const run = createTestCounterexample(EVENTS, { sentence: [{ step: 2, text: "step 2" }], stall });
  const links = steps.map((step) => ({ step, node: EVENTS[step - 1].node, sentence: [] }));
  const { place, answer } = chooseFirstView(run, { links, focus: links.length - 1 });
  return [place.step, answer !== undefined];
}

Deno.test("a stall opens at a step of its finding, or at its first visible fact", () => {
  assert.deepEqual([[1], [4, 2], [4, 5]].map((steps) => open(steps)[0]), [2, 2, 4]);
});

Deno.test("a stall opens where it is stuck, without a chain about another node", () => {
  assert.deepEqual(open([5], { stuckSteps: [2] }), [2, true]);
  assert.deepEqual(open([3], { stuckSteps: [2] }), [2, false]);
});
