import assert from "node:assert/strict";
import { Simulation } from "@/lib/scene/simulation.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import WhoIsAlive from "../WhoIsAlive.tsx";
import { findMember, listBelievers, MEMBERS, PERIOD_MS } from "./member_node.ts";
import { MEMBERSHIP_SCENE } from "./membership_scene.ts";

/** Plays for some periods. Returns each status that any list gave to any member in that time. */
function playPeriods(simulation: Simulation, count: number): string[] {
  const statuses = new Set<string>();
  for (let step = 0; step < count * 10; step++) {
    simulation.advanceTo(simulation.nowMs + PERIOD_MS / 10);
    for (const id of MEMBERS) {
      const list = findMember(simulation.world, id)?.list ?? {};
      for (const { status } of Object.values(list)) statuses.add(status);
    }
  }
  assert.equal(simulation.world.exception, undefined);
  return [...statuses];
}

Deno.test("one cut link makes nobody a suspect", () => {
  for (const [from, to] of [[0, 1], [0, 2], [0, 3], [1, 2], [1, 3], [2, 3]]) {
    const simulation = new Simulation(MEMBERSHIP_SCENE);
    simulation.act({ kind: "cut", from, to });

    assert.deepEqual(playPeriods(simulation, 10), ["alive"]);
    assert.equal(simulation.goalIndex, 1);
  }
});

Deno.test("a suspect that returns in time refutes the suspicion, and is never listed as dead", () => {
  for (const [node, id] of MEMBERS.entries()) {
    const simulation = new Simulation(MEMBERSHIP_SCENE);
    simulation.act({ kind: "crash", node });
    assert.deepEqual(playPeriods(simulation, 3), ["alive", "suspect"]);

    simulation.act({ kind: "restart", node });

    assert.ok(!playPeriods(simulation, 10).includes("dead"));
    for (const each of MEMBERS) {
      const { list } = findMember(simulation.world, each)!;
      assert.deepEqual(list[id], { status: "alive", incarnation: 1 });
    }
  }
});

Deno.test("both sides of a partition list the other as dead, until it heals", () => {
  const simulation = new Simulation(MEMBERSHIP_SCENE);
  const { world } = simulation;
  for (const to of [1, 2, 3]) simulation.act({ kind: "cut", from: 0, to });
  playPeriods(simulation, 10);
  assert.deepEqual(listBelievers(world, "A", "dead"), ["B", "C", "D"]);
  assert.deepEqual(listBelievers(world, "B", "dead"), ["A"]);

  simulation.act({ kind: "heal", from: 0, to: 1 });
  playPeriods(simulation, 15);

  assert.deepEqual(playPeriods(simulation, 5), ["alive"]);
});

Deno.test("a ping takes a detour, a suspect refutes, and a partition splits the lists", () => {
  const figure = new FigurePlayer(WhoIsAlive);
  figure.press("Cut the link between A and B");
  figure.reachGoal("detour");
  figure.press(/^C: running/);
  figure.reachGoal("under suspicion");
  figure.press(/^C: down/);
  figure.reachGoal("Refuted");
  figure.press("Cut the link between A and C", "Cut the link between A and D");
  figure.reachGoal("written off", /lists A as dead. Both are running/);
});
