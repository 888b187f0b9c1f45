import assert from "node:assert/strict";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import LostWrite from "./LostWrite.tsx";

Deno.test("a write to a leader that is cut off gives way to one that is committed", () => {
  const figure = new FigurePlayer(LostWrite);
  figure.press("leader in term 1. Write");
  figure.stepUntilShown(/^Log of n2: .* C committed$/);
  figure.press("Cut the link between n1 and n2");
  figure.reachGoal("First cut the leader off", /still reaches n3.* Cut that link/);
  figure.press("Cut the link between n1 and n3", "leader in term 1. Write");
  figure.stepUntilShown(/leader in term [2-9]\. Write/);
  figure.press(/leader in term [2-9]\. Write/);
  figure.reachGoal("Mend the links");
  figure.press("Mend the link between n1 and n3");
  figure.stepUntilShown(/^n1: follower/);
  assert.match(figure.caption, /^n2 cannot correct n1's log/);
  figure.press("Mend the link between n1 and n2");
  figure.reachGoal("The write is lost", /^D was in one log only/);
  figure.stepUntilShown(/^Log of n1: .* E committed$/);
});
