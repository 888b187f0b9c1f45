import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import CommitWait from "./CommitWait.tsx";

Deno.test("clocks that differ swap two payments, until the banks wait", () => {
  const figure = new FigurePlayer(CommitWait);
  figure.turnClock("Berlin", 3);
  figure.turnClock("Madrid", -3);
  figure.reachGoal("Wrong order!");
  assert.ok(figure.hasClasses("payment", "tone-bad"));
  figure.press("Let the banks wait");
  assert.match(figure.task, /^Now try to break the order again/);
  assert.ok(!figure.hasClasses("payment", "tone-bad"));
  assert.doesNotMatch(figure.caption, /earlier/);
  figure.reachGoal("You cannot.");
});
