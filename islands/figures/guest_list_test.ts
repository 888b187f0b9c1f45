import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import GuestList from "./GuestList.tsx";

Deno.test("two guests who were removed on different phones come back", () => {
  const figure = new FigurePlayer(GuestList);
  figure.press(/^Bob, .* on Ana's phone/);
  figure.reachGoal("Now cut the link");
  figure.press("Cut the link", /^Eva, .* on Ana's phone/);
  assert.match(figure.caption, /take another guest off Mom's list/);
  figure.press(/^Leo, .* on Mom's phone/);
  figure.reachGoal("Who will come");
  figure.press("Mend the link");
  figure.reachGoal("They are back!");
  // Only the removal of Bob replaces a version. The later changes are merged.
  assert.equal(figure.captions.filter((text) => text.includes("has replaced")).length, 1);
  figure.stepUntilShown(/^Eva, invited, on Ana/, /^Leo, invited, on Mom/, /^Bob, not invited/);
});
