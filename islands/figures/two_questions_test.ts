import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import TwoQuestions from "./TwoQuestions.tsx";

Deno.test("a new lamp changes one answer to no, and more lamps cannot change the other", () => {
  const figure = new FigurePlayer(TwoQuestions);
  figure.press(/^B: has no lamp/);
  figure.reachGoal("Now turn the other yes");
  figure.press(/^A: has no lamp/, /^D: has no lamp/);
  figure.reachGoal("You cannot");
});
