import assert from "node:assert/strict";
import { chooseCurrentExercises, describeDistance } from "./current_exercises.ts";

const NOW_MS = Date.parse("2026-11-10T12:00:30Z");
const HOUR_MS = 3_600_000;

const inHours = (hours: number) => new Date(NOW_MS - 30_000 + hours * HOUR_MS).toISOString();

/** Chooses among exercises a, b, c and so on, each given as its hours until it is due. */
function choose(hours: (number | null)[], begun = hours.map(() => 0)) {
  const { kind, exercises, leftOut } = chooseCurrentExercises(
    hours.map((each, index) => ({
      ...{ slug: "abcdef"[index], title: "", opens_at: null, passed: 0, begun: begun[index] },
      drafts: [],
      due_at: each === null ? null : inHours(each),
    })),
    NOW_MS,
  );
  return [kind, exercises.map(({ slug }) => slug).join(""), leftOut.length];
}

Deno.test("the next two due times come first, and then the last one", () => {
  assert.deepEqual(choose([-200, -2, 300, 100, 500, null]), ["both", "dcb", 0]);
  assert.deepEqual(choose([400, 300, 200, 100]), ["coming", "dcb", 0]);
  assert.deepEqual(choose([-200, -2, null]), ["past", "ba", 0]);
});

Deno.test("an exercise stays current for two weeks, unless nothing follows it", () => {
  assert.deepEqual(choose([-13 * 24, 48]), ["both", "ba", 0]);
  assert.deepEqual(choose([-15 * 24, 48]), ["coming", "b", 0]);
  assert.deepEqual(choose([-15 * 24]), ["past", "a", 0]);
});

Deno.test("an exercise is still due during its due minute", () => {
  assert.deepEqual(choose([0]), ["coming", "a", 0]);
});

Deno.test("exercises that are due together replace the past one, and the rest are counted", () => {
  assert.deepEqual(choose([-2, 5, 5, 5, 5, 9]), ["coming", "bcd", 1]);
});

Deno.test("without due times, the exercises with the most learners at work come first", () => {
  assert.deepEqual(choose([null, null, null, null], [0, 2, 0, 7]), ["undated", "dba", 1]);
});

Deno.test("a distance uses the largest unit that fits twice", () => {
  const texts = [72.1, 47.5, 1.5, 0, -3, -240].map((hours) =>
    describeDistance(inHours(hours), NOW_MS)
  );
  assert.deepEqual(texts, [
    ...["due in 3 days", "due in 47 hours", "due in 89 minutes", "due now"],
    ...["was due 3 hours ago", "was due 10 days ago"],
  ]);
});
