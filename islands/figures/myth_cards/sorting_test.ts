import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import MythCards from "../MythCards.tsx";
import { findCorrectPile, MYTHS } from "./myths.ts";
import { decodeSorting, EMPTY_SORTING, encodeSorting, putCard } from "./sorting.ts";

Deno.test("the runs of each claim match its category in the chapter", () => {
  assert.deepEqual(MYTHS.map(findCorrectPile), [
    "only if",
    "always",
    "only if",
    "never",
    "only if",
    "only if",
    "always",
    "only if",
    "never",
    "only if",
  ]);
});

Deno.test("a conditional claim has a run in which it holds and one in which it fails", () => {
  for (const myth of MYTHS.filter((each) => findCorrectPile(each) === "only if")) {
    assert.match(myth.explanation, /^Only if /, myth.text);
    assert.deepEqual(new Set(myth.run().map(({ holds }) => holds)), new Set([true, false]));
  }
});

Deno.test("decodeSorting() reads only what encodeSorting() has written", () => {
  const sorting = putCard(putCard(EMPTY_SORTING, "only if"), "never");
  assert.deepEqual(decodeSorting(encodeSorting(sorting)), sorting);
  for (const text of ["", "1~", "0~----------", "11~----------", "1~x---------"]) {
    assert.equal(decodeSorting(text), undefined, text);
  }
});

Deno.test("each answer shows the runs that test its claim, and the right ones are counted", () => {
  const figure = new FigurePlayer(MythCards);
  figure.press("Always");
  assert.match(figure.findTexts("is the leader, and gets").join(), /“new”.*“old”/);
  figure.press("Next claim", "Always");
  assert.match(figure.task, /Right: always\.$/);
  assert.equal(figure.findTexts("2016 pairs of majorities, 0 of them without").length, 1);
  const answers = ["Only if", "Never", "Only if", "Only if", "Always", "Only if", "Never", "Never"];
  for (const answer of answers) figure.press("Next claim", answer);
  assert.equal(figure.task, "No, the answer is: only if … You got 8 of 10 right.");
});
