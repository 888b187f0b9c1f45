import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import StaleRead from "./StaleRead.tsx";

Deno.test("a leader that is cut off answers with an old value, unless it asks first", () => {
  const figure = new FigurePlayer(StaleRead);
  assert.deepEqual(figure.findTexts("Let them ask"), []);
  figure.press("Cut the link between n1 and n2");
  assert.match(figure.caption, /^n3 would tell n1 .* cut that link too.* time runs slowly\.$/);
  figure.press("Cut the link between n1 and n3");
  figure.reachGoal("An old value!", /n1 still answers/);
  figure.press("Let them ask");
  figure.reachGoal("No answer, but no old value");
  figure.stepUntilShown("Ben: gets no answer");
  figure.press("Mend the link", "Mend the link");
  figure.stepUntilShown(/^Ben: has read x=\d+$/);
});
