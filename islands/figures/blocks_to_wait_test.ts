import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import BlocksToWait from "./BlocksToWait.tsx";

Deno.test("a stronger attacker needs a longer wait, and against half no wait is enough", () => {
  const figure = new FigurePlayer(BlocksToWait);
  figure.press("Wait for 6 blocks");
  figure.reachGoal("30%");
  figure.press("Wait for 6 blocks");
  figure.step(3);
  figure.reachGoal("30%", /^After a wait of 6 blocks, \d\d of 100/);
  figure.press("Wait for 24 blocks");
  figure.reachGoal("half of the power");
  figure.press("Wait for 24 blocks");
  figure.reachGoal("Done: None.", /^After a wait of 24 blocks, [89]\d of 100/);
});
