import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import WrongPrice from "./WrongPrice.tsx";

Deno.test("a correction loses only if its shop's clock is slow enough", () => {
  const figure = new FigurePlayer(WrongPrice);
  figure.turnClock("Madrid", 3);
  figure.stepUntilShown("The correction won, because its timestamp is later.");
  assert.match(figure.caption, /Turn Madrid's clock back\./);
  figure.turnClock("Madrid", -5);
  assert.match(figure.caption, /Turn Madrid's clock further back\./);
  figure.turnClock("Madrid", -5);
  figure.reachGoal("The correction lost", /^The mistake says \d+:\d\d, .* The later time wins\.$/);
});
