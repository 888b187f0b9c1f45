import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import AnswerFirst from "./AnswerFirst.tsx";

Deno.test("a slow clock sorts an answer before its question, and a number does not", () => {
  const figure = new FigurePlayer(AnswerFirst);
  figure.turnClock("Ben", -8);
  figure.reachGoal("That makes no sense");
  figure.stepUntilShown(/^Chat: Ben: .* Ana: /);
  figure.press("Sort by number");
  figure.reachGoal("Right again");
  figure.stepUntilShown(/^Chat: Ana: .* Ben: /);
});
