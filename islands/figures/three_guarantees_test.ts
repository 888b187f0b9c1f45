import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import ThreeGuarantees from "./ThreeGuarantees.tsx";

Deno.test("Cem sees something else under each guarantee, until the links are mended", () => {
  const figure = new FigurePlayer(ThreeGuarantees);
  figure.press("causal. Open it", "linearizable. Open it", "eventual. Open it");
  figure.reachGoal("Now mend the links");
  figure.stepUntilShown(/eventual: Yes!$/, /causal: nothing$/, /linearizable: Tea\? Yes!$/);
  figure.press("Mend the link");
  figure.reachGoal("In the end");
  figure.stepUntilShown(/^Cem's.*eventual: Tea\? Yes!$/, /^Cem's.*causal: Tea\? Yes!$/);
});

Deno.test("links that are mended too early leave only a new start", () => {
  const figure = new FigurePlayer(ThreeGuarantees);
  figure.press("Mend the link");
  figure.stepUntilShown(/^The question has reached Cem/);
  assert.ok(figure.hasClasses("calling"));
  figure.press("Start again", "eventual. Open it");
  figure.reachGoal("Yes to what");
});
