import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import CostCalculator from "./CostCalculator.tsx";
import { computeCost, INITIAL_INPUT_VALUES } from "./cost_calculator.ts";

Deno.test("computeCost() multiplies copies, size and price, and traffic by the number of remote copies", () => {
  const { storage, traffic, ...times } = computeCost(INITIAL_INPUT_VALUES, true);

  assert.equal(storage.toFixed(2), "30.00");
  // 200 writes of 1 kB to 2 remote copies are 0.4 MB a second, for 2,592,000 seconds a month.
  assert.equal(traffic.toFixed(2), "20.74");
  assert.deepEqual(times, { commitMs: 80, waitingWrites: 16 });
});

Deno.test("in one region, storage costs the same, and there is no traffic to pay for", () => {
  const { storage, traffic, waitingWrites } = computeCost(INITIAL_INPUT_VALUES, false);

  assert.deepEqual([storage, traffic, waitingWrites], [
    computeCost(INITIAL_INPUT_VALUES, true).storage,
    0,
    0.4,
  ]);
});

Deno.test("a field without a number says so, and leaves out only what depends on it", () => {
  const figure = new FigurePlayer(CostCalculator);
  const listCosts = () => figure.findTexts(/^(–|\$?[\d.]+( ms)?)$/).join(" | ");
  figure.enterNumber(/^Round trip/, 200);
  assert.equal(listCosts(), "$30.00 | $30.00 | $0.00 | $20.74 | 2 ms | 200 ms | 0.4 | 40");
  assert.equal(figure.findTexts("Enter 0 or more.").length, 0);
  figure.enterNumber(/^Data/, NaN);
  assert.equal(listCosts(), "– | – | $0.00 | $20.74 | 2 ms | 200 ms | 0.4 | 40");
  assert.equal(figure.findTexts("Enter 0 or more.").length, 1);
});
