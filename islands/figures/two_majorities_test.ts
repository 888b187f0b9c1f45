import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import TwoMajorities from "./TwoMajorities.tsx";

Deno.test("two groups of three share a shop, which votes only once", () => {
  const figure = new FigurePlayer(TwoMajorities);
  const ask = (customer: string, shop: string, answer: string) => {
    figure.press(`Ask ${shop} to vote for ${customer}`);
    figure.stepUntilShown(`${shop} said ${answer} to ${customer}`);
  };
  figure.stepUntilShown("Berlin said yes to Ana");
  for (const shop of ["Paris", "Rome"]) ask("Ana", shop, "yes");
  for (const shop of ["Madrid", "Oslo"]) ask("Ben", shop, "yes");
  assert.equal(figure.findTexts(/^in both$/).length, 0);
  ask("Ben", "Rome", "no");
  assert.equal(figure.findTexts(/^in both$/).length, 1);
  figure.reachGoal("it votes only once", /^Only Ana gets the lamp/);
});
