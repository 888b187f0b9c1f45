import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import QuorumOverlap from "./QuorumOverlap.tsx";

Deno.test("a read of three copies meets a write to three, and a read of two can miss it", () => {
  const figure = new FigurePlayer(QuorumOverlap);
  figure.press("Next step", /^n4: /, /^n5: /);
  figure.reachGoal("Now read");
  figure.press(/^n1: /, /^n2: /, /^n3: /);
  figure.reachGoal("No way");
  figure.press(/^n1: /, /^n3: /);
  figure.stepUntilShown("Read again, from two copies that say x=1");
  figure.press(/^n1: /, /^n2: /);
  figure.reachGoal("Missed!", /^Both copies say x=1/);
});
