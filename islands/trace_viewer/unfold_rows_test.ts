import assert from "node:assert/strict";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";
import { tellStory } from "@/explanations/story/tell_story.ts";
import { unfoldRows } from "./unfold_rows.ts";

Deno.test("an open step gets a row of its own, and the rest of its fold stays folded", () => {
  const events = Array.from({ length: 10 }, (_, index) => createTestEvent(index + 1, {}));
  const story = { ...tellStory(createTestCounterexample(events)) };
  story.rows = [story.tellFold(1, 8)];
  const listRows = (...open) =>
    unfoldRows(story, 10, (step) => open.includes(step)).map((row) =>
      row.step ?? `${row.firstStep}-${row.lastStep}`
    );

  assert.deepEqual(listRows(), ["1-8"]);
  assert.deepEqual(listRows(2, 5, 10), [1, 2, "3-4", 5, "6-8", 10]);
});
