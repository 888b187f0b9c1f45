import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import LogRepair from "./LogRepair.tsx";

Deno.test("the leader goes back to the last shared entry, and corrects your guess", () => {
  const figure = new FigurePlayer(LogRepair);
  assert.match(figure.findTexts("Log of n3")[0], /: (1 not committed, ){3}2 not committed/);
  figure.press(/^Entry 5, .* last to stay/);
  figure.reachGoal("The leader found", /^Entry 3 is the same in both/);
  assert.equal(figure.findTexts("your guess was wrong").length, 1);
  assert.equal(figure.findTexts("Entry 5 was of term 2, and the leader's").length, 1);
  figure.stepUntilShown("Log of n3: 1 committed, 1 committed, 1 committed, 3 committed");
});
