import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import LongRepair from "./LongRepair.tsx";

Deno.test("a short cut does no harm, and after a longer one the repair takes longer still", () => {
  const figure = new FigurePlayer(LongRepair);
  figure.press("Cut the link", "Next step", "Mend the link");
  assert.match(figure.caption, /Cut the link for longer/);
  figure.press("Cut the link");
  figure.stepUntilShown("both take writes");
  figure.press("Mend the link");
  figure.reachGoal("The cut was short");
  const [cutSeconds, repairSeconds] = figure.caption.match(/\d+/g)!.map(Number);
  assert.ok(repairSeconds > 2 * cutSeconds, figure.caption);
});
