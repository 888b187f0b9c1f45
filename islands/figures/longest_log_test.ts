import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import LongestLog from "./LongestLog.tsx";

Deno.test("servers vote for the later last term, and not for the longest log", () => {
  const figure = new FigurePlayer(LongestLog);
  figure.press(/^n3: .*Let it ask for votes$/);
  figure.reachGoal("Nobody votes for n3", /^n3's last entry is of term 2/);
  figure.press(/^n2: .*Let it ask for votes$/);
  figure.reachGoal("The later last term wins");
  figure.stepUntilShown(/^n2: leader in term/);
});
