import assert from "node:assert/strict";
import { Simulation } from "@/lib/scene/simulation.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import ByzantineGenerals from "../ByzantineGenerals.tsx";
import FourGenerals from "../FourGenerals.tsx";
import { areGeneralsSplit, createCouncilSetup, findAgreement, listGenerals } from "./council.ts";

/** Yields the result of a round for each way in which the traitor can give its orders. */
function* playAllOrders(generals: readonly string[]) {
  const setup = createCouncilSetup(generals, { places: [], goals: [{ text: "" }] });
  for (let orderMask = 0; orderMask < 2 ** generals.length; orderMask++) {
    const simulation = new Simulation(setup);
    const changed = generals.filter((_, bit) => orderMask >> bit & 1);
    for (const body of changed) simulation.act({ kind: "command", node: 0, body });
    simulation.advanceTo(100);
    const isLie = changed.length > 0 && changed.length < generals.length;
    yield { world: simulation.world, isLie };
  }
}

Deno.test("a traitor splits two generals with every lie", () => {
  for (const { world, isLie } of playAllOrders(["Max", "Eva"])) {
    assert.equal(areGeneralsSplit(world), isLie);
  }
});

Deno.test("a traitor cannot split three generals", () => {
  for (const { world, isLie } of playAllOrders(["Max", "Eva", "Tom"])) {
    assert.equal(areGeneralsSplit(world), false);
    assert.equal(findAgreement(world) !== undefined, isLie);
    assert.ok(listGenerals(world).every(({ decision }) => decision !== undefined));
  }
});

Deno.test("a traitor who sends two different orders makes the plan fail", () => {
  const figure = new FigurePlayer(ByzantineGenerals);
  figure.stepUntilShown("Eva: attacks");
  figure.press(/Tell Eva to retreat$/);
  assert.equal(figure.caption, "Now you tell Max to attack, and Eva to retreat.");
  figure.reachGoal("the plan has failed");
  figure.stepUntilShown("Max: attacks", "Eva: retreats");
});

Deno.test("three loyal generals follow the majority of the traitor's orders", () => {
  const figure = new FigurePlayer(FourGenerals);
  figure.press(/Tell Eva to retreat$/);
  figure.reachGoal("What if you tell two", /so all attack\.$/);
  figure.press(/Tell Tom to retreat$/);
  figure.reachGoal("Whatever you say", /so all retreat\.$/);
});
