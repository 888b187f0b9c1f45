import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import UnknownOutcome from "./UnknownOutcome.tsx";

Deno.test("a lost request and a lost answer look the same, so the bank checks for repeats", () => {
  const figure = new FigurePlayer(UnknownOutcome);
  for (const message of [/^pay 3, from/, /^paid 3, from/]) {
    figure.stepUntilShown(message);
    figure.press(message);
    assert.match(figure.caption, /^No answer. Did you pay for coffee 3\? You cannot know/);
  }
  figure.reachGoal("Paid twice!");
  figure.press("Check for repeats");
  figure.stepUntilShown(/^paid .*Lose it/);
  figure.press(/^paid /);
  figure.reachGoal("Paid once");
});
