import assert from "node:assert/strict";
import { h } from "preact";
import { renderToString } from "preact-render-to-string";
import type { Counterexample, TraceEvent } from "@/engine/types.ts";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";
import { RunStory } from "./RunStory.tsx";

/** Returns the text of a story. A "|" stands between a row and what it opens. */
function render(events: readonly TraceEvent[], rest?: Partial<Counterexample>): string {
  const counterexample = createTestCounterexample(events, rest);
  return renderToString(h(RunStory, { counterexample }))
    .replaceAll("</summary>", "|").replace(/<[^>]*>/g, " ").replace(/\s+/g, " ");
}

Deno.test("RunStory gives each step its number, time and sentence, and marks the failure", () => {
  const text = render([createTestEvent(1, { kind: "crash", timeMs: 7.2 }), createTestEvent(2, {})]);

  assert.match(text, /Step 1 at 7 ms n1 crashes \|.*Step 2 at 2 ms n1 [^|]* fails here \|/);
});

Deno.test("a row opens to its complete data, as text", () => {
  const payload = `<b>${"long ".repeat(200)}end`;

  assert.match(
    render([createTestEvent(1, { kind: "command", payload })]),
    /\|.*&lt;b>(long ){200}end/,
  );
});

Deno.test("a long fold lists its first steps, and tells the others in one row", () => {
  const text = render(Array.from({ length: 300 }, (_, row) => createTestEvent(row + 1, {})));

  assert.match(text, /Steps (\d+) to (\d+) [^|]*\| Step \1 .* Steps \d+ to \2 /);
  assert.doesNotMatch(text, /Step 150 /);
});

Deno.test("the last row of a stall opens to the final fields and timers", () => {
  const timers = [{ name: "retry", inMs: 80 }];
  const nodes = [{ node: "n1", fields: { term: 4 }, timers, handlers: [] }];
  const stall = { lastStep: 1, endMs: 900, repeats: [], nodes };

  assert.match(
    render([createTestEvent(1, {})], { stall }),
    /at 900 ms [^|]*fails here \| n1 at the end term 4 timer: retry due in 80 ms/,
  );
});

Deno.test("RunStory says that a run failed at its start", () => {
  assert.match(render([]), /It fails at step 0/);
});
