import assert from "node:assert/strict";
import * as fc from "fast-check";
import {
  answerCard,
  CARDS_BEFORE_REPETITION,
  chooseNextCard,
  DAYS_UNTIL_REPETITION,
  listDueCards,
  loadRecallProgress,
  NO_RECALL_PROGRESS,
} from "./schedule.ts";

const KEYS = ["a", "b", "c", "d", "e", "f"];

/** Answers cards until none is due. Returns their keys in the order in which they were shown. */
function answerDueCards(
  isKnown: (key: string, time: number) => boolean,
  today = 0,
  progress = NO_RECALL_PROGRESS,
) {
  const order: string[] = [];
  for (let key = chooseNextCard(progress, KEYS, today); key !== undefined;) {
    const wasKnown = isKnown(key, order.filter((each) => each === key).length);
    order.push(key);
    progress = answerCard(progress, { key, wasKnown, today });
    key = order.length > 100 ? undefined : chooseNextCard(progress, KEYS, today);
  }
  return { order: order.join(""), progress };
}

Deno.test("a card that you got wrong comes back after three others", () => {
  assert.equal(CARDS_BEFORE_REPETITION, 3);
  assert.equal(answerDueCards((key, time) => key !== "a" || time > 0).order, "abcdaef");
  assert.equal(answerDueCards((key, time) => key !== "f" || time > 0).order, "abcdeff");
});

Deno.test("a card's interval grows with each correct answer, and starts again after a mistake", () => {
  let progress = NO_RECALL_PROGRESS;
  let today = 0;
  for (const days of [...DAYS_UNTIL_REPETITION.slice(1), DAYS_UNTIL_REPETITION.at(-1)!]) {
    progress = answerCard(progress, { key: "a", wasKnown: true, today });
    assert.equal(listDueCards(progress, ["a"], today + days - 1).length, 0);
    today += days;
    assert.equal(listDueCards(progress, ["a"], today).length, 1);
  }
  progress = answerCard(progress, { key: "a", wasKnown: false, today });
  assert.deepEqual(progress.recalls.a.box, 0);
});

Deno.test("a session ends once every card was answered correctly", async () => {
  const misses = fc.array(fc.nat({ max: 3 }), { minLength: KEYS.length, maxLength: KEYS.length });
  await fc.assert(fc.property(misses, (times) => {
    const { order, progress } = answerDueCards((key, time) => time >= times[KEYS.indexOf(key)]);
    assert.equal(order.length, KEYS.length + times.reduce((sum, time) => sum + time, 0));
    assert.deepEqual(listDueCards(progress, KEYS, 0), []);
    assert.deepEqual(listDueCards(progress, KEYS, 1), KEYS);
  }));
});

Deno.test("loadRecallProgress() ignores invalid data", () => {
  const load = (text: string) => loadRecallProgress({ getItem: () => text, setItem: () => {} });

  for (const text of ["", "null", "{}", '{"asked":"x","recalls":{}}']) {
    assert.deepEqual(load(text), NO_RECALL_PROGRESS, text);
  }
  assert.deepEqual(load('{"asked":1,"recalls":{"a":{"box":9,"day":1},"b":{"box":1,"day":2}}}'), {
    asked: 1,
    recalls: { b: { box: 1, day: 2 } },
  });
});
