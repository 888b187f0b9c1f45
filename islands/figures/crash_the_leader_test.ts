import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import CrashTheLeader from "./CrashTheLeader.tsx";

Deno.test("five servers survive two crashes, but not three", () => {
  const figure = new FigurePlayer(CrashTheLeader);
  for (let crashes = 0; crashes < 3; crashes++) {
    figure.stepUntilShown(/^n\d: leader in term/);
    figure.press("Crash the leader");
  }
  figure.reachGoal("Done: Two.", /^With 2 of 5 servers, nobody/);
  figure.step(20);
  assert.deepEqual(figure.findTexts(/^n\d: leader/), []);
  figure.press("Restart the servers");
  figure.stepUntilShown(/^n\d: leader in term/);
});
