import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import NearestMajority from "./NearestMajority.tsx";

Deno.test("a near voter makes writes fast, until it fails", () => {
  const figure = new FigurePlayer(NearestMajority);
  figure.press(/^Ireland: /, /^Sydney: /);
  figure.reachGoal("Fast!");
  figure.press(/^Tokyo: /);
  figure.stepUntilShown("Tokyo is down, but");
  figure.press(/^Tokyo: /, /^Ireland: /);
  figure.reachGoal("Slow again");
});

Deno.test("one near voter among four does not help", () => {
  const figure = new FigurePlayer(NearestMajority);
  figure.press(/^Ireland: /);
  figure.stepUntilShown("Ireland and Tokyo");
  assert.match(figure.task, /Get writes below/);
  figure.press(/^Oregon: /);
  figure.reachGoal("Fast!");
});
