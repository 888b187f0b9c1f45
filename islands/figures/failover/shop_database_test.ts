import assert from "node:assert/strict";
import { Random } from "@/engine/world/random.ts";
import { Simulation } from "@/lib/scene/simulation.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import LostOrder from "../LostOrder.tsx";
import WaitForStandby from "../WaitForStandby.tsx";
import WrongStandby from "../WrongStandby.tsx";
import { describeDatabase } from "./describe_database.ts";
import {
  createDatabaseSetup,
  findPrimary,
  listLostOrders,
  listMissingOrders,
  listServers,
  readCustomer,
  type Replication,
} from "./shop_database.ts";

const TWO_SERVERS = ["Berlin", "Madrid"];
const THREE_SERVERS = [...TWO_SERVERS, "Paris"];

function startDatabase(servers: readonly string[], replication: Replication): Simulation {
  return new Simulation({
    ...createDatabaseSetup(servers, replication),
    startMs: 200,
    goals: [
      { text: "Lose an order.", isReached: ({ world }) => listLostOrders(world).length > 0 },
      { text: "An order was lost." },
    ],
    describe: ({ world }) => describeDatabase(world, replication),
  });
}

/** Clicks a random node or link, as the figure allows, and lets some time pass. */
function clickAtRandom(simulation: Simulation, random: Random): void {
  const { world } = simulation;
  const serverCount = listServers(world).length;
  const node = random.between(0, serverCount - 1);
  const to = (node + 1) % serverCount;
  if (random.chance(0.4) && readCustomer(world).openOrder === undefined) {
    simulation.act({ kind: "command", node: serverCount, body: null });
  } else if (random.chance(0.3)) {
    simulation.act({ kind: world.isCut(node, to) ? "heal" : "cut", from: node, to });
  } else if (!world.isRunning(node)) simulation.act({ kind: "restart", node });
  else if (findPrimary(world) === undefined) simulation.act({ kind: "command", node, body: null });
  else simulation.act({ kind: "crash", node });
  simulation.advanceTo(simulation.nowMs + (random.chance(0.5) ? 0 : random.between(1, 150)));
}

/** Returns the databases that 40 readers leave behind, who click at random. */
function playAtRandom(servers: readonly string[], replication: Replication): Simulation[] {
  return Array.from({ length: 40 }, (_, seed) => {
    const simulation = startDatabase(servers, replication);
    const random = new Random(seed, "clicks");
    for (let click = 0; click < 100; click++) clickAtRandom(simulation, random);
    assert.equal(simulation.world.exception, undefined);
    return simulation;
  });
}

Deno.test("asynchronous replication can lose a confirmed order", () => {
  assert.ok(playAtRandom(TWO_SERVERS, "asynchronous").some(({ isDone }) => isDone));
});

Deno.test("a primary that waits for its only standby never loses a confirmed order", () => {
  const simulations = playAtRandom(TWO_SERVERS, "synchronous");

  assert.ok(simulations.some(({ world }) => readCustomer(world).receipts.length > 2));
  assert.ok(simulations.every(({ isDone }) => !isDone));
});

Deno.test("with two standbys, an order survives only if the one that has it is promoted", () => {
  for (const [promoted, missingOrders] of [["Madrid", [2]], ["Paris", []]] as const) {
    const simulation = startDatabase(THREE_SERVERS, "synchronous");
    const { world } = simulation;
    simulation.act({ kind: "cut", from: 0, to: 1 });
    simulation.act({ kind: "command", node: 3, body: null });
    simulation.advanceTo(400);
    simulation.act({ kind: "crash", node: 0 });
    simulation.act({ kind: "command", node: world.indexOf(promoted), body: null });
    simulation.advanceTo(600);

    assert.deepEqual(listMissingOrders(world, "Madrid"), missingOrders);
    assert.deepEqual(listMissingOrders(world, "Paris"), missingOrders);
  }
});

Deno.test("a failover loses an order that was confirmed but not copied", () => {
  const figure = new FigurePlayer(LostOrder);
  figure.stepUntilShown("Ana's receipts: #1 confirmed");
  figure.press("Cut the link", /^Ana/);
  figure.stepUntilShown("Madrid has no copy");
  figure.press(/^Berlin.*Crash/, /^Madrid.*Promote/);
  figure.reachGoal("lost a confirmed order", /^Ana has a receipt for order 2/);
});

Deno.test("a primary that waits for its standby confirms nothing without it", () => {
  const figure = new FigurePlayer(WaitForStandby);
  figure.stepUntilShown("Ana's receipts: #1 confirmed");
  figure.press("Cut the link", /^Ana/);
  figure.stepUntilShown(/^Berlin's disk.*#2 not confirmed/);
  figure.press(/^Berlin.*Crash/, /^Madrid.*Promote/);
  figure.stepUntilShown(/^Madrid's disk.*#2 not confirmed/);
  assert.match(figure.caption, /^Madrid can't confirm order 2/);
  figure.press(/^Berlin.*Start/, "Mend the link");
  figure.reachGoal("Every receipt takes both servers");
});

Deno.test("promoting the standby without an order loses that order", () => {
  const figure = new FigurePlayer(WrongStandby);
  figure.stepUntilShown("Ana's receipts: #1 confirmed");
  figure.press("Cut the link between Berlin and Madrid", /^Ana/);
  figure.reachGoal("Two of three were enough");
  figure.press(/^Berlin.*Crash/, /^Madrid.*Promote/);
  figure.reachGoal("you promoted the third server", /^Ana has a receipt for order 2/);
});
