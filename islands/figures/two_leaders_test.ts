import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import TwoLeaders from "./TwoLeaders.tsx";

Deno.test("a leader that is cut off keeps leading until it receives a higher term", () => {
  const figure = new FigurePlayer(TwoLeaders);
  figure.press("Cut the link between n1 and n2", "Cut the link between n1 and n3");
  figure.reachGoal("Two leaders!", /^n1 leads term 1, but no server/);
  assert.equal(figure.findTexts(/^n\d: leader in term/).length, 2);
  figure.press("Mend the link between n1 and n2");
  figure.reachGoal("The higher term wins");
});

Deno.test("with one cut link, the old leader soon gives up, and the task stays", () => {
  const figure = new FigurePlayer(TwoLeaders);
  figure.press("Cut the link between n1 and n3");
  assert.match(figure.caption, /n2 would tell .* cut that link too/);
  figure.stepUntilShown(/^n3: leader in term 2/, /^n1: follower in term 2/);
  assert.match(figure.task, /You can cut the links/);
});
