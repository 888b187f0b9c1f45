import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import BitFlip from "./BitFlip.tsx";

Deno.test("a wrong bit changes a payment, unless there is a checksum", () => {
  const figure = new FigurePlayer(BitFlip);
  figure.press(/^Bit 2 /, /^Bit 3 /);
  figure.reachGoal("Add a checksum");
  figure.press("Add a checksum", /^Bit 2 /);
  figure.reachGoal("The bank noticed");
});
