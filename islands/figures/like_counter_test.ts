import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import LikeCounter from "./LikeCounter.tsx";

Deno.test("one like becomes many if phones add up their counts", () => {
  const figure = new FigurePlayer(LikeCounter);
  figure.press(/^Cem's phone/);
  figure.reachGoal("again and again");
});
