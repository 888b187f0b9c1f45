import assert from "node:assert/strict";
import { Random } from "@/engine/world/random.ts";
import { Simulation } from "@/lib/scene/simulation.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import OrderFirst from "./OrderFirst.tsx";
import { DIRECT_LINKS, isSplit, LAMP_AND_BULB, listResults, LOG_LINKS } from "./order_first.ts";

Deno.test("slow links split a sale between two customers, unless a log orders it first", () => {
  const simulation = new Simulation({
    ...LAMP_AND_BULB,
    goals: [{ text: "" }],
    describe: () => "",
  });
  const random = new Random(1, "clicks");
  const links = [...DIRECT_LINKS, ...LOG_LINKS];
  for (let click = 0; click < 4_000; click++) {
    if (click === 500) {
      for (const node of [0, 1]) simulation.act({ kind: "command", node, body: null });
    }
    const [from, to] = links[random.between(0, links.length - 1)];
    simulation.act({ kind: "slow", from, to, isSlow: random.chance(0.5) });
    simulation.advanceTo(simulation.nowMs + random.between(1, 20));
  }

  const results = listResults(simulation.world);
  const orderedResults = results.filter(({ usedLog }) => usedLog);
  assert.equal(simulation.world.exception, undefined);
  assert.ok(results.some(isSplit));
  assert.deepEqual(orderedResults.filter(isSplit), []);
  assert.equal(new Set(orderedResults.map(({ lampBuyer }) => lampBuyer)).size, 2);
});

Deno.test("the reader splits a sale with one slow link, and cannot with the log", () => {
  const figure = new FigurePlayer(OrderFirst);
  figure.press(/^Slow down .* Ana and Bulbs/);
  figure.reachGoal("Neither has light");
  figure.press(/^Order first/);
  figure.stepUntilShown("Ana and Log");
  figure.press(/^Slow down .* Ana and Log/);
  figure.reachGoal("both shards follow the same order");
});
