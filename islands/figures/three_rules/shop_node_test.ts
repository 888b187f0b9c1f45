import assert from "node:assert/strict";
import * as fc from "fast-check";
import { Simulation } from "@/lib/scene/simulation.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import ThreeRules from "../ThreeRules.tsx";
import { CONFLICT_RULES, readRuleOutcome, ShopNode, SHOPS } from "./shop_node.ts";

/** Ana and Ben buy at these times; the links are mended at the end. */
function playSales(anaMs: number, benMs: number, isCut: boolean) {
  const simulation = new Simulation({
    nodes: SHOPS,
    spawn: (context) => new ShopNode(context),
    seed: 1,
    faults: { delayMs: [22, 22] },
    goals: [{ text: "" }],
    describe: () => "",
  });
  const link = (kind: "cut" | "heal") => {
    for (const from of [0, 2, 4]) simulation.act({ kind, from, to: from + 1 });
  };
  const buys = [{ atMs: anaMs, body: "Ana", shop: 0 }, { atMs: benMs, body: "Ben", shop: 1 }];
  if (isCut) link("cut");
  for (const { atMs, body, shop } of buys.sort((one, other) => one.atMs - other.atMs)) {
    simulation.advanceTo(atMs);
    for (const pair of [0, 2, 4]) simulation.act({ kind: "command", node: pair + shop, body });
  }
  simulation.advanceTo(600);
  link("heal");
  simulation.advanceTo(900);
  return CONFLICT_RULES.map((rule) => readRuleOutcome(simulation.world, rule));
}

const time = fc.integer({ min: 1, max: 300 });

Deno.test("after a cut, each rule has its own price", async () => {
  await fc.assert(fc.property(time, time, (anaMs, benMs) => {
    fc.pre(anaMs !== benMs);
    const earlierBuyer = anaMs < benMs ? "Ana" : "Ben";
    assert.deepEqual(playSales(anaMs, benMs, true).map(({ drawback }) => drawback), [
      "Nobody got the lamp.",
      `${earlierBuyer} paid for nothing.`,
      "One lamp, two owners.",
    ]);
  }));
});

Deno.test("shops that can ask each other sell the lamp once", async () => {
  await fc.assert(fc.property(time, time, (anaMs, benMs) => {
    const [{ shops, drawback }] = playSales(anaMs, benMs, false);
    assert.equal(drawback, undefined);
    assert.deepEqual(shops.map(({ answer }) => answer).sort(), ["sold", "sold out"]);
  }));
});

Deno.test("the reader buys twice under each rule, and mends the links to see the prices", () => {
  const figure = new FigurePlayer(ThreeRules);
  figure.press("Ana buys");
  assert.match(figure.caption, /^Now let Ben buy/);
  figure.press("Ben buys");
  figure.reachGoal("Now mend the links");
  figure.stepUntilShown("Nobody got the lamp.");
  figure.press(/^Mend the link .* Madrid 2/);
  assert.match(figure.caption, /^The shops in row 3 still cannot/);
  figure.press(/^Mend the link .* Madrid 3/);
  figure.reachGoal("Each rule has its price");
  assert.equal(figure.findTexts("One lamp, two owners.").length, 1);
});
