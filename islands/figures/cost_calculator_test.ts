import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import CostCalculator from "./CostCalculator.tsx";

Deno.test("distance costs traffic and time, and an empty field hides only what depends on it", () => {
  const figure = new FigurePlayer(CostCalculator);
  const listCosts = () => figure.findTexts(/^(–|\$?[\d.]+( ms)?)$/).join(" | ");
  figure.enterNumber(/^Round trip/, 200);
  // 200 writes of 1 kB to 2 remote copies are 0.4 MB a second, for 2,592,000 seconds a month.
  assert.equal(listCosts(), "$30.00 | $30.00 | $0.00 | $20.74 | 2 ms | 200 ms | 0.4 | 40");
  assert.equal(figure.findTexts("Enter 0 or more.").length, 0);
  figure.enterNumber(/^Data/, NaN);
  assert.equal(listCosts(), "– | – | $0.00 | $20.74 | 2 ms | 200 ms | 0.4 | 40");
  assert.equal(figure.findTexts("Enter 0 or more.").length, 1);
});
