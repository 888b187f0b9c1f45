import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import SellOnce from "../SellOnce.tsx";
import SplitBrain from "../SplitBrain.tsx";

Deno.test("two leaders sell one lamp, and one of the sales is lost when they reconnect", () => {
  const figure = new FigurePlayer(SplitBrain);
  figure.press(/^Ana/);
  figure.stepUntilShown("cut the link before you sell");
  assert.ok(figure.hasClasses("calling"));
  figure.press("Start again", "Cut the link", /^Ana/, /^Ben/);
  figure.reachGoal("two receipts");
  figure.press("Mend the link");
  figure.reachGoal("One sale is gone", /^Ana has a receipt/);
  figure.stepUntilShown("Log of Berlin: Ben committed");
});

Deno.test("a leader that reaches no other shop cannot sell", () => {
  const figure = new FigurePlayer(SellOnce);
  figure.press(/^Cut .* Berlin and Madrid/, /^Cut .* Berlin and Paris/, /^Ana/, /^Ben/);
  figure.reachGoal("has to wait", /^Berlin reaches no other shop/);
  figure.press("Mend the link");
  figure.reachGoal("Sold once", /^Ana cannot buy/);
});

Deno.test("a single cut sells the lamp once, and the figure suggests cutting both links", () => {
  const figure = new FigurePlayer(SellOnce);
  figure.press("Cut the link between Berlin and Madrid");
  assert.match(figure.caption, /^Berlin still reaches Paris/);
  figure.press(/^Ana/, /^Ben/);
  figure.reachGoal("Sold only once. Start again, and cut Berlin off", /cannot buy .* two shops/);
  figure.press("Start again");
  assert.match(figure.task, /Can you still sell the lamp twice\?/);
});
