import assert from "node:assert/strict";
import { Random } from "@/engine/world/random.ts";
import { Simulation } from "@/lib/scene/simulation.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import AddOneServer from "../AddOneServer.tsx";
import AddTwoServers from "../AddTwoServers.tsx";
import {
  createGrowingClusterSetup,
  describeCluster,
  listWorkingLeaders,
  planSplitOrMend,
  planSwitchOfList,
} from "./growing_cluster.ts";

function startCluster(newSize: number): Simulation {
  return new Simulation({
    ...createGrowingClusterSetup(newSize),
    goals: [
      { text: "Get two leaders.", isReached: ({ world }) => listWorkingLeaders(world).length > 1 },
      { text: "There were two leaders." },
    ],
    describe: ({ world }) => describeCluster(world),
  });
}

Deno.test("with two new servers, each side of a split elects a leader for the same term", () => {
  for (const pauseMs of [0, 30, 100, 200, 1_000]) {
    const simulation = startCluster(5);
    for (const action of planSplitOrMend(simulation.world)) simulation.act(action);
    simulation.advanceTo(simulation.nowMs + pauseMs);
    for (const action of planSwitchOfList(simulation.world, 2)) simulation.act(action);
    simulation.advanceTo(simulation.nowMs + 400);

    assert.equal(
      simulation.caption,
      "n1 leads term 2 with 2 of 3 servers. n3 leads term 2 with 3 of 5 servers.",
    );
  }
});

Deno.test("random clicks can give two leaders a majority with two new servers, but not with one", () => {
  const countWins = (newSize: number) =>
    Array.from({ length: 20 }, (_, seed) => {
      const simulation = startCluster(newSize);
      const { world } = simulation;
      const random = new Random(seed, "clicks");
      for (let click = 0; click < 15; click++) {
        const actions = random.chance(0.3)
          ? planSplitOrMend(world)
          : planSwitchOfList(world, random.between(0, 2));
        for (const action of actions) simulation.act(action);
        simulation.advanceTo(simulation.nowMs + random.between(0, 400));
      }
      assert.equal(world.exception, undefined);
      return simulation;
    }).filter(({ isDone }) => isDone).length;

  assert.ok(countWins(5) > 0);
  assert.equal(countWins(4), 0);
});

Deno.test("adding two servers at once allows two leaders in one term", () => {
  const figure = new FigurePlayer(AddTwoServers);
  figure.press("Split the network", /^n3.*new list/);
  figure.reachGoal("don't have to share a server", /n1 leads term 2.*n3 leads term 2/);
});

Deno.test("adding one server leaves the second candidate a vote short", () => {
  const figure = new FigurePlayer(AddOneServer);
  figure.press("Split the network", /^n3.*new list/);
  figure.reachGoal("always share a server", /^n1 leads.*n3 needs 3 of 4, but can get only 2/);
});
