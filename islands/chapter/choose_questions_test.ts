import assert from "node:assert/strict";
import { chooseQuestions } from "./choose_questions.ts";
import { NO_PROGRESS } from "./progress.ts";

const SECTIONS = ["a", "b", "c", "d", "e"].map((slug) => ({
  slug,
  questions: [{ key: `${slug}/1` }, { key: `${slug}/2` }],
}));
const ALL_READ = { a: true, b: true, c: true, d: true, e: true };
const rightAnswer = (at?: number) => ({ given: [0], isRight: true, at });
const wrongAnswer = (at?: number) => ({ given: [0], isRight: false, at });

Deno.test("wrong answers come first, then the oldest ones, one from each section", () => {
  const answers = {
    "a/1": rightAnswer(30),
    "a/2": rightAnswer(20),
    "b/1": rightAnswer(10),
    "c/1": rightAnswer(1),
    "c/2": wrongAnswer(50),
    "d/1": wrongAnswer(40),
    "d/2": wrongAnswer(45),
  };

  assert.deepEqual(chooseQuestions({ ...NO_PROGRESS, read: ALL_READ, answers }, SECTIONS), [
    "d/1",
    "c/2",
    "b/1",
  ]);
});

Deno.test("answers without a time are the oldest, and unanswered questions come last", () => {
  const answers = { "e/2": rightAnswer(), "d/1": rightAnswer(10) };

  assert.deepEqual(chooseQuestions({ ...NO_PROGRESS, read: ALL_READ, answers }, SECTIONS), [
    "e/2",
    "d/1",
    "a/1",
  ]);
});

Deno.test("only sections that were read count, without the one that the reader returned to", () => {
  const read = { a: true, b: false, c: true, e: true };
  const progress = { ...NO_PROGRESS, read, answers: { "b/1": wrongAnswer(1) } };

  assert.deepEqual(chooseQuestions(progress, SECTIONS), ["a/1", "c/1", "e/1"]);
  assert.deepEqual(chooseQuestions({ ...progress, visits: { returnedTo: "c" } }, SECTIONS), []);
  assert.deepEqual(chooseQuestions(NO_PROGRESS, SECTIONS), []);
});
