import assert from "node:assert/strict";
import { Simulation } from "@/lib/scene/simulation.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import LyingPrimary from "../LyingPrimary.tsx";
import { commandLiar, isSoldTwice, LAMP_SALE_SETUP, toggleMute } from "./lamp_sale.ts";

/** Counts the runs with random delays in which a lie gets a lamp sold twice. */
function countDoubleSales(hasCommitRound: boolean): number {
  const runs = Array.from({ length: 150 }, (_, seed) => {
    const simulation = new Simulation({
      ...LAMP_SALE_SETUP,
      seed,
      faults: { delayMs: [1, 110] },
      goals: [{ text: "", isReached: ({ world }) => isSoldTwice(world) }, { text: "" }],
      describe: () => "",
    });
    simulation.act(commandLiar({ changeBuyerFor: "Tom", hasCommitRound }));
    if (seed % 2 === 0) toggleMute(simulation.world).forEach((action) => simulation.act(action));
    simulation.advanceTo(2_000);
    return simulation;
  });
  return runs.filter(({ isDone }) => isDone).length;
}

Deno.test("with a commit round, no delays get a lamp sold twice", () => {
  assert.ok(countDoubleSales(false) > 0);
  assert.equal(countDoubleSales(true), 0);
});

Deno.test("a lie and a view change sell the lamp twice, unless there is a commit round", () => {
  const figure = new FigurePlayer(LyingPrimary);
  figure.press(/Tell Tom: Ben$/);
  figure.reachGoal("A lie is not enough");
  figure.press(/Mute Max$/);
  figure.reachGoal("Sold twice");
  figure.press("Commit round: off");
  figure.reachGoal("one owner", /^All three sell the lamp to Ben\.$/);
});
