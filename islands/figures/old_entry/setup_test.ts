import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import OldEntry from "../OldEntry.tsx";
import OwnEntry from "../OwnEntry.tsx";

Deno.test("an old entry that a majority has is replaced everywhere", () => {
  const figure = new FigurePlayer(OldEntry);
  figure.reachGoal("Crash n1");
  figure.stepUntilShown("Log of n1: A committed");
  figure.press(/^n1: /, /^n3: /);
  figure.reachGoal("Start n1");
  figure.press(/^n1: /);
  figure.reachGoal("it is lost", /^All three logs have B/);
});

Deno.test("an entry of the leader's own term keeps the older one from being lost", () => {
  const figure = new FigurePlayer(OwnEntry);
  figure.reachGoal("crash n1");
  figure.press(/^n1: /, /^n3: /);
  figure.reachGoal("A is safe");
});
