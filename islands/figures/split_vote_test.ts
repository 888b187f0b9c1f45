import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import SplitVote from "./SplitVote.tsx";

Deno.test("random timers elect a leader, and equal timers end in a tie", () => {
  const figure = new FigurePlayer(SplitVote);
  figure.reachGoal("A tie");
  assert.deepEqual(figure.findTexts(/^n\d: leader/), []);
  figure.press("Make them random");
  figure.reachGoal("The first to ask", /^n3 was first/);
  figure.press("Make them equal", /^n\d: leader/);
  figure.step(20);
  assert.deepEqual(figure.findTexts(/^n\d: leader/), []);
});
