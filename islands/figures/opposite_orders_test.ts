import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import OppositeOrders from "./OppositeOrders.tsx";

Deno.test("readers see two orders until a server decides, and then a writer has to wait", () => {
  const figure = new FigurePlayer(OppositeOrders);
  figure.press("the link between Ben and Cem", "the link between Ana and Dora");
  figure.reachGoal("Causal consistency allows that");
  figure.press("Add a server");
  assert.equal(figure.caption, "Ana and Ben send their posts to the server.");
  assert.deepEqual(figure.findTexts(/^(Cem|Dora) sees \w/), []);
  figure.reachGoal("One order for everyone");
  figure.press("link between Cem and Server");
  assert.match(figure.caption, /^Cem gets no posts now, but Ben/);
  figure.press("link between Ben and Server");
  figure.reachGoal("A post has to wait for the server");
});
