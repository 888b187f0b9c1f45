import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import WhoKnew from "./WhoKnew.tsx";

Deno.test("a chain of messages connects two events, or they are concurrent", () => {
  const figure = new FigurePlayer(WhoKnew);
  figure.stepUntilShown(/^Ana 2:/, /^Cem 2:/);
  figure.press(/^Ana 2:/, /^Cem 2:/);
  figure.reachGoal("Right!", /No chain of messages connects Ana 2 and Cem 2\./);
  figure.press(/^Cem 2:/, /^Ana 1:/);
  figure.reachGoal("a chain of messages is enough", /the news went from Ana to Ben to Cem\./);
});
