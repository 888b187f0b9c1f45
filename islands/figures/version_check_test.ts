import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import VersionCheck from "./VersionCheck.tsx";

Deno.test("a change is lost, until the store compares versions", () => {
  const figure = new FigurePlayer(VersionCheck);
  const startBoth = () => {
    figure.stepUntilShown("Scaler: is waiting", "Builder: is waiting");
    figure.press("Scaler: is waiting", "Builder: is waiting");
  };
  startBoth();
  figure.reachGoal("A change is lost");
  figure.press("Let the store compare versions");
  startBoth();
  figure.reachGoal("both changes are there");
});
