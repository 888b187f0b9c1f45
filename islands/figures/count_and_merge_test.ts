import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import CountAndMerge from "./CountAndMerge.tsx";

Deno.test("an event adds one, and a message merges without counting anything twice", () => {
  const figure = new FigurePlayer(CountAndMerge);
  figure.stepUntilShown("Ben's clock: 1, 1, 0");
  figure.press("Cem has an idea");
  figure.stepUntilShown("Cem's clock: 0, 0, 1");
  figure.press("Let Ben tell Cem");
  figure.stepUntilShown("Cem's clock: 1, 2, 2");
  figure.reachGoal("twice?");
  figure.press("Let Ben tell Cem");
  figure.stepUntilShown("Cem's clock: 1, 3, 3");
  figure.reachGoal("not the sum");
});
