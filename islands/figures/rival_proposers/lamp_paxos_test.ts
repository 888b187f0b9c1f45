import assert from "node:assert/strict";
import { Random } from "@/engine/world/random.ts";
import { Simulation } from "@/lib/scene/simulation.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import CalmBallot from "../CalmBallot.tsx";
import RivalProposers from "../RivalProposers.tsx";
import { listChosenValues, PROPOSERS, readAcceptor, readProposer } from "./lamp_paxos.ts";
import { DUEL_SCENE } from "./paxos_scene.ts";

/** Clicks a random proposer, link or acceptor, as the figure allows, and lets some time pass. */
function clickAtRandom(simulation: Simulation, random: Random): void {
  const { world } = simulation;
  const [from, to] = [random.between(0, 1), random.between(2, 4)];
  if (random.chance(0.3)) {
    const body = readProposer(world, PROPOSERS[from]).phase === "idle" ? "propose" : "stop";
    simulation.act({ kind: "command", node: from, body });
  } else if (!world.isRunning(to)) simulation.act({ kind: "restart", node: to });
  else if (random.chance(0.1)) simulation.act({ kind: "crash", node: to });
  else simulation.act({ kind: world.isCut(from, to) ? "heal" : "cut", from, to });
  simulation.advanceTo(simulation.nowMs + random.between(0, 60));
}

/** Returns the most values that any of 60 readers gets chosen, who click at random. */
function countMostChosenValues(adoptsValues: boolean): number {
  return Math.max(...Array.from({ length: 60 }, (_, seed) => {
    const simulation = new Simulation(DUEL_SCENE);
    const random = new Random(seed, "clicks");
    if (!adoptsValues) {
      for (const node of [0, 1]) simulation.act({ kind: "command", node, body: "switch" });
    }
    for (let click = 0; click < 150; click++) clickAtRandom(simulation, random);
    assert.equal(simulation.world.exception, undefined);
    return listChosenValues(simulation.world).length;
  }));
}

Deno.test("the proposers duel until one of them stops", () => {
  const simulation = new Simulation(DUEL_SCENE);
  const { world } = simulation;
  simulation.advanceTo(5_000);
  assert.ok(readAcceptor(world, "n1").promised > 50);
  assert.deepEqual(listChosenValues(world), []);

  simulation.act({ kind: "command", node: 0, body: "stop" });
  simulation.advanceTo(5_500);

  assert.deepEqual(listChosenValues(world), ["Ben"]);
});

Deno.test("two values are chosen only if proposers do not adopt values", () => {
  assert.equal(countMostChosenValues(true), 1);
  assert.equal(countMostChosenValues(false), 2);
});

Deno.test("of two reported values, a proposer adopts the one with the higher ballot", () => {
  const simulation = new Simulation({ ...DUEL_SCENE, opening: [] });
  const { world } = simulation;
  // Berlin's accept reaches only n1. Then Madrid gets Ben chosen by n2 and n3.
  simulation.act({ kind: "cut", from: 1, to: 2 });
  simulation.act({ kind: "command", node: 0, body: "propose" });
  simulation.advanceTo(100);
  for (const to of [3, 4]) simulation.act({ kind: "cut", from: 0, to });
  simulation.advanceTo(160);
  simulation.act({ kind: "command", node: 0, body: "stop" });
  simulation.act({ kind: "command", node: 1, body: "propose" });
  simulation.advanceTo(500);

  simulation.act({ kind: "heal", from: 0, to: 3 });
  simulation.act({ kind: "command", node: 0, body: "propose" });
  simulation.advanceTo(1_000);

  assert.deepEqual(readAcceptor(world, "n1").history, [
    { ballot: 1, value: "Ana" },
    { ballot: 3, value: "Ben" },
  ]);
});

Deno.test("one ballot succeeds by itself, and the next adopts its value", () => {
  const figure = new FigurePlayer(CalmBallot);
  assert.throws(() => figure.press(/^Madrid/), /not among the controls/);
  figure.reachGoal("Now click Madrid");
  figure.press(/^Madrid/);
  figure.reachGoal("The choice stands");
  assert.deepEqual(figure.captions, [
    "Phase 1: Berlin asks for promises for ballot 1.",
    "Phase 1 is done: a majority has promised to accept no ballot below 1.",
    "Phase 2: no promise reported a value, so Berlin is free to propose Ana.",
    "Ana is chosen: a majority has accepted that value in the same ballot.",
    "Phase 1: Madrid asks for promises for ballot 2.",
    "Phase 1 is done: a majority has promised to accept no ballot below 2.",
    "Phase 2: a promise reported Ana from ballot 1, so Madrid must propose Ana.",
    "Ana is chosen: a majority has accepted that value in the same ballot.",
  ]);
});

Deno.test("the shop that lost a duel replaces the value, unless it must adopt it", () => {
  const figure = new FigurePlayer(RivalProposers);
  figure.stepUntilShown(/^Madrid.*Stop/);
  figure.press(/^Madrid/);
  figure.reachGoal("losing shop");
  assert.deepEqual(figure.findTexts(/^Chosen/), ["Chosen: Ana"]);
  figure.press("Turn it off", /^Madrid/);
  figure.stepUntilShown("Chosen: Ana and Ben");
});
