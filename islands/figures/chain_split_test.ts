import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import ChainSplit from "./ChainSplit.tsx";

Deno.test("the split ends only when the miners give up the longer chain", () => {
  const figure = new FigurePlayer(ChainSplit);
  figure.press("Miner 4 works on", "Miner 5 works on");
  assert.match(figure.caption, /Madrid still cannot process/);
  for (const miner of [1, 2, 3, 4, 5]) figure.press(`Miner ${miner} works on`);
  figure.reachGoal("One chain again");
  figure.stepUntilShown("Berlin: follows the chain of Madrid");
});
