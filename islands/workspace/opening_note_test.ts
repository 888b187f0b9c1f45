import assert from "node:assert/strict";
import { h } from "preact";
import { renderToString } from "preact-render-to-string";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";
import { OpeningNote } from "./OpeningNote.tsx";

Deno.test("a stage opens with its finding and the steps that lead there", () => {
  const counterexample = createTestCounterexample([createTestEvent(1, { kind: "crash" })]);
  const opening = { counterexample, message: "n1 forgot its vote." };

  const text = renderToString(h(OpeningNote, { opening })).replace(/<[^>]*>/g, "");

  assert.match(text, /n1 forgot its vote\..*n1 crashes/);
});
