import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import ShoppingList from "./ShoppingList.tsx";

Deno.test("milk that was added on the other phone survives a removal", () => {
  const figure = new FigurePlayer(ShoppingList);
  const [anasMilk, bensMilk] = [/^milk.* on Ana's list/, /^milk.* on Ben's list/];
  figure.press(bensMilk);
  figure.reachGoal("Now cut the link");
  figure.press(anasMilk);
  figure.stepUntilShown(/^Both lists have the same milk.* cut the link before/);
  figure.press(anasMilk);
  figure.stepUntilShown("tag is gone from both");
  figure.press("Cut the link", anasMilk, bensMilk, bensMilk, "Mend the link");
  figure.reachGoal("There is milk!");
});
